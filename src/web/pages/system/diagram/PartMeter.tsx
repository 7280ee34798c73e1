/** The line below a part's name: what it is, or during playback, its workers and its queue. */

import { memo } from 'react';
import { getFailedPart } from '#/course/system/fault';
import { formatRounded } from '#/course/system/format';
import { hasWorkers, type Part } from '#/course/system/system';
import { formatCount } from '#/engine/text';
import { cx } from '#/web/ui';
import type { PlayedFault } from '#/web/workers/system-jobs';
import { type Playhead, useShownSecond } from '../use-playhead';
import styles from './Diagram.module.css';

function describePart({ type, workers, replicas, hitPercent }: Part): string {
  const times = replicas > 1 ? `${replicas} × ` : '';
  switch (type) {
    case 'threads':
      return times + formatCount(workers, 'thread');
    case 'loop':
      return times + formatCount(workers, 'event loop');
    case 'database':
      return `${formatCount(workers, 'worker')}${replicas > 1 ? ', standby' : ''}`;
    case 'cache':
      return `${hitPercent} % hits`;
    case 'queue':
      return 'message queue';
  }
}

const FAULT_LABELS = {
  hangs: 'down',
  refuses: 'down',
  replica: '1 down',
  slow: 'slow',
  cut: null,
  traffic: null,
};

export const PartMeter = memo(function PartMeter({
  part,
  played,
  playhead,
}: {
  part: Part;
  played: PlayedFault | null;
  playhead: Playhead;
}) {
  const second = useShownSecond(playhead, played?.replay ?? null);
  const frame = played?.replay?.parts[part.id]?.[second];
  if (!played?.replay || !frame) return <span className={styles.meter}>{describePart(part)}</span>;
  const { fault } = played.row;
  const [fromS, toS] = played.replay.faultSpan ?? [0, 0];
  const label =
    fault && getFailedPart(fault) === part.id && second >= fromS && second < toS && FAULT_LABELS[fault.type];
  const workers = part.workers * (part.type === 'database' ? 1 : part.replicas);
  const toPercent = (count: number) => `${Math.min(100, (count / workers) * 100).toFixed(1)}%`;
  return (
    <span className={cx(styles.meter, styles.live)} aria-hidden="true">
      {label && <span className={styles.faultLabel}>{label}</span>}
      {hasWorkers(part) && label !== 'down' && (
        <svg className={styles.workers} aria-hidden="true">
          <rect className={styles.blocked} width={toPercent(frame.working + frame.blocked)} height="100%" />
          <rect className={styles.working} width={toPercent(frame.working)} height="100%" />
        </svg>
      )}
      <span className={styles.queued}>{frame.queued > 2 && `${formatRounded(frame.queued)} queued`}</span>
    </span>
  );
});
