/**
 * A replica's persistent state. Values and deduplication records are written atomically, so a duplicate
 * request is harmless even after a crash.
 */

import type { Json } from '#/engine/sim';
import { type Cell, createCell } from './cell';
import type { Ballot, RegisterContext, RegisterDisk, ReplicaRecord } from './types';

const RECORD_KEY = 'register';
const EMPTY_RECORD: ReplicaRecord = { cells: {}, served: {}, changes: 0 };

export const getRecord = (durable: Partial<RegisterDisk>): ReplicaRecord =>
  durable[RECORD_KEY] ?? EMPTY_RECORD;

export const readRecord = (ctx: RegisterContext): ReplicaRecord => ctx.durable(RECORD_KEY) ?? EMPTY_RECORD;

/** Returns the cell under a key, or the initial value if it was never written. */
export const getCell = (ctx: RegisterContext, state: { readonly initial: Json }, key: string): Cell =>
  readRecord(ctx).cells[key] ?? createCell(state.initial);

/** Parses a call ID such as `alice/3`. */
export function parseCallId(call: string): { readonly client: string; readonly serial: number } {
  const slash = call.lastIndexOf('/');
  return { client: call.slice(0, slash), serial: Number(call.slice(slash + 1)) };
}

/**
 * Looks up a call in the deduplication records, and returns null if the call is new. For a duplicate,
 * `answer` is the stored result, or undefined if the call was rejected or the client has since made a later
 * one.
 */
export function findServedCall(
  ctx: RegisterContext,
  call: string,
): { readonly answer: Json | undefined } | null {
  const { client, serial } = parseCallId(call);
  const lastCall = readRecord(ctx).served[client];
  if (lastCall === undefined || lastCall.serial < serial) return null;
  return { answer: lastCall.serial === serial ? lastCall.answer : undefined };
}

export interface Change {
  readonly key?: string;
  readonly cell?: Cell;
  /** The call to record as served. Without `answer`, it is rejected permanently. */
  readonly call?: string;
  readonly answer?: Json;
  /** Whether the change will be replicated asynchronously. */
  readonly isReplicated?: boolean;
  readonly promised?: Ballot;
}

/** Persists any of a cell, a deduplication record and a promise, in one write. */
export function persistChange(
  ctx: RegisterContext,
  { key, cell, call, answer, isReplicated = false, promised }: Change,
): void {
  const record = readRecord(ctx);
  const cells = key === undefined || cell === undefined ? record.cells : { ...record.cells, [key]: cell };
  const served = { ...record.served };
  if (call !== undefined) {
    const { client, serial } = parseCallId(call);
    served[client] = answer === undefined ? { serial } : { serial, answer };
  }
  ctx.persist(RECORD_KEY, {
    ...record,
    cells,
    served,
    changes: record.changes + (isReplicated ? 1 : 0),
    ...(promised && { promised }),
  });
}
