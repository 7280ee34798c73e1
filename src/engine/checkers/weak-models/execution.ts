/**
 * A read/write history, indexed by session (process) and key for the weak models. Times are used only as a
 * heuristic, to choose among writes of equal values.
 */

import { canonicalJson } from '#/engine/sim';
import { getInitialValue, type History, type HistoryOperation, isOk, isOpen } from '../operation-history';

/** In a reads-from assignment, marks a read that returned the initial value. */
export const INITIAL = -1;
/** In a reads-from assignment, marks a read that has not been assigned a write yet. */
export const UNDECIDED = -2;

/** A read or write. Failed operations and reads without a result are excluded. */
interface Access {
  /** The index in the history. */
  readonly index: number;
  readonly session: number;
  readonly key: number;
  readonly isRead: boolean;
  /** The interned value. */
  readonly value: number;
  /** True for a write that may take effect at any later time, or never. It precedes nothing in its session. */
  readonly isOpen: boolean;
  readonly start: number;
}

/** Operation ids are assigned session by session, in program order. Per-operation arrays are indexed by them. */
export interface Execution {
  readonly history: History;
  readonly ops: readonly Access[];
  readonly sessions: readonly (readonly number[])[];
  /** The previous completed operation in the session, or -1. */
  readonly previous: Int32Array;
  /** Totally ordered sequences: one per session, plus one per open write. */
  readonly chains: readonly (readonly number[])[];
  /** For each operation, the index of its chain. */
  readonly chain: Int32Array;
  /** For each operation, its position within its chain. */
  readonly position: Int32Array;
  readonly reads: readonly number[];
  /** For each read, the writes it may have read from, including `INITIAL` if its value matches. */
  readonly candidates: readonly (readonly number[])[];
  /** For each key, its writes grouped by chain, in order. */
  readonly writes: readonly (readonly (readonly number[])[])[];
  /** The interned initial value of each key. */
  readonly initialValues: readonly number[];
}

/** Returns the element at an index that is known to be in range. */
export function at(list: Int32Array, index: number): number;
export function at<T>(list: readonly T[], index: number): T;
export function at<T>(list: readonly T[] | Int32Array, index: number): T | number {
  return list[index] as T | number;
}

const isRead = (op: HistoryOperation): boolean => op.type === 'read' || op.type === 'get';

/** Groups the indices of non-failed operations by process, in program order. */
export function groupBySession(operations: readonly HistoryOperation[]): number[][] {
  const sessions = new Map<string, number[]>();
  operations.forEach((op, index) => {
    if (op.outcome === 'failed') return;
    const existing = sessions.get(op.process);
    if (existing) existing.push(index);
    else sessions.set(op.process, [index]);
  });
  const getStart = (index: number) => at(operations, index).start;
  const getEnd = (index: number) => at(operations, index).end ?? Number.POSITIVE_INFINITY;
  const compareEnds = (x: number, y: number) => {
    if (getEnd(x) === getEnd(y)) return 0;
    return getEnd(x) < getEnd(y) ? -1 : 1;
  };
  const compare = (x: number, y: number) => getStart(x) - getStart(y) || compareEnds(x, y) || x - y;
  return [...sessions.values()].map((session) => session.sort(compare));
}

/** Builds an execution. The history must contain only reads and writes. */
export function createExecution(history: History): Execution {
  const valueIds = new Map<string, number>();
  const intern = (valueKey: string): number => {
    const existing = valueIds.get(valueKey) ?? valueIds.size;
    valueIds.set(valueKey, existing);
    return existing;
  };
  const keys = new Map<string | undefined, number>();
  const initialValues: number[] = [];
  const accesses: Access[] = [];
  groupBySession(history.operations).forEach((indices, session) => {
    for (const index of indices) {
      const op = at(history.operations, index);
      const isReadOp = isRead(op);
      // A read without a result constrains nothing.
      if (isReadOp && (!isOk(op) || op.value === undefined)) continue;
      if (!keys.has(op.key)) {
        keys.set(op.key, keys.size);
        initialValues.push(intern(canonicalJson(getInitialValue(history, op.key))));
      }
      accesses.push({
        index,
        session,
        key: keys.get(op.key) as number,
        isRead: isReadOp,
        value: intern(canonicalJson(op.value ?? null)),
        isOpen: isOpen(op),
        start: op.start,
      });
    }
  });
  // An open write whose value is never read can be assumed to have had no effect.
  const readValues = new Set(accesses.filter((op) => op.isRead).map((op) => `${op.key} ${op.value}`));
  const relevantAccesses = accesses.filter((op) => !op.isOpen || readValues.has(`${op.key} ${op.value}`));
  return buildExecution(history, relevantAccesses, initialValues);
}

/**
 * Returns the operations selected by `keep`. A read is also dropped if any write that it may have read from
 * is dropped.
 */
export function restrict(execution: Execution, keep: (op: number) => boolean): Execution {
  const hasAllSources = (op: number) =>
    at(execution.candidates, op).every((write) => write === INITIAL || keep(write));
  return buildExecution(
    execution.history,
    execution.ops.filter((_, op) => keep(op) && hasAllSources(op)),
    execution.initialValues,
  );
}

function buildExecution(
  history: History,
  ops: readonly Access[],
  initialValues: readonly number[],
): Execution {
  const sessions: number[][] = [];
  const chains: number[][] = [];
  const previous = new Int32Array(ops.length);
  const chain = new Int32Array(ops.length);
  const position = new Int32Array(ops.length);
  const writes: number[][][] = [];
  const writesByValue = new Map<string, number[]>();
  let [session, mainChain, lastCompleted] = [-1, -1, -1];
  ops.forEach((op, id) => {
    if (op.session !== session) {
      session = op.session;
      [mainChain, lastCompleted] = [-1, -1];
      sessions.push([]);
    }
    sessions.at(-1)?.push(id);
    previous[id] = lastCompleted;
    if (op.isOpen || mainChain === -1) chains.push([]);
    const chainId = op.isOpen || mainChain === -1 ? chains.length - 1 : mainChain;
    const list = at(chains, chainId);
    chain[id] = chainId;
    position[id] = list.push(id) - 1;
    if (!op.isOpen) [mainChain, lastCompleted] = [chainId, id];
    while (writes.length <= op.key) writes.push([]);
    if (op.isRead) return;
    const keyWrites = at(writes, op.key);
    if (keyWrites.length > 0 && chain[at(at(keyWrites, keyWrites.length - 1), 0)] === chainId)
      keyWrites.at(-1)?.push(id);
    else {
      // An open write may lie between two writes of the session's main chain.
      const chainWrites = keyWrites.find((list) => chain[at(list, 0)] === chainId);
      if (chainWrites) chainWrites.push(id);
      else keyWrites.push([id]);
    }
    const valueKey = `${op.key} ${op.value}`;
    const existing = writesByValue.get(valueKey);
    if (existing) existing.push(id);
    else writesByValue.set(valueKey, [id]);
  });
  const reads = ops.flatMap((op, id) => (op.isRead ? [id] : []));
  const candidates = ops.map((op) =>
    op.isRead
      ? [
          ...(op.value === initialValues[op.key] ? [INITIAL] : []),
          ...(writesByValue.get(`${op.key} ${op.value}`) ?? []),
        ]
      : [],
  );
  return {
    history,
    ops,
    sessions,
    previous,
    chains,
    chain,
    position,
    reads,
    candidates,
    writes,
    initialValues,
  };
}
