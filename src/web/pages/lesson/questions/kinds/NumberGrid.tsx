/**
 * A table of numeric inputs with arrow-key navigation. Left and right leave an input only when the caret is
 * at its edge.
 */

import { type KeyboardEvent, type ReactNode, useRef } from 'react';
import { type Column, Table } from '#/web/ui';
import styles from './kinds.module.css';

export interface NumberGridProps<T> {
  caption: string;
  /** Columns before the inputs. The first one names the row. */
  leadingColumns: readonly Column<T>[];
  inputColumns: readonly { readonly id: string; readonly header: ReactNode }[];
  rows: readonly T[];
  rowKey: (row: T) => string;
  /** Returns read-only content for a cell, or undefined to render an input. */
  renderFixed: (row: T, columnIndex: number) => ReactNode | undefined;
  getValue: (row: T, columnIndex: number) => number | null;
  /** Returns an input's accessible name. */
  getLabel: (row: T, columnIndex: number) => string;
  onChange: (row: T, columnIndex: number, value: number | null) => void;
}

const MAX_DIGITS = 6;

const keyDirections: Readonly<Record<string, readonly [down: number, right: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  Enter: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

/** Returns true if the key would move the caret within the input. */
function movesCaret(key: string, { selectionStart, selectionEnd, value }: HTMLInputElement): boolean {
  if (selectionStart !== selectionEnd) return false;
  if (key === 'ArrowLeft') return selectionStart !== 0;
  return key === 'ArrowRight' && selectionEnd !== value.length;
}

export function NumberGrid<T>(props: NumberGridProps<T>) {
  const { caption, leadingColumns, inputColumns, rows, rowKey, renderFixed, getValue, getLabel, onChange } =
    props;
  const gridRef = useRef<HTMLDivElement>(null);

  function parseInput(text: string): number | null {
    const digitsOnly = text.replace(/\D/g, '').slice(0, MAX_DIGITS);
    return digitsOnly === '' ? null : Number(digitsOnly);
  }

  function moveFocus(event: KeyboardEvent<HTMLInputElement>, row: number, columnIndex: number): void {
    const direction = keyDirections[event.key];
    if (
      !direction ||
      event.altKey ||
      event.ctrlKey ||
      event.metaKey ||
      movesCaret(event.key, event.currentTarget)
    )
      return;
    event.preventDefault();
    let [nextRow, nextColumn] = [row + direction[0], columnIndex + direction[1]];
    for (
      ;
      nextRow >= 0 && nextRow < rows.length && nextColumn >= 0 && nextColumn < inputColumns.length;
      nextRow += direction[0], nextColumn += direction[1]
    ) {
      const next = gridRef.current?.querySelector<HTMLInputElement>(`[data-cell="${nextRow} ${nextColumn}"]`);
      if (!next) continue;
      next.focus();
      next.select();
      return;
    }
  }

  const columns = inputColumns.map(
    ({ id, header }, columnIndex): Column<T> => ({
      id,
      header,
      align: 'end',
      cell: (row, rowIndex) => {
        const content = renderFixed(row, columnIndex);
        if (content !== undefined) return content;
        return (
          <input
            type="text"
            className={styles.cell}
            aria-label={getLabel(row, columnIndex)}
            inputMode="numeric"
            autoComplete="off"
            data-cell={`${rowIndex} ${columnIndex}`}
            value={String(getValue(row, columnIndex) ?? '')}
            onChange={({ target }) => onChange(row, columnIndex, parseInput(target.value))}
            onKeyDown={(event) => moveFocus(event, rowIndex, columnIndex)}
          />
        );
      },
    }),
  );
  return (
    <div ref={gridRef} className={styles.grid}>
      <Table
        caption={caption}
        captionHidden
        columns={[...leadingColumns, ...columns]}
        rows={rows}
        rowKey={rowKey}
      />
    </div>
  );
}
