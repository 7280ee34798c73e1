/**
 * Shows the log lines of all servers in one table, sorted by a timestamp. Highlights lines that sort before
 * their cause, and marks the boundary of a backup if there is one.
 */

import { useEffect, useId, useRef, useState } from 'react';
import type { MergedLog } from '#/protocols';
import type { Scenario } from '#/scenario/schema/scenario';
import { cx } from '#/ui';
import { groupDigits } from '../format/group-digits';
import { formatNode } from '../format/names';
import styles from './MergedLogTable.module.css';

export interface MergedLogTableProps {
  log: MergedLog;
  scenario: Scenario;
}

export function MergedLogTable({ log: { columns, sortColumn, lines, cut }, scenario }: MergedLogTableProps) {
  const id = useId();
  const scrollerRef = useRef<HTMLElement>(null);
  const isOverflowing = useIsOverflowing(scrollerRef, lines.length);
  const renderRow = ({ node, timestamps, text, isBeforeCause }: MergedLog['lines'][number]) => (
    <tr
      key={`${node} ${timestamps.join()}`}
      className={cx(isBeforeCause && styles.beforeCause)}
      data-before-cause={isBeforeCause || undefined}
    >
      {timestamps.map((timestamp, i) => (
        <td key={columns[i]} className={cx(styles.timestamp, i === sortColumn && styles.sorted)}>
          {groupDigits(timestamp)}
        </td>
      ))}
      <td translate="no">{formatNode(scenario, node)}</td>
      <td className={styles.text}>
        {text}
        {isBeforeCause && <span className="visually-hidden">, above its cause</span>}
      </td>
    </tr>
  );
  return (
    <section
      ref={scrollerRef}
      className={styles.scroller}
      data-part="logs"
      {...(isOverflowing ? { tabIndex: 0, 'aria-labelledby': id } : {})}
    >
      <table className={styles.table}>
        <caption id={id} className="visually-hidden">
          All logs in one list
        </caption>
        <thead>
          <tr>
            {columns.map((name, i) => (
              <th
                key={name}
                scope="col"
                className={cx(styles.timestamp, i === sortColumn && styles.sorted)}
                {...(i === sortColumn && { 'aria-sort': 'ascending' as const })}
              >
                {name}
              </th>
            ))}
            <th scope="col">Server</th>
            <th scope="col">Line</th>
          </tr>
        </thead>
        <tbody>{lines.slice(0, cut?.after).map(renderRow)}</tbody>
        {cut && (
          <tbody className={styles.afterCut}>
            <tr className={styles.cut}>
              <th colSpan={columns.length + 2}>{groupDigits(cut.text)}</th>
            </tr>
            {lines.slice(cut.after).map(renderRow)}
          </tbody>
        )}
      </table>
    </section>
  );
}

/** Returns true if the rows overflow. The scroller must then be focusable. */
function useIsOverflowing(scrollerRef: { readonly current: HTMLElement | null }, rowCount: number): boolean {
  const [isOverflowing, setOverflowing] = useState(false);
  useEffect(() => {
    const scroller = scrollerRef.current;
    if (scroller && rowCount > 0) setOverflowing(scroller.scrollHeight > scroller.clientHeight + 1);
  }, [scrollerRef, rowCount]);
  return isOverflowing;
}
