/** A table of designs against promises, or of nodes against faults, with a status in each cell. */

import { type ReactNode, useId } from 'react';
import type { Status } from '#/engine/results/result';
import { getStatusTone, toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { StatusMark } from '../primitives/StatusMark';
import styles from './GridTable.module.css';

const WORDS: Readonly<Record<Status, string>> = {
  ok: 'Kept',
  degraded: 'Degraded',
  violated: 'Broken',
  running: 'Running',
  untested: 'Untested',
};

interface Row {
  readonly label: string;
  /** A second line under the label. */
  readonly note?: string;
  /** Null while a cell is being computed. */
  readonly cells: readonly (Status | null)[];
  /** Follows the cells. All rows have one, or none. */
  readonly action?: ReactNode;
}

interface Props {
  /** The heading of the rows' labels. */
  readonly corner?: string | undefined;
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
  /** Makes the cells radio buttons, which are numbered row by row. */
  readonly picked?: { readonly index: number; readonly select: (index: number) => void };
}

export function GridTable({ corner, columns, rows, picked }: Props) {
  const name = useId();
  const Cell = picked ? 'label' : 'div';
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          {corner ? <th scope="col">{corner}</th> : <td />}
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
          {rows[0]?.action && <td />}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, note, cells, action }, row) => (
          <tr key={label}>
            <th scope="row">
              {label}
              {note !== undefined && <span className={styles.note}>{note}</span>}
            </th>
            {cells.map((status, column) => {
              const index = row * columns.length + column;
              return (
                <td key={columns[column]}>
                  <Cell className={cx(styles.cell, toneClass(getStatusTone(status ?? 'running')))}>
                    {picked && (
                      <input
                        type="radio"
                        name={name}
                        value={index}
                        checked={index === picked.index}
                        onChange={() => picked.select(index)}
                      />
                    )}
                    {status && (
                      <>
                        <span aria-hidden="true">
                          <StatusMark status={status} isSolid={status === 'violated'} />
                        </span>
                        <span className="visually-hidden">
                          {picked ? `${label}, ${columns[column]}: ${WORDS[status]}` : WORDS[status]}
                        </span>
                      </>
                    )}
                  </Cell>
                </td>
              );
            })}
            {action && <td className={styles.action}>{action}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
