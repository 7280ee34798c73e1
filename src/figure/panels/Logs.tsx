/**
 * The replicated logs beside the network: a row for each server that keeps one, a column for each index. It is a table, so
 * that what is drawn is also what is read: the command, and the term of it; a solid edge where its server knows that the
 * entry is committed, a dashed one where it is only stored. Of a server that is down there is what its disk has, hatched.
 */

import { memo, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import type { NodeId } from '#/sim';
import { cx } from '#/ui';
import { nodeName } from '../format/names';
import { useRun, useRunState } from '../run';
import styles from './Logs.module.css';
import { type LogCell, type LogRow, type LogRows, logRows } from './rows';

export interface LogsProps {
  /** The roles whose nodes keep one. */
  roles: readonly string[];
  /** In CSS pixels, which they keep to. */
  height: number;
}

/** Of the heads and of what stands under the rows. */
const REST = 44;
/** Rows stand closer where there is less room, and no further apart than this. */
const HIGHEST = 35;

export function Logs({ roles, height }: LogsProps) {
  const run = useRun();
  const box = useRef<HTMLDivElement>(null);
  useRunState((s) => `${s.run} ${s.branch} ${s.index}`);
  const rows = logRows(run.view().nodes, roles);
  const name = (node: string) => nodeName(run.scenario, node as NodeId);
  const names = rows.rows.map(({ node }) => name(node));
  const step = Math.min(HIGHEST, Math.floor((height - REST) / Math.max(1, names.length)));
  useLayoutEffect(() => {
    box.current?.style.setProperty('--row', `${step - GAP}px`);
  }, [step]);
  return (
    <div ref={box} className={cx(styles.beside, rows.count > MOST_WITH_WORDS && styles.terse)}>
      <LogTable rows={rows} names={names} sign={JSON.stringify([rows, names])} />
    </div>
  );
}

const GAP = 2;
/** Of more entries there are the terms alone. */
const MOST_WITH_WORDS = 3;

interface LogTableProps {
  rows: LogRows;
  names: readonly string[];
  /** What it shows, as a text: drawn anew when that has changed, and not with every heartbeat. */
  sign: string;
  /** Whether it is read from the first entry on, and not followed as it grows. */
  still?: boolean;
}

export const LogTable = memo(
  function LogTable({ rows: { from, count, ...all }, names, still = false }: LogTableProps) {
    // In a figure the inspector says what else a server keeps, and its row what it is.
    const beside = still ? all.beside : [];
    const rows = still ? all.rows : all.rows.map((row) => ({ ...row, beside: [] }));
    const id = useId();
    const frame = useRef<HTMLElement>(null);
    const indices = Array.from({ length: count }, (_, i) => from + i);
    const wide = useLatestInSight(frame, still ? null : from + count);
    return (
      <div className={styles.logs} data-part="logs">
        <section
          ref={frame}
          className={styles.frame}
          {...(wide ? { tabIndex: 0, 'aria-labelledby': id } : {})}
        >
          <table className={styles.table}>
            <caption id={id} className={still ? styles.caption : 'visually-hidden'}>
              <span className={styles.title}>
                Logs{from > 1 && <span className={styles.earlier}>, from entry {from} on</span>}
              </span>
            </caption>
            <thead>
              <tr>
                <th scope="col">
                  <span className="visually-hidden">Server</span>
                  {/* A figure has no height to spare for a caption. */}
                  {!still && (
                    <span aria-hidden="true" className={styles.caption}>
                      Logs
                    </span>
                  )}
                </th>
                {beside.map((name) => (
                  <th key={name} scope="col" className={styles.kept}>
                    {name}
                  </th>
                ))}
                {indices.map((index) => (
                  <th key={index} scope="col">
                    <span className={styles.entry}>entry </span>
                    {index}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {rows.map((row, i) => (
                <Row key={row.node} row={row} name={names[i] ?? row.node} indices={indices} />
              ))}
            </tbody>
          </table>
        </section>
        <p className={styles.key}>
          <span className={styles.meaning}>
            <span className={cx(styles.sample, styles.committed)} /> committed
          </span>{' '}
          <span className={styles.meaning}>
            <span className={styles.sample} /> only stored
          </span>{' '}
          <span className={styles.meaning}>T1 = term 1</span>
        </p>
      </div>
    );
  },
  (a, b) => a.sign === b.sign,
);

function Row({ row, name, indices }: { row: LogRow; name: string; indices: readonly number[] }) {
  const { beside, cells, down, empty, node, standing } = row;
  return (
    <tr data-node={node} data-down={down || undefined}>
      <th scope="row">
        {name}
        {standing && <span className={styles.standing}> {standing}</span>}
      </th>
      {beside.map((value, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a value is its column.
        <td key={i} className={styles.kept}>
          {value}
        </td>
      ))}
      {cells === null || empty ? (
        <td className={styles.nothing} colSpan={Math.max(1, indices.length)}>
          {empty && 'empty'}
        </td>
      ) : (
        indices.map((index, at) => {
          const cell = cells[at];
          return cell ? <Cell key={index} cell={cell} stored={down} /> : <td key={index} />;
        })
      )}
    </tr>
  );
}

function Cell({ cell, stored }: { cell: LogCell; stored: boolean }) {
  const { committed, term, words } = cell;
  const standing = stored ? ', on disk' : committed ? ', committed' : ', only stored';
  return (
    <td className={cx(styles.cell, stored && styles.stored, committed && styles.committed)}>
      <span className={styles.inside} title={words}>
        <span className="visually-hidden">term </span>
        <span className={styles.term}>{term}</span> <span className={styles.words}>{words}</span>
        <span className="visually-hidden">{standing}</span>
      </span>
    </td>
  );
}

/** Whether it is wider than its place; then one sees the latest entries of it, unless there is no `last`. */
function useLatestInSight(frame: { readonly current: HTMLElement | null }, last: number | null): boolean {
  const [wide, setWide] = useState(false);
  useEffect(() => {
    const box = frame.current;
    if (!box) return;
    setWide(box.scrollWidth > box.clientWidth + 1);
    if (last !== null) box.scrollLeft = box.scrollWidth;
  }, [frame, last]);
  return wide;
}
