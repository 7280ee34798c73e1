/**
 * A replica's persistent state. Values and deduplication records are written atomically, so a duplicate
 * request is harmless even after a crash.
 */

import type { Json } from '#/sim';
import { type Cell, createCell } from './cell';
import type { RegisterContext, RegisterDisk, ReplicaRecord } from './types';

const KEY = 'register';
const EMPTY_RECORD: ReplicaRecord = { cells: {}, served: {}, changes: 0 };

export const getRecord = (durable: Partial<RegisterDisk>): ReplicaRecord => durable[KEY] ?? EMPTY_RECORD;

export const readRecord = (ctx: RegisterContext): ReplicaRecord => ctx.durable(KEY) ?? EMPTY_RECORD;

/** Returns the cell under a key, or the initial value if it was never written. */
export const getCell = (ctx: RegisterContext, state: { readonly initial: Json }, key: string): Cell =>
  readRecord(ctx).cells[key] ?? createCell(state.initial);

/** Parses a call ID such as `alice/3`. */
export function parseCallId(call: string): { readonly client: string; readonly nth: number } {
  const slash = call.lastIndexOf('/');
  return { client: call.slice(0, slash), nth: Number(call.slice(slash + 1)) };
}

/**
 * Returns null if the call is new. Otherwise `answer` is its result, if it is the client's latest call and
 * has one.
 */
export function findServedCall(
  ctx: RegisterContext,
  call: string,
): { readonly answer: Json | undefined } | null {
  const { client, nth } = parseCallId(call);
  const last = readRecord(ctx).served[client];
  if (last === undefined || last.nth < nth) return null;
  return { answer: last.nth === nth ? last.answer : undefined };
}

export interface Change {
  readonly key?: string;
  readonly cell?: Cell;
  /** The call to record as served. Without `answer`, it is rejected permanently. */
  readonly call?: string;
  readonly answer?: Json;
  /** Whether the change will be replicated asynchronously. */
  readonly isReplicated?: boolean;
}

/** Persists a cell, a deduplication record, or both. */
export function persistChange(
  ctx: RegisterContext,
  { key, cell, call, answer, isReplicated = false }: Change,
): void {
  const disk = readRecord(ctx);
  const cells = key === undefined || cell === undefined ? disk.cells : { ...disk.cells, [key]: cell };
  const served = { ...disk.served };
  if (call !== undefined) {
    const { client, nth } = parseCallId(call);
    served[client] = answer === undefined ? { nth } : { nth, answer };
  }
  ctx.persist(KEY, { cells, served, changes: disk.changes + (isReplicated ? 1 : 0) });
}
