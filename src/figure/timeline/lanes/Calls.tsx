/** Calls as boxes on their client's lane; open at the end for as long as nobody knows what came of them. */

import { cx } from '#/ui';
import type { RelationOf } from '../tape/relation';
import { baseIn, type CallBox } from './call-boxes';
import styles from './Lanes.module.css';

interface CallsProps {
  calls: readonly CallBox[];
  right: number;
  past: string;
  relationOf: RelationOf;
}

export function Calls({ calls, right, past, relationOf }: CallsProps) {
  return calls.map(({ entry, endEntry, x1, x2, y, height, outcome, inside }) => {
    const to = x2 ?? right + 10;
    const open = outcome === 'open' || outcome === 'unknown';
    const relation = relationOf(entry, endEntry);
    return (
      <g
        key={entry}
        className={cx(styles.call, styles[outcome], relation && styles[relation])}
        data-entry={entry}
        data-call={outcome}
        clipPath={x2 === null ? past : undefined}
      >
        <rect className={styles.ground} x={x1} y={y} width={Math.max(1, to - x1)} height={height} rx={3} />
        <path
          className={styles.rim}
          d={
            open
              ? `M${to} ${y}H${x1}v${height}H${to}`
              : `M${x1} ${y}H${Math.max(to, x1 + 2)}v${height}H${x1}z`
          }
        />
        {inside !== null && (
          <text x={inside.x} y={baseIn(y, height)} textAnchor="middle">
            {inside.text}
          </text>
        )}
      </g>
    );
  });
}
