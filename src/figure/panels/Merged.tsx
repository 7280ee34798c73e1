/**
 * The merged log beside the network: a line for each line of each server's log, sorted by one of its stamps. It is a table, so
 * that what is drawn is also what is read. A line that stands above the line that led to it is marked, and says so. Where a
 * backup is taken, a line is drawn across the table below what the backup has.
 */

import { useEffect, useId, useRef, useState } from 'react';
import type { MergedLog } from '#/protocols';
import type { Scenario } from '#/scenario/schema/scenario';
import { cx } from '#/ui';
import { grouped } from '../format/grouped';
import { nodeName } from '../format/names';
import styles from './Merged.module.css';

export interface MergedProps {
  log: MergedLog;
  scenario: Scenario;
}

export function Merged({ log: { columns, sorted, lines, cut }, scenario }: MergedProps) {
  const id = useId();
  const frame = useRef<HTMLElement>(null);
  const isLong = useTooLong(frame, lines.length);
  const row = ({ node, stamps, words, early }: MergedLog['lines'][number]) => (
    <tr
      key={`${node} ${stamps.join()}`}
      className={cx(early && styles.early)}
      data-early={early || undefined}
    >
      {stamps.map((stamp, i) => (
        <td key={columns[i]} className={cx(styles.stamp, i === sorted && styles.sorted)}>
          {grouped(stamp)}
        </td>
      ))}
      <td translate="no">{nodeName(scenario, node)}</td>
      <td className={styles.words}>
        {words}
        {early && <span className="visually-hidden">, above its cause</span>}
      </td>
    </tr>
  );
  return (
    <section
      ref={frame}
      className={styles.frame}
      data-part="logs"
      {...(isLong ? { tabIndex: 0, 'aria-labelledby': id } : {})}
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
                className={cx(styles.stamp, i === sorted && styles.sorted)}
                {...(i === sorted && { 'aria-sort': 'ascending' as const })}
              >
                {name}
              </th>
            ))}
            <th scope="col">Server</th>
            <th scope="col">Line</th>
          </tr>
        </thead>
        <tbody>{lines.slice(0, cut?.after).map(row)}</tbody>
        {cut && (
          <tbody className={styles.rest}>
            <tr className={styles.cut}>
              <th colSpan={columns.length + 2}>{grouped(cut.words)}</th>
            </tr>
            {lines.slice(cut.after).map(row)}
          </tbody>
        )}
      </table>
    </section>
  );
}

/** Whether there are more lines than there is room for; then it can be scrolled, also with the keyboard. */
function useTooLong(frame: { readonly current: HTMLElement | null }, count: number): boolean {
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    const box = frame.current;
    if (box && count > 0) setLong(box.scrollHeight > box.clientHeight + 1);
  }, [frame, count]);
  return isLong;
}
