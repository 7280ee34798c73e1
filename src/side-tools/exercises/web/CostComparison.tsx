/** A passing solution's messages and latency, beside the reference solution's. */

import { cx, VisuallyHidden } from '#/web/ui';
import { type CostRow, listCostRows } from '../model/list-cost-rows';
import type { CostComparison as Costs } from '../model/measure-cost';
import styles from './CostComparison.module.css';

/** Each bar is as long as its share of the larger amount. */
function Cell({ row, side }: { row: CostRow; side: 'own' | 'reference' }) {
  const amount = row[side];
  const max = Math.max(row.own.value, row.reference?.value ?? 0);
  return (
    <td>
      <span className={styles.amount}>
        <span>{amount?.text ?? 'none'}</span>
        {amount && row.reference && max > 0 && (
          <svg className={cx(styles.bar, side === 'own' && styles.own)} aria-hidden="true">
            <rect width={`${(100 * amount.value) / max}%`} height="100%" rx="2" />
          </svg>
        )}
      </span>
    </td>
  );
}

export function CostComparison({ cost }: { cost: Costs }) {
  const rows = listCostRows(cost);
  if (rows.length === 0) return null;
  const sides = cost.reference ? (['own', 'reference'] as const) : (['own'] as const);
  return (
    <table className={styles.table} aria-label="Cost without faults" data-part="cost-comparison">
      <thead>
        <tr>
          <td className={styles.side} />
          {rows.map(({ label, description }) => (
            <th key={label} scope="col" title={description}>
              {label}
              <VisuallyHidden>. {description}</VisuallyHidden>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {sides.map((side) => (
          <tr key={side}>
            <th scope="row">{side === 'own' ? 'Yours' : 'Ours'}</th>
            {rows.map((row) => (
              <Cell key={row.label} row={row} side={side} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
