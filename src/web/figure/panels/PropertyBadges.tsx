/** The verdicts on a run's properties, as badges. */

import type { PropertyVerdict, Result } from '#/engine/results/result';
import { useHasMetrics, useRun, useRunState } from '../run';
import styles from './PropertyBadges.module.css';
import { getPropertyStatus, StatusIcon } from './StatusIcon';

/** A property that is red although it isn't violated yet will break after a repair. */
const BADGE_SUFFIXES: Readonly<Record<PropertyVerdict['verdict'], string>> = {
  violated: '',
  allowed: ' (allowed)',
  ok: ' after a repair',
  unchecked: ' after a repair',
};

/** Shows a property's verdict with its own label, such as "Not consistent" or "Available". */
function VerdictBadge({ property, hasEnded }: { property: PropertyVerdict; hasEnded: boolean }) {
  const { badge } = property;
  const status = getPropertyStatus(property);
  if (!badge || (status === 'untested' && !hasEnded)) return null;
  const getText = (): string => {
    if (status === 'ok') return badge.holds;
    if (status === 'untested') return `${badge.holds}? Can’t tell`;
    return `${badge.violated}${BADGE_SUFFIXES[property.verdict]}`;
  };
  return (
    <li className={styles.verdict} data-status={status}>
      <StatusIcon status={status} />
      {getText()}
    </li>
  );
}

/** Returns the result at the cursor, which is out of date while `isSeeking`. */
export function useResult() {
  const run = useRun();
  const hasMetrics = useHasMetrics();
  useRunState((s) => `${s.revision} ${s.index} ${s.hasEnded}`);
  const isSeeking = useRunState((s) => (s.seekTarget ?? null) !== null);
  return { result: run.result(hasMetrics), isSeeking };
}

/** The badges of the run's properties, once it has started. `result` defaults to that at the cursor. */
export function PropertyBadges({ result: given }: { result?: Result }) {
  const { result: atCursor, isSeeking } = useResult();
  const result = given ?? atCursor;
  const hasStarted = useRunState((s) => s.hasStarted);
  if (!result.properties.some(({ badge }) => badge)) return null;
  return (
    <ul className={styles.verdicts} aria-label="Verdicts">
      {hasStarted &&
        !isSeeking &&
        result.properties.map((property) => (
          <VerdictBadge key={property.property} property={property} hasEnded={result.hasEnded} />
        ))}
    </ul>
  );
}
