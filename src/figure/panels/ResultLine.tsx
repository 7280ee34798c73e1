/** Shows the run's result at the cursor: its status, one sentence, a second line and the properties' badges. */

import type { PropertyVerdict } from '#/scenario/result';
import { useHasMetrics, useRun, useRunState } from '../run';
import { VerdictIcon } from './consistency/VerdictIcon';
import styles from './ResultLine.module.css';
import { StatusIcon } from './StatusIcon';

/** Shows a property's verdict with its own label, such as "Not consistent" or "Available". */
function VerdictBadge({ badge, verdict, hasEnded }: PropertyVerdict & { hasEnded: boolean }) {
  if (!badge || (verdict === 'unchecked' && !hasEnded)) return null;
  const labels = { ok: badge.holds, violated: badge.violated, unchecked: `${badge.holds}? Nothing to check` };
  return (
    <li className={styles.verdict} data-verdict={verdict}>
      <VerdictIcon verdict={verdict === 'unchecked' ? 'not-applicable' : verdict} />
      {labels[verdict]}
    </li>
  );
}

export function ResultLine() {
  const run = useRun();
  const hasMetrics = useHasMetrics();
  useRunState((s) => `${s.recordingId} ${s.branch} ${s.index} ${s.hasEnded}`);
  const previousResult = useRunState((s) => s.previousResult);
  const hasStarted = useRunState((s) => s.hasStarted);
  const isSeeking = useRunState((s) => (s.seekTarget ?? null) !== null);
  const result = run.result(hasMetrics);
  const { status, text, detail } = isSeeking
    ? ({ status: 'running', text: 'Running…', detail: '' } as const)
    : result;
  const hasBadges = result.properties.some(({ badge }) => badge);
  // There is no space for the previous result next to badges.
  const showsPrevious = previousResult !== null && previousResult !== text && !hasBadges;
  return (
    <div className={styles.result} data-part="result" data-status={status}>
      <StatusIcon status={status} />
      <div className={styles.text}>
        <p role="status">{text}</p>
        <p className={styles.detail}>
          <span aria-live="polite" data-part="result-detail">
            {detail}
          </span>
          {showsPrevious && <span className={styles.previous}>Before: {previousResult}</span>}
        </p>
      </div>
      {hasBadges && (
        <ul className={styles.verdicts} aria-label="Verdicts">
          {hasStarted &&
            !isSeeking &&
            result.properties.map((property) => (
              <VerdictBadge key={property.property} {...property} hasEnded={result.hasEnded} />
            ))}
        </ul>
      )}
    </div>
  );
}
