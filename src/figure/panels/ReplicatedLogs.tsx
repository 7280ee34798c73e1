/**
 * Shows replicated logs as a table with one row per server and one column per index. A committed entry has a
 * solid border and an uncommitted one a dashed border. A crashed server shows the entries on its disk,
 * hatched.
 */

import { memo, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import type { NodeId, NodeView } from '#/sim';
import { cx } from '#/ui';
import { formatNode } from '../format/names';
import { useRun, useRunState } from '../run';
import { getLogRows, type LogCell, type LogRow, type LogRows } from './log-rows';
import styles from './ReplicatedLogs.module.css';

export interface ReplicatedLogsProps {
  /** The roles that have a log. */
  roles: readonly string[];
  /** The available height in CSS pixels. */
  height: number;
}

/** The combined height of the header and the legend. */
const NON_ROW_HEIGHT = 44;
const MAX_ROW_HEIGHT = 35;

export function ReplicatedLogs({ roles, height }: ReplicatedLogsProps) {
  const run = useRun();
  const containerRef = useRef<HTMLDivElement>(null);
  useRunState((s) => `${s.recordingId} ${s.branch} ${s.index}`);
  const rows = getLogRows(run.view().nodes, roles);
  const getName = (node: string) => formatNode(run.scenario, node as NodeId);
  const names = rows.rows.map(({ node }) => getName(node));
  const rowHeight = Math.min(
    MAX_ROW_HEIGHT,
    Math.floor((height - NON_ROW_HEIGHT) / Math.max(1, names.length)),
  );
  useLayoutEffect(() => {
    containerRef.current?.style.setProperty('--row', `${rowHeight - ROW_GAP}px`);
  }, [rowHeight]);
  return (
    <div
      ref={containerRef}
      className={cx(styles.sidePanel, rows.count > MAX_ENTRIES_WITH_COMMANDS && styles.compact)}
    >
      <LogTable rows={rows} names={names} contentKey={JSON.stringify([rows, names])} />
    </div>
  );
}

const ROW_GAP = 2;
/** With more entries than this, cells show only the term. */
const MAX_ENTRIES_WITH_COMMANDS = 3;

interface LogTableProps {
  rows: LogRows;
  names: readonly string[];
  /** A serialization of the content. The table re-renders only when it changes. */
  contentKey: string;
  /** A static table has a caption and metadata columns, and doesn't scroll to the latest entry. */
  isStatic?: boolean;
}

const LogTable = memo(
  function LogTable({ rows: { from, count, ...table }, names, isStatic = false }: LogTableProps) {
    // In a live figure, the inspector shows the metadata instead.
    const metadata = isStatic ? table.metadata : [];
    const rows = isStatic ? table.rows : table.rows.map((row) => ({ ...row, metadata: [] }));
    const id = useId();
    const scrollerRef = useRef<HTMLElement>(null);
    const indices = Array.from({ length: count }, (_, i) => from + i);
    const isOverflowing = useScrollToLatest(scrollerRef, isStatic ? null : from + count);
    return (
      <div className={styles.logs} data-part="logs">
        <section
          ref={scrollerRef}
          className={styles.scroller}
          {...(isOverflowing ? { tabIndex: 0, 'aria-labelledby': id } : {})}
        >
          <table className={styles.table}>
            <caption id={id} className={isStatic ? styles.caption : 'visually-hidden'}>
              <span className={styles.title}>
                Logs{from > 1 && <span className={styles.range}>, from entry {from} on</span>}
              </span>
            </caption>
            <thead>
              <tr>
                <th scope="col">
                  <span className="visually-hidden">Server</span>
                  {/* A live figure has no space for a separate caption. */}
                  {!isStatic && (
                    <span aria-hidden="true" className={styles.caption}>
                      Logs
                    </span>
                  )}
                </th>
                {metadata.map((name) => (
                  <th key={name} scope="col" className={styles.metadata}>
                    {name}
                  </th>
                ))}
                {indices.map((index) => (
                  <th key={index} scope="col">
                    <span className={styles.entryPrefix}>entry </span>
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
        <p className={styles.legend}>
          <span className={styles.legendItem}>
            <span className={cx(styles.sample, styles.committed)} /> committed
          </span>{' '}
          <span className={styles.legendItem}>
            <span className={styles.sample} /> only stored
          </span>{' '}
          <span className={styles.legendItem}>T1 = term 1</span>
        </p>
      </div>
    );
  },
  (a, b) => a.contentKey === b.contentKey,
);

function Row({ row, name, indices }: { row: LogRow; name: string; indices: readonly number[] }) {
  const { metadata, cells, isCrashed, isEmpty, node, status } = row;
  return (
    <tr data-node={node} data-down={isCrashed || undefined}>
      <th scope="row">
        {name}
        {status && <span className={styles.status}> {status}</span>}
      </th>
      {metadata.map((value, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the index identifies the column.
        <td key={i} className={styles.metadata}>
          {value}
        </td>
      ))}
      {cells === null || isEmpty ? (
        <td className={styles.emptyLog} colSpan={Math.max(1, indices.length)}>
          {isEmpty && 'empty'}
        </td>
      ) : (
        indices.map((index, column) => {
          const cell = cells[column];
          return cell ? <Cell key={index} cell={cell} isOnDisk={isCrashed} /> : <td key={index} />;
        })
      )}
    </tr>
  );
}

function Cell({ cell, isOnDisk }: { cell: LogCell; isOnDisk: boolean }) {
  const { committed, term, label } = cell;
  const status = isOnDisk ? ', on disk' : committed ? ', committed' : ', only stored';
  return (
    <td className={cx(styles.cell, isOnDisk && styles.onDisk, committed && styles.committed)}>
      <span className={styles.cellContent} title={label}>
        <span className="visually-hidden">term </span>
        <span className={styles.term}>{term}</span> <span className={styles.command}>{label}</span>
        <span className="visually-hidden">{status}</span>
      </span>
    </td>
  );
}

/** Scrolls to the end whenever `lastIndex` changes, unless it is null. Returns true if the content overflows. */
function useScrollToLatest(
  scrollerRef: { readonly current: HTMLElement | null },
  lastIndex: number | null,
): boolean {
  const [isOverflowing, setOverflowing] = useState(false);
  useEffect(() => {
    const scroller = scrollerRef.current;
    if (!scroller) return;
    setOverflowing(scroller.scrollWidth > scroller.clientWidth + 1);
    if (lastIndex !== null) scroller.scrollLeft = scroller.scrollWidth;
  }, [scrollerRef, lastIndex]);
  return isOverflowing;
}

interface LogsSnapshotProps {
  /** Only nodes whose role has a log are shown. */
  nodes: readonly NodeView[];
  getName: (node: string) => string;
}

/** Shows a snapshot of the logs. Works without a `RunProvider`. */
export function LogsSnapshot({ nodes, getName }: LogsSnapshotProps) {
  const rows = getLogRows(nodes, [...new Set(nodes.flatMap(({ role, log }) => (log ? [role] : [])))]);
  const names = rows.rows.map(({ node }) => getName(node));
  // Long logs show only terms, because the commands would push half of the entries out of view.
  const isLong = rows.count > 8;
  const table = <LogTable isStatic rows={rows} names={names} contentKey={JSON.stringify([rows, names])} />;
  return isLong ? <div className={styles.compact}>{table}</div> : table;
}
