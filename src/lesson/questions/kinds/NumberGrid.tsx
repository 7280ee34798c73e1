/**
 * A table of numeric inputs with arrow-key navigation. Left and right leave an input only when the caret is
 * at its edge.
 */

import { type KeyboardEvent, type ReactNode, useRef } from 'react';
import { type Column, cx, Table } from '#/ui';
import styles from './kinds.module.css';

export interface NumberGridProps<T> {
  caption: string;
  /** Columns before the inputs. The first one names the row. */
  leadingColumns: readonly Column<T>[];
  /** One input column per slot. */
  slots: readonly { readonly id: string; readonly header: ReactNode }[];
  rows: readonly T[];
  rowKey: (row: T) => string;
  /** Returns read-only content for a cell, or undefined to render an input. */
  renderFixed: (row: T, slot: number) => ReactNode | undefined;
  getValue: (row: T, slot: number) => number | null;
  /** Returns an input's accessible name, such as "S3, entry 2, term". */
  getLabel: (row: T, slot: number) => string;
  onChange: (row: T, slot: number, value: number | null) => void;
  maxDigits?: number | undefined;
  /** Uses the minimum touch target width. */
  isNarrow?: boolean | undefined;
}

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
  const {
    caption,
    leadingColumns,
    slots,
    rows,
    rowKey,
    renderFixed,
    getValue,
    getLabel,
    onChange,
    maxDigits = 6,
    isNarrow,
  } = props;
  const gridRef = useRef<HTMLDivElement>(null);

  function parseInput(text: string): number | null {
    const digitsOnly = text.replace(/\D/g, '').slice(0, maxDigits);
    return digitsOnly === '' ? null : Number(digitsOnly);
  }

  function moveFocus(event: KeyboardEvent<HTMLInputElement>, row: number, slot: number): void {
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
    let [nextRow, nextSlot] = [row + direction[0], slot + direction[1]];
    for (
      ;
      nextRow >= 0 && nextRow < rows.length && nextSlot >= 0 && nextSlot < slots.length;
      nextRow += direction[0], nextSlot += direction[1]
    ) {
      const next = gridRef.current?.querySelector<HTMLInputElement>(`[data-cell="${nextRow} ${nextSlot}"]`);
      if (!next) continue;
      next.focus();
      next.select();
      return;
    }
  }

  const columns = slots.map(
    ({ id, header }, slot): Column<T> => ({
      id,
      header,
      align: 'end',
      cell: (row, rowIndex) => {
        const content = renderFixed(row, slot);
        if (content !== undefined) return content;
        return (
          <input
            type="text"
            className={cx(styles.cell, isNarrow && styles.narrow)}
            aria-label={getLabel(row, slot)}
            inputMode="numeric"
            autoComplete="off"
            data-cell={`${rowIndex} ${slot}`}
            value={String(getValue(row, slot) ?? '')}
            onChange={({ target }) => onChange(row, slot, parseInput(target.value))}
            onKeyDown={(event) => moveFocus(event, rowIndex, slot)}
          />
        );
      },
    }),
  );
  return (
    <div ref={gridRef} className={cx(styles.grid, isNarrow && styles.dense)}>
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
