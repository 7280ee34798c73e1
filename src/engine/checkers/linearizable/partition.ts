/**
 * A partition is the operations on one key (porcupine's term), preprocessed into typed arrays for the search.
 *
 * Completed operations are numbered by end time. The frontier is the first one that is not linearized yet,
 * and an operation is pending if it started before the frontier ended. Everything before the frontier is
 * linearized, so a search configuration needs only one bit per pending operation. A bit slot is reused once
 * its operation is behind the frontier.
 */

import { canonicalJson } from '#/engine/sim';
import type { SequentialObject } from '../object-specs';
import { getInitialValue, type History, type HistoryOperation, isOpen } from '../operation-history';
import type { Automaton } from './automaton';

/**
 * An index of future reads, used to prune states that cannot lead to their results. For example, a value
 * written once must not be overwritten before all its readers are linearized.
 */
interface LookaheadIndex {
  /** The completed operations that observed a value, ordered by end time. */
  readonly readers: Int32Array;
  /** For each frontier, the position in `readers` of the first reader at or after it. */
  readonly nextReaderAt: Int32Array;
  /**
   * For each reader, the writes that it may have read from. It prunes nothing until all of these are
   * linearized.
   */
  readonly candidateWritesByReader: readonly (readonly number[])[];
  /** For each write, the position in `readers` of a reader that may have read from it, or -1. */
  readonly readerByWrite: Int32Array;
}

/**
 * A reader with more candidate writes is ignored: nearly always one of them is not linearized yet, so it
 * would prune nothing.
 */
const MAX_CANDIDATE_WRITES = 4;

function buildLookaheadIndex(
  ops: readonly HistoryOperation[],
  completedCount: number,
  { lookahead }: SequentialObject,
): LookaheadIndex | null {
  if (!lookahead) return null;
  const getCandidateWrites = lookahead.indexCandidateWrites(ops);
  const readers: number[] = [];
  const candidateWritesByReader: (readonly number[])[] = [];
  const nextReaderAt = new Int32Array(completedCount + 1);
  const readerByWrite = new Int32Array(ops.length).fill(-1);
  for (let op = 0; op < completedCount; op++) {
    nextReaderAt[op] = readers.length;
    const operation = ops[op] as HistoryOperation;
    const candidateWrites = lookahead.hasObservedValue(operation) ? getCandidateWrites(operation) : null;
    if (candidateWrites === null || candidateWrites.length > MAX_CANDIDATE_WRITES) continue;
    for (const write of candidateWrites) readerByWrite[write] = readers.length;
    readers.push(op);
    candidateWritesByReader.push(candidateWrites);
  }
  nextReaderAt[completedCount] = readers.length;
  return readers.length === 0
    ? null
    : { readers: Int32Array.from(readers), nextReaderAt, candidateWritesByReader, readerByWrite };
}

/** The operations pending at frontier `f` are `ops[from[f]]` up to, but excluding, `ops[from[f + 1]]`. */
interface PendingIndex {
  readonly from: Int32Array;
  readonly ops: Int32Array;
  /** The maximum number of slots in use at once. */
  readonly slotCount: number;
}

export interface Partition {
  /** History indices: completed operations by end time, then open ones by group and start time. */
  readonly indices: readonly number[];
  readonly completedCount: number;
  readonly initialState: number;
  /** The automaton class of each operation. */
  readonly classes: Int32Array;
  /** The bit slot of each completed operation. */
  readonly slots: Int32Array;
  /** Completed operations that may change the state (mutators), and read-only ones (observers). */
  readonly mutators: PendingIndex;
  readonly observers: PendingIndex;
  /** 1 for each completed operation that is an observer. */
  readonly observerFlags: Uint8Array;
  /** Groups of interchangeable open operations. Group `g` spans `groups[g]` up to `groups[g + 1]`. */
  readonly groups: Int32Array;
  /** For each open operation, the first frontier at which it has started. */
  readonly openStartFrontiers: Int32Array;
  /** For each operation, the previous one of its process if that ends exactly when it starts; otherwise -1. */
  readonly predecessors: Int32Array;
  /** For each completed operation, the first frontier at which it is pending. */
  readonly startFrontiers: Int32Array;
  /** 1 for each completed operation that can be deferred until it is the frontier. */
  readonly deferrableFlags: Uint8Array;
  /** True if every mutator overwrites the state, so that an open one matters only if it is observed next. */
  readonly isOverwriteOnly: boolean;
  /** Null if the object or the history allows no lookahead. */
  readonly lookahead: LookaheadIndex | null;
  /**
   * Completed operations with the same id are interchangeable, and an open operation with that id can replace
   * a completed one. Negative ids are unique.
   */
  readonly symmetryIds: Int32Array;
}

