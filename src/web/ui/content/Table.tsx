/** A captioned data table. If it overflows, it scrolls horizontally and becomes a tab stop. */
import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { cx } from '../cx';
import styles from './Table.module.css';

export interface Column<T> {
  id: string;
  header: ReactNode;
  cell: (row: T, index: number) => ReactNode;
  /** Use `end` for numbers. */
  align?: 'start' | 'end' | undefined;
  /** Renders this column's cells as row headers. */
  rowHeader?: boolean | undefined;
}

export interface TableProps<T> {
  caption: ReactNode;
  columns: readonly Column<T>[];
  rows: readonly T[];
  rowKey: (row: T, index: number) => string | number;
  /** Sets `aria-current` on a row. */
  isCurrent?: ((row: T, index: number) => boolean) | undefined;
  /** Shown when there are no rows. */
  empty?: ReactNode;
}

export function Table<T>({ caption, columns, rows, rowKey, isCurrent, empty }: TableProps<T>) {
  const containerRef = useRef<HTMLElement>(null);
  const captionId = useId();
  const isOverflowing = useOverflow(containerRef);
  return (
    <section
      ref={containerRef}
      className={styles.scrollContainer}
      // A scrollable region must be reachable by keyboard.
      {...(isOverflowing ? { tabIndex: 0, 'aria-labelledby': captionId } : {})}
    >
      <table className={styles.table}>
        <caption id={captionId} className={styles.caption}>
          {caption}
        </caption>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column.id} scope="col" className={cx(column.align === 'end' && styles.alignEnd)}>
                {column.header}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.length === 0 && empty && (
            <tr>
              <td colSpan={columns.length} className={styles.empty}>
                {empty}
              </td>
            </tr>
          )}
          {rows.map((row, index) => (
            <tr key={rowKey(row, index)} aria-current={isCurrent?.(row, index) || undefined}>
              {columns.map((column) => {
                const Cell = column.rowHeader ? 'th' : 'td';
                return (
                  <Cell
                    key={column.id}
                    scope={column.rowHeader ? 'row' : undefined}
                    className={cx(column.align === 'end' && styles.alignEnd)}
                  >
                    {column.cell(row, index)}
                  </Cell>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** Returns whether the element overflows horizontally. False on the server and in the first render. */
function useOverflow(containerRef: { current: HTMLElement | null }): boolean {
  const [isOverflowing, setOverflowing] = useState(false);
  useEffect(() => {
    const element = containerRef.current;
    if (!element || typeof ResizeObserver === 'undefined') return;
    const observer = new ResizeObserver(() => setOverflowing(element.scrollWidth > element.clientWidth));
    observer.observe(element);
    return () => observer.disconnect();
  }, [containerRef]);
  return isOverflowing;
}
