/** The drawing of logs, which pictures and questions share. It imports no simulator. */

import type { NodeView } from '#/engine/sim';
import type { PictureIcon, Token } from './cards';
import type { Tone } from './computed-picture';

/** More don't fit on a phone. */
export const MAX_COLUMNS = 14;

export interface LogEntry extends Token {
  /** A second line. It is hidden where the entries are narrow. */
  readonly detail?: string;
}

/** A labelled bracket under the entries from `from` to `until`, both included. */
export interface LogSpan {
  readonly from: number;
  readonly until: number;
  readonly text: string;
  readonly tone: Tone;
}

export interface LogRow {
  readonly label: string;
  readonly icon: PictureIcon;
  /** Follows the label, such as "primary". */
  readonly note: string;
  /** The index of the first entry. Defaults to 1. */
  readonly from?: number;
  /** Null leaves a place empty. */
  readonly entries: readonly (LogEntry | null)[];
  /** Null keeps room for one. */
  readonly span?: LogSpan | null;
}

/** Explains the entries that have this tone, look and icon. A screen reader says it with each of them. */
export type LogLegend = readonly Token[];

/** The first and the last index drawn. */
export type LogColumns = readonly [from: number, until: number];

const COMMITTED = { text: 'committed', tone: 'ok', look: 'solid' } as const;
const STORED = { text: 'only stored', tone: 'stored' } as const;
/** A disk doesn't record what is committed. */
const ON_DISK = { text: 'on a crashed server’s disk', tone: 'plain' } as const;

/** Returns the legend of rows from `readLogRows`. */
export const getLogLegend = (rows: readonly LogRow[]): LogLegend =>
  [COMMITTED, STORED, ON_DISK].filter(({ tone }) =>
    rows.some(({ entries }) => entries.some((entry) => entry?.tone === tone)),
  );

/** Returns a row for each node that describes a replicated log. An entry shows its term, and its command below. */
export const readLogRows = (nodes: readonly NodeView[], getName: (node: string) => string): LogRow[] =>
  nodes.flatMap(({ id, log, status, facts }) => {
    if (!log) return [];
    const role = status === 'running' ? facts.find(({ name }) => name === 'role')?.value : status;
    const metadata = (log.metadata ?? []).map(({ name, value }) => `${name}\u00a0${value}`);
    const getLook = (isCommitted: boolean) => {
      if (status === 'crashed') return ON_DISK;
      return isCommitted ? COMMITTED : STORED;
    };
    return {
      label: getName(id),
      icon: status === 'running' ? 'server' : status,
      note: [role ?? [], metadata].flat().join(', '),
      from: log.from,
      entries: log.cells.map(({ term, label, committed }) => ({
        ...getLook(committed),
        text: String(term),
        detail: label,
      })),
    };
  });

/** Returns the columns that hold every entry, or the latest entries if there are too many. */
export function fitColumns(rows: readonly LogRow[]): LogColumns {
  const until = Math.max(1, ...rows.map(({ from = 1, entries }) => from + entries.length - 1));
  const first = Math.min(until, ...rows.map(({ from = 1 }) => from));
  return [Math.max(first, until - MAX_COLUMNS + 1), until];
}

/** Returns a row with exactly one place for each column, and its span cut to them. */
export function cropRow(row: LogRow, [from, until]: LogColumns): LogRow {
  const entries = Array.from(
    { length: until - from + 1 },
    (_, i) => row.entries[from + i - (row.from ?? 1)] ?? null,
  );
  if (!row.span) return { ...row, from, entries };
  const span = { ...row.span, from: Math.max(from, row.span.from), until: Math.min(until, row.span.until) };
  return { ...row, from, entries, span: span.from <= span.until ? span : null };
}
