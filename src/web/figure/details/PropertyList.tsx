/** Lists the properties that the run is checked against, with their verdicts at the cursor. */

import type { Status } from '#/engine/results/result';
import { capitalize } from '#/engine/text';
import { useResult } from '../panels/PropertyBadges';
import { getPropertyStatus, StatusIcon } from '../panels/StatusIcon';
import styles from './Details.module.css';

export function PropertyList() {
  const { result } = useResult();
  const { properties, hasEnded } = result;
  if (properties.length === 0) return <p>No property has been checked in this run.</p>;
  const labels: Readonly<Record<Status, string>> = {
    running: 'checking…',
    ok: hasEnded ? 'holds' : 'holds so far',
    degraded: hasEnded ? 'not met' : 'not met so far',
    violated: 'violated',
    untested: 'nothing to check',
  };
  return (
    <ul className={styles.properties} aria-label="Properties">
      {properties.map((verdict) => {
        const { property, kind, harm } = verdict;
        const status = getPropertyStatus(verdict);
        const label = verdict.verdict === 'allowed' ? 'not promised' : labels[status];
        return (
          <li key={property} data-status={status}>
            <StatusIcon status={status} />
            <span>{capitalize(property.replaceAll('-', ' '))}</span>
            <span className={styles.verdict}>
              {kind}: <b>{harm ? `${label} (${harm})` : label}</b>
            </span>
          </li>
        );
      })}
    </ul>
  );
}