/** Start and end times, by operation number. */
interface Times {
  readonly starts: Float64Array;
  /** Completed operations only. */
  readonly ends: Float64Array;
}

function buildPendingIndex(
  byStart: Int32Array,
  { starts, ends }: Times,
  kind: number,
  kinds: Uint8Array,
  slots: Int32Array,
): PendingIndex {
  const completedCount = ends.length;
  const from = new Int32Array(completedCount + 1);
  const pendingOps: number[] = [];
  const freeSlots: number[] = [];
  const window: number[] = [];
  let slotCount = 0;
  let startedCount = 0;
  for (let frontier = 0; frontier < completedCount; frontier++) {
    const end = ends[frontier] as number;
    for (; startedCount < completedCount; startedCount++) {
      const index = byStart[startedCount] as number;
      if ((starts[index] as number) > end) break;
      if (kinds[index] !== kind) continue;
      slots[index] = freeSlots.pop() ?? slotCount++;
      let position = window.length;
      for (; position > 0 && (window[position - 1] as number) > index; position--)
        window[position] = window[position - 1] as number;
      window[position] = index;
    }
    from[frontier] = pendingOps.length;
    for (let position = 0; position < window.length; position++) pendingOps.push(window[position] as number);
    if (window[0] === frontier) {
      freeSlots.push(slots[frontier] as number);
      window.shift();
    }
  }
  from[completedCount] = pendingOps.length;
  return { from, ops: Int32Array.from(pendingOps), slotCount };
}

/** Links consecutive operations of a process where one ends exactly when the next starts. */
function findPredecessors(
  ops: readonly HistoryOperation[],
  indices: readonly number[],
  completedCount: number,
): Int32Array {
  const predecessors = new Int32Array(ops.length).fill(-1);
  const ends = new Set<number | null>();
  for (let index = 0; index < completedCount; index++) ends.add((ops[index] as HistoryOperation).end);
  if (!ops.some((op) => ends.has(op.start))) return predecessors;
  const lastOpByProcess = new Map<string, number>();
  const byStart = ops.map((_, index) => index);
  const getOp = (index: number) => ops[index] as HistoryOperation;
  byStart.sort((x, y) => getOp(x).start - getOp(y).start || (indices[x] as number) - (indices[y] as number));
  for (const index of byStart) {
    const previous = lastOpByProcess.get(getOp(index).process);
    if (previous !== undefined && getOp(previous).end === getOp(index).start) predecessors[index] = previous;
    if (index < completedCount) lastOpByProcess.set(getOp(index).process, index);
  }
  return predecessors;
}

/** Returns the first frontier that ends at or after `start`. */
function findFrontier(start: number, ends: Float64Array): number {
  let [low, high] = [0, ends.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ends[middle] as number) >= start) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Orders completed operations by end time, then the relevant open ones by invocation and start time. */
function sortOperations(
  operations: readonly HistoryOperation[],
  keyIndices: readonly number[],
  object: SequentialObject,
  invocations: ReadonlyMap<number, string>,
): { indices: number[]; completedCount: number } {
  const getOp = (index: number) => operations[index] as HistoryOperation;
  const completedIndices = keyIndices.filter((index) => !isOpen(getOp(index)));
  completedIndices.sort(
    (x, y) => (getOp(x).end as number) - (getOp(y).end as number) || getOp(x).start - getOp(y).start || x - y,
  );
  const lastEnd =
    completedIndices.length === 0
      ? Number.NEGATIVE_INFINITY
      : (getOp(completedIndices.at(-1) as number).end as number);
  // An open operation is irrelevant if it is read-only or starts after the last response.
  const openIndices = keyIndices.filter(
    (index) => isOpen(getOp(index)) && getOp(index).start <= lastEnd && !object.isReadOnly(getOp(index)),
  );
  openIndices.sort((x, y) => {
    const [a, b] = [invocations.get(x) as string, invocations.get(y) as string];
    if (a < b) return -1;
    if (a > b) return 1;
    return getOp(x).start - getOp(y).start || x - y;
  });
  return { indices: [...completedIndices, ...openIndices], completedCount: completedIndices.length };
}

