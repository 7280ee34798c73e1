/** A history as a table: the text alternative to its bars. */

import type { HistoryOperation } from '#/engine/checkers';
import { type Column, Table } from '#/web/ui';
import { formatOperation, formatOperationStatus } from './format-operation';

/** Highlights an operation. It has a label, so that the style is never the only cue. */
export interface OperationMark {
  readonly label: string;
  readonly look: 'stale' | 'blamed' | 'plain' | 'absent';
}

export interface HistoryTableProps {
  caption: string;
  operations: readonly HistoryOperation[];
  marks?: Readonly<Record<number, OperationMark>> | undefined;
  /** Defaults to a plain number. */
  formatTime?: ((at: number) => string) | undefined;
}

const formatPlainTime = (at: number): string => String(Math.round(at * 100) / 100);

export function HistoryTable({
  caption,
  operations,
  marks = {},
  formatTime = formatPlainTime,
}: HistoryTableProps) {
  const columns: Column<HistoryOperation>[] = [
    { id: 'number', header: 'No.', cell: (_, i) => i + 1, rowHeader: true },
    { id: 'who', header: 'Who', cell: (op) => op.process },
    { id: 'what', header: 'Operation', cell: (op) => formatOperation(op, 40) },
    { id: 'from', header: 'From', cell: (op) => formatTime(op.start), align: 'end' },
    {
      id: 'to',
      header: 'To',
      cell: (op) => (op.end === null ? 'no end seen' : formatTime(op.end)),
      align: 'end',
    },
  ];
  const hasNotes = operations.some((op, i) => formatOperationStatus(op) || marks[i + 1]?.label);
  if (hasNotes) {
    const formatNote = (op: HistoryOperation, i: number) =>
      [formatOperationStatus(op), marks[i + 1]?.label].filter(Boolean).join('; ');
    columns.push({ id: 'note', header: 'Note', cell: formatNote });
  }
  return <Table caption={caption} columns={columns} rows={operations} rowKey={(_, i) => i} />;
}
