/**
 * One bar per fault, showing how long client A waited and whether it got a reply. All faults produce the same
 * bar.
 */
import { useEffect, useRef } from 'react';
import { cx } from '#/web/ui';
import styles from './ObservationTimeline.module.css';
import type { DemoCondition, DemoResult, FaultDemoState } from './use-fault-demo';

const CONDITION_LABELS: Readonly<Record<DemoCondition, string>> = {
  healthy: 'Nothing broken',
  cut: 'Link cut',
  crash: 'B crashed',
  slow: 'B slow',
};

const AXIS_LENGTH_US = 430_000;
const OUTCOME_WIDTH_US = 130_000;
const toPercent = (us: number): string => `${(100 * us) / AXIS_LENGTH_US}%`;

export function ObservationTimeline({ player, condition, isPlaying, observations }: FaultDemoState) {
  const renderBar = (rowCondition: DemoCondition) => {
    if (isPlaying && rowCondition === condition) return <GrowingBar player={player} />;
    if (observations[rowCondition]) return <CompletedBar observation={observations[rowCondition]} />;
    return <span className={styles.placeholder}>not tried yet</span>;
  };
  return (
    <ul className={styles.rows}>
      {(Object.keys(CONDITION_LABELS) as DemoCondition[]).map((rowCondition) => (
        <li
          key={rowCondition}
          className={cx(styles.row, observations[rowCondition] && styles.hasObservation)}
          data-observation-row={rowCondition}
        >
          <span className={styles.label}>{CONDITION_LABELS[rowCondition]}</span>
          {renderBar(rowCondition)}
        </li>
      ))}
    </ul>
  );
}

/** A bar that grows during playback. It is updated each frame without React. */
function GrowingBar({ player }: Pick<FaultDemoState, 'player'>) {
  const bar = useRef<SVGRectElement>(null);
  useEffect(() => player.onPaint((at) => bar.current?.setAttribute('width', toPercent(at))), [player]);
  return (
    <svg className={styles.bar} role="img" aria-label="Server A waits">
      <rect ref={bar} className={styles.waitingPeriod} height="100%" width="0" />
      <text x="12" y="50%" dy="0.35em">
        waits
      </text>
    </svg>
  );
}

function CompletedBar({ observation: { untilUs, hasReply } }: { observation: DemoResult }) {
  const ms = untilUs / 1000;
  const end = toPercent(untilUs);
  return (
    <svg
      className={styles.bar}
      role="img"
      aria-label={
        hasReply ? `Server A waits ${ms} ms and hears “yes”` : `Server A waits ${ms} ms and hears nothing`
      }
    >
      <rect className={styles.waitingPeriod} height="100%" width={end} />
      <text x="12" y="50%" dy="0.35em">
        waits
      </text>
      <svg x={end} width={toPercent(OUTCOME_WIDTH_US)} aria-hidden="true">
        <rect className={hasReply ? styles.reply : styles.timeout} width="100%" height="100%" />
        <text className={hasReply ? styles.replyLabel : styles.timeoutLabel} x="50%" y="50%" dy="0.35em">
          {hasReply ? '“yes”' : 'nothing'}
        </text>
      </svg>
    </svg>
  );
}
