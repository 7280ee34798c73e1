/** Access to a server's log by index (§5.3). The log lives only on disk; there is no in-memory copy. */

import { LOG, SNAPSHOT } from './disk';
import type { LogEntry, RaftContext, Snapshot } from './types';

const EMPTY: readonly LogEntry[] = [];

/** Returns the log without copying it. Later appends change the result, so use `getEntries` to keep a value. */
const peekEntries = (ctx: RaftContext) => ctx.list(LOG) ?? EMPTY;

/** Returns the log as an immutable value. */
export const getEntries = (ctx: RaftContext): readonly LogEntry[] => ctx.durable(LOG) ?? EMPTY;

export const getSnapshot = (ctx: RaftContext): Snapshot | undefined => ctx.durable(SNAPSHOT);

/** Returns the last index covered by the snapshot, or 0. */
export const getSnapshotIndex = (ctx: RaftContext): number => getSnapshot(ctx)?.lastIncludedIndex ?? 0;

export function getLastIndex(ctx: RaftContext): number {
  const entries = peekEntries(ctx);
  const last = entries[entries.length - 1];
  return last === undefined ? getSnapshotIndex(ctx) : last.index;
}

export function getLastTerm(ctx: RaftContext): number {
  const entries = peekEntries(ctx);
  const last = entries[entries.length - 1];
  return last === undefined ? (getSnapshot(ctx)?.lastIncludedTerm ?? 0) : last.term;
}

/** Returns the entry at `index`, unless it is compacted or beyond the end. */
export function getEntryAt(ctx: RaftContext, index: number): LogEntry | undefined {
  const entries = peekEntries(ctx);
  const first = entries[0];
  return first === undefined ? undefined : entries[index - first.index];
}

/** Returns the term at `index`: 0 for index 0, −1 if unknown. */
export function getTermAt(ctx: RaftContext, index: number): number {
  if (index === 0) return 0;
  const entry = getEntryAt(ctx, index);
  if (entry !== undefined) return entry.term;
  const snapshot = getSnapshot(ctx);
  return snapshot !== undefined && snapshot.lastIncludedIndex === index ? snapshot.lastIncludedTerm : -1;
}

/** Returns up to `limit` entries starting at `index`. A limit of 0 means all. */
export function getEntriesFrom(ctx: RaftContext, index: number, limit = 0): readonly LogEntry[] {
  const entries = peekEntries(ctx);
  const first = entries[0];
  if (first === undefined || index > (entries[entries.length - 1] as LogEntry).index) return EMPTY;
  const offset = Math.max(0, index - first.index);
  return entries.slice(offset, limit > 0 ? offset + limit : entries.length);
}

export const appendEntry = (ctx: RaftContext, entry: LogEntry): void => ctx.append(LOG, entry);

/** Deletes the entry at `index` and all that follow. */
export function truncateFrom(ctx: RaftContext, index: number): void {
  const entries = getEntries(ctx);
  const first = entries[0];
  if (first !== undefined) {
    ctx.persist(LOG, entries.slice(0, Math.max(0, index - first.index)));
  }
}
