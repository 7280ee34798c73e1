/** A table of designs against promises, or of nodes against faults, with a status in each cell. */

import { useId } from 'react';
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

interface GridTableRow {
  readonly label: string;
  readonly cells: readonly Status[];
}

interface Props {
  readonly columns: readonly string[];
  readonly rows: readonly GridTableRow[];
  /** The cells are radio buttons, which are numbered row by row. */
  readonly picked: { readonly index: number; readonly select: (index: number) => void };
}

export function GridTable({ columns, rows, picked }: Props) {
  const name = useId();
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <td />
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, cells }, row) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            {cells.map((status, column) => {
              const index = row * columns.length + column;
              return (
                <td key={columns[column]}>
                  <label className={cx(styles.cell, toneClass(getStatusTone(status)))}>
                    <input
                      type="radio"
                      name={name}
                      value={index}
                      checked={index === picked.index}
                      onChange={() => picked.select(index)}
                    />
                    <span aria-hidden="true">
                      <StatusMark status={status} isSolid={status === 'violated'} />
                    </span>
                    <span className="visually-hidden">
                      {`${label}, ${columns[column]}: ${WORDS[status]}`}
                    </span>
                  </label>
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
