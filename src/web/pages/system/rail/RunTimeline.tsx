/** What became of each kind of request, second by second, with the playhead. */

import { memo } from 'react';
import { formatSeconds } from '#/course/system/format';
import type { FaultReplay } from '#/course/system/replay';
import { describeShares } from '#/course/system/report';
import type { Measures } from '#/course/system/run/measure';
import type { Shares } from '#/course/system/run/shares';
import type { System } from '#/course/system/system';
import { formatDuration } from '#/engine/text';
import { ms } from '#/engine/units';
import { attachUnits } from '#/web/ui';
import { type Playhead, useShownSecond } from '../use-playhead';
import styles from './RunTimeline.module.css';

const STATUSES = ['failed', 'slow', 'served'] as const;

const Strip = memo(function Strip({ counts }: { counts: FaultReplay['requests'][number] }) {
  const paths = { served: '', slow: '', failed: '' };
  for (const [second, count] of counts.entries()) {
    let top = 0;
    for (const status of STATUSES) {
      if (count[status] === 0) continue;
      const height = count[status] / (count.served + count.slow + count.failed);
      paths[status] += `M${second} ${top.toFixed(2)}h1v${height.toFixed(2)}h-1z`;
      top += height;
    }
  }
  return (
    <svg
      className={styles.strip}
      viewBox={`0 0 ${counts.length} 1`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      {STATUSES.map((status) => (
        <path key={status} className={styles[status]} d={paths[status]} />
      ))}
    </svg>
  );
});

interface PlayheadProps {
  replay: FaultReplay;
  playhead: Playhead;
}

function Scrubber({ replay, playhead }: PlayheadProps) {
  const second = useShownSecond(playhead, replay);
  return (
    <input
      type="range"
      className={styles.scrubber}
      aria-label="Time"
      aria-valuetext={`${second} s`}
      min={0}
      max={replay.seconds - 1}
      value={second}
      onChange={({ target }) => playhead.setState({ timeS: target.valueAsNumber + 0.99, isPlaying: false })}
    />
  );
}

interface RunTimelineProps {
  system: System;
  measures: Measures;
  /** Null until it is ready. The strips keep their room. */
  replay: FaultReplay | null;
  playhead: Playhead;
}

export function RunTimeline({ system, measures, replay, playhead }: RunTimelineProps) {
  const { shares, onset } = measures;
  const span = replay?.faultSpan;
  const toPercent = (seconds: number) => `${(seconds / (replay?.seconds ?? 1)) * 100}%`;
  return (
    <div className={styles.timeline}>
      {system.kinds.map(({ id, name }, index) => (
        <div key={id}>
          <p className={styles.shares}>
            <b>{name}</b>{' '}
            <span>
              {onset && `After ${formatSeconds(onset.seconds)}: `}
              {attachUnits(describeShares(shares[index] as Shares))}
            </span>
          </p>
          {replay ? <Strip counts={replay.requests[index] ?? []} /> : <div className={styles.strip} />}
        </div>
      ))}
      <div className={styles.axis}>
        {span && (
          <svg aria-hidden="true">
            <rect x={toPercent(span[0])} width={toPercent(span[1] - span[0])} height="100%" rx="4" />
            <text x={toPercent(span[0])} dx="6" y="13">
              Fault: {formatSeconds(span[1] - span[0])}
            </text>
          </svg>
        )}
        {replay && <Scrubber replay={replay} playhead={playhead} />}
      </div>
      <p className={styles.legend} aria-hidden="true">
        <span data-status="served">served in {formatDuration(system.users.slowMs * ms)}</span>
        <span data-status="slow">slow</span>
        <span data-status="failed">failed</span>
      </p>
    </div>
  );
}
