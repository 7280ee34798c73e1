/** The nodes' outputs side by side, such as who led which term and what each server applied at each index. */

import { useEffect, useRef, useState } from 'react';
import { formatCount } from '#/engine/text';
import { cx } from '#/web/ui';
import type { Comparison } from '../../model/debugger/debug-trace';
import styles from './Debugger.module.css';

interface Props {
  comparison: Comparison;
  cursor: number;
  onSeek: (index: number) => void;
}

export function ComparisonTables({ comparison: { columns, tables, explanation }, cursor, onSeek }: Props) {
  const tableRef = useRef<HTMLTableElement>(null);
  const [openingCursor] = useState(cursor);
  // biome-ignore lint/correctness/useExhaustiveDependencies: follows the current entry.
  useEffect(() => {
    const panel = tableRef.current?.parentElement;
    const entry = tableRef.current?.querySelector('[aria-current]');
    // The explanation stays in view until the learner moves on.
    if (!panel || !entry || (explanation && cursor === openingCursor)) return;
    // `scrollIntoView` would also scroll the page.
    const [outer, inner] = [panel.getBoundingClientRect(), entry.getBoundingClientRect()];
    if (inner.top < outer.top + inner.height || inner.bottom > outer.bottom)
      panel.scrollTop += inner.bottom - outer.bottom;
  }, [cursor]);

  if (tables.length === 0) return <p className={styles.empty}>No server reports anything in this run.</p>;
  const omittedRows = tables.reduce((sum, table) => sum + table.omittedRows, 0);
  return (
    <>
      {explanation && <p className={styles.explanation}>{explanation}</p>}
      <table ref={tableRef} className={cx(styles.values, styles.comparison)}>
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">Row</span>
            </th>
            {columns.map((label) => (
              <th key={label} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        {tables.map(({ keyLabel, rows }) => (
          <tbody key={keyLabel}>
            {rows.map(({ key, cells }) => (
              <tr key={key}>
                <th scope="row">
                  {keyLabel} {key}
                </th>
                {cells.map((cell, column) => (
                  <td key={columns[column]}>
                    {cell.map(({ text, note, step, isConflict }) => (
                      <button
                        key={`${step} ${text}`}
                        type="button"
                        aria-current={step === cursor ? 'step' : undefined}
                        data-later={step > cursor || undefined}
                        data-conflict={isConflict || undefined}
                        onClick={() => onSeek(step)}
                      >
                        {isConflict && <b>Conflict: </b>}
                        {text} <small>{note}</small>
                      </button>
                    ))}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
      <p className={styles.hint}>
        Click an entry to go to its step. Entries in italics come later in the run.
        {omittedRows > 0 && ` The table leaves out ${formatCount(omittedRows, 'row')}.`}
      </p>
    </>
  );
}