export function buildPartition(
  history: History,
  keyIndices: readonly number[],
  object: SequentialObject,
  automaton: Automaton,
): Partition {
  const { operations } = history;
  const initial = getInitialValue(history, operations[keyIndices[0] ?? 0]?.key);
  const invocations = new Map<number, string>();
  for (const index of keyIndices) {
    const { type, value } = operations[index] as HistoryOperation;
    invocations.set(index, `${type} ${canonicalJson(value ?? null)}`);
  }
  const { indices, completedCount } = sortOperations(operations, keyIndices, object, invocations);
  const ops = indices.map((index) => operations[index] as HistoryOperation);
  const predecessors = findPredecessors(ops, indices, completedCount);
  const linkedOps = new Set<number>();
  for (let index = 0; index < predecessors.length; index++) {
    if (predecessors[index] !== -1) linkedOps.add(index).add(predecessors[index] as number);
  }

  const invocationIds = new Map<string, number>();
  const symmetryIds = new Int32Array(ops.length);
  const classes = new Int32Array(ops.length);
  const starts = new Float64Array(ops.length);
  const ends = new Float64Array(completedCount);
  const observerFlags = new Uint8Array(completedCount);
  for (let index = 0; index < ops.length; index++) {
    const op = ops[index] as HistoryOperation;
    const key = invocations.get(indices[index] as number) as string;
    const invocationId = invocationIds.get(key) ?? invocationIds.size;
    invocationIds.set(key, invocationId);
    symmetryIds[index] = linkedOps.has(index) ? -1 - index : invocationId;
    classes[index] = automaton.getClassId(op, invocationId);
    starts[index] = op.start;
    if (index >= completedCount) continue;
    ends[index] = op.end as number;
    observerFlags[index] = object.isReadOnly(op) ? 1 : 0;
  }
  const groups: number[] = [];
  for (let bit = 0; completedCount + bit < ops.length; bit++) {
    if (bit === 0 || symmetryIds[completedCount + bit] !== symmetryIds[completedCount + bit - 1])
      groups.push(bit);
  }
  groups.push(ops.length - completedCount);

  const byStart = Int32Array.from(ends.keys());
  byStart.sort((x, y) => (starts[x] as number) - (starts[y] as number) || x - y);
  const lookahead = buildLookaheadIndex(ops, completedCount, object);
  automaton.prepareLookahead(ops, initial);
  const isDeferrable = object.createDeferrableTest?.(ops) ?? (() => false);
  const slots = new Int32Array(completedCount);
  const frontiers = Int32Array.from(starts, (start) => findFrontier(start, ends));
  return {
    indices,
    completedCount,
    initialState: automaton.getInitialStateId(initial),
    classes,
    slots,
    mutators: buildPendingIndex(byStart, { starts, ends }, 0, observerFlags, slots),
    observers: buildPendingIndex(byStart, { starts, ends }, 1, observerFlags, slots),
    observerFlags,
    groups: Int32Array.from(groups),
    openStartFrontiers: frontiers.subarray(completedCount),
    startFrontiers: frontiers.subarray(0, completedCount),
    // An operation with a predecessor or successor is never deferred, since its successor may be waiting for
    // it.
    deferrableFlags: Uint8Array.from(ops.slice(0, completedCount), (op, index) =>
      !linkedOps.has(index) && isDeferrable(op) ? 1 : 0,
    ),
    isOverwriteOnly: object.isOverwriteOnly?.(ops) ?? false,
    lookahead,
    predecessors,
    symmetryIds,
  };
}
