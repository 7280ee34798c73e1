/**
 * Reference checkers for tests, which follow each model's definition literally. They enumerate the subsets of
 * open writes, reads-from relations, orders and visibility sets, without memoization or pruning.
 */

import type { ModelName, ObjectName } from '../names';
import { getSequentialObject, jsonEquals, type State } from '../object-specs';
import { getInitialValue, type History, type HistoryOperation, isOpen } from '../operation-history';

interface IndexedOp {
  readonly op: HistoryOperation;
  readonly index: number;
}

const isRead = ({ op }: IndexedOp): boolean => op.type === 'read' || op.type === 'get';
const isWrite = (entry: IndexedOp): boolean => !isRead(entry);

/** Session order. An open operation precedes nothing. */
function precedesInSession(a: IndexedOp, b: IndexedOp): boolean {
  if (a.op.process !== b.op.process || a === b || isOpen(a.op)) return false;
  return a.op.start < b.op.start || (a.op.start === b.op.start && a.index < b.index);
}

/** Yields the completed operations together with each subset of the open writes. */
function* enumerateEffectiveSets(history: History): Generator<IndexedOp[]> {
  const allOps = history.operations.map((op, index) => ({ op, index }));
  const completed = allOps.filter(({ op }) => op.outcome !== 'failed' && !isOpen(op));
  const open = allOps.filter((entry) => entry.op.outcome !== 'failed' && isOpen(entry.op) && isWrite(entry));
  for (let bits = 0; bits < 1 << open.length; bits++) {
    yield [...completed, ...open.filter((_, bit) => (bits & (1 << bit)) !== 0)];
  }
}

/** Yields all linear extensions of `before`. */
function* enumerateOrders(
  ops: readonly IndexedOp[],
  before: (entry: IndexedOp, other: IndexedOp) => boolean,
): Generator<IndexedOp[]> {
  if (ops.length === 0) return yield [];
  for (const first of ops) {
    if (ops.some((other) => other !== first && before(other, first))) continue;
    for (const rest of enumerateOrders(
      ops.filter((other) => other !== first),
      before,
    ))
      yield [first, ...rest];
  }
}

type ReadsFrom = ReadonlyMap<IndexedOp, IndexedOp | null>;

/** Yields every reads-from relation. A null source stands for the initial value. */
function* enumerateReadsFrom(
  history: History,
  ops: readonly IndexedOp[],
  reads = ops.filter(isRead),
): Generator<ReadsFrom> {
  const [read, ...rest] = reads;
  if (read === undefined) return yield new Map();
  const candidateWrites: (IndexedOp | null)[] = ops.filter(
    (entry) => isWrite(entry) && entry.op.key === read.op.key && jsonEquals(entry.op.value, read.op.value),
  );
  if (jsonEquals(getInitialValue(history, read.op.key), read.op.value)) candidateWrites.push(null);
  for (const source of candidateWrites) {
    for (const others of enumerateReadsFrom(history, ops, rest)) yield new Map(others).set(read, source);
  }
}

type Relation = (entry: IndexedOp, other: IndexedOp) => boolean;

/** Returns the transitive closure of session order and reads-from, or null if it has a cycle. */
function getCausalOrder(ops: readonly IndexedOp[], readsFrom: ReadsFrom): Relation | null {
  const successors = new Map(
    ops.map((op) => [
      op,
      new Set(ops.filter((candidate) => precedesInSession(op, candidate) || readsFrom.get(candidate) === op)),
    ]),
  );
  for (let hasGrown = true; hasGrown; ) {
    hasGrown = false;
    for (const reachable of successors.values()) {
      const size = reachable.size;
      for (const intermediate of [...reachable])
        for (const end of successors.get(intermediate) ?? []) reachable.add(end);
      hasGrown ||= reachable.size > size;
    }
  }
  return ops.some((op) => successors.get(op)?.has(op))
    ? null
    : (entry, other) => successors.get(entry)?.has(other) === true;
}

const findLastWrite = (order: readonly IndexedOp[], key: string | undefined): IndexedOp | null =>
  order.findLast((entry) => isWrite(entry) && entry.op.key === key) ?? null;

/** Returns true if every read returns the latest write in the order. */
const isLegal = (history: History, order: readonly IndexedOp[]): boolean =>
  order.every(
    (entry, index) =>
      isWrite(entry) ||
      jsonEquals(
        entry.op.value,
        (
          findLastWrite(order.slice(0, index), entry.op.key)?.op ?? {
            value: getInitialValue(history, entry.op.key),
          }
        ).value,
      ),
  );

const getProcesses = (ops: readonly IndexedOp[]): string[] => [...new Set(ops.map(({ op }) => op.process))];
const some = <T>(items: Iterable<T>, predicate: (entry: T) => boolean): boolean => {
  for (const entry of items) if (predicate(entry)) return true;
  return false;
};

/** Looks for one legal order of all operations, across all keys. */
export function bruteForceSequential(history: History, name: ObjectName): boolean {
  const object = getSequentialObject(name);
  const allOps = history.operations.map((op, index) => ({ op, index }));
  const hasLegalOrder = (remaining: readonly IndexedOp[], states: ReadonlyMap<unknown, State>): boolean =>
    remaining.length === 0 ||
    remaining.some((next) => {
      if (remaining.some((other) => precedesInSession(other, next))) return false;
      const key = object.isKeyed ? next.op.key : undefined;
      const nextState = object.apply(
        states.get(key) ?? object.createState(getInitialValue(history, key)),
        next.op,
      );
      return (
        nextState !== undefined &&
        hasLegalOrder(
          remaining.filter((other) => other !== next),
          new Map(states).set(key, nextState),
        )
      );
    });
  const open = allOps.filter(({ op }) => op.outcome !== 'failed' && isOpen(op));
  const completed = allOps.filter(({ op }) => op.outcome !== 'failed' && !isOpen(op));
  return some(Array(1 << open.length).keys(), (bits) =>
    hasLegalOrder([...completed, ...open.filter((_, bit) => (bits & (1 << bit)) !== 0)], new Map()),
  );
}

/**
 * Each process needs a legal order of its operations and all writes that respects causality. Each read has
 * one source.
 */
const isCausal = (history: History): boolean =>
  some(enumerateEffectiveSets(history), (ops) =>
    some(enumerateReadsFrom(history, ops), (readsFrom) => {
      const causalOrder = getCausalOrder(ops, readsFrom);
      if (causalOrder === null) return false;
      return getProcesses(ops).every((process) =>
        some(
          enumerateOrders(
            ops.filter((entry) => isWrite(entry) || entry.op.process === process),
            causalOrder,
          ),
          (order) =>
            order.every(
              (entry, index) =>
                isWrite(entry) || findLastWrite(order.slice(0, index), entry.op.key) === readsFrom.get(entry),
            ),
        ),
      );
    }),
  );

/** There is one order of all writes, and each read returns the last write in its causal past. */
const isCausallyConvergent = (history: History): boolean =>
  some(enumerateEffectiveSets(history), (ops) =>
    some(enumerateReadsFrom(history, ops), (readsFrom) => {
      const causalOrder = getCausalOrder(ops, readsFrom);
      if (causalOrder === null) return false;
      return some(enumerateOrders(ops.filter(isWrite), causalOrder), (order) =>
        ops
          .filter(isRead)
          .every((read) => isLegal(history, [...order.filter((write) => causalOrder(write, read)), read])),
      );
    }),
  );

/** Each read separately needs a legal order of its causal past. */
const isWeaklyCausal = (history: History): boolean =>
  some(enumerateEffectiveSets(history), (ops) =>
    some(enumerateReadsFrom(history, ops), (readsFrom) => {
      const causalOrder = getCausalOrder(ops, readsFrom);
      if (causalOrder === null) return false;
      return ops.filter(isRead).every((read) =>
        some(
          enumerateOrders(
            ops.filter((write) => isWrite(write) && causalOrder(write, read)),
            causalOrder,
          ),
          (order) => isLegal(history, [...order, read]),
        ),
      );
    }),
  );

const isPram = (history: History): boolean =>
  getProcesses(history.operations.map((op, index) => ({ op, index }))).every((process) =>
    some(enumerateEffectiveSets(history), (ops) =>
      some(
        enumerateOrders(
          ops.filter((entry) => isWrite(entry) || entry.op.process === process),
          precedesInSession,
        ),
        (order) => isLegal(history, order),
      ),
    ),
  );

function* enumerateSubsets(ops: readonly IndexedOp[]): Generator<IndexedOp[]> {
  for (let bits = 0; bits < 1 << ops.length; bits++) yield ops.filter((_, bit) => (bits & (1 << bit)) !== 0);
}

/**
 * Viotti and Vukolić's framework: an arbitration order of all writes, and a visible set for each read, of
 * which it returns the last.
 * @param isAllowed Decides whether a read may have this visible set, given those of the earlier reads.
 */
function hasVisibility(
  history: History,
  mustPrecede: Relation,
  isAllowed: (
    read: IndexedOp,
    visible: readonly IndexedOp[],
    earlier: ReadonlyMap<IndexedOp, readonly IndexedOp[]>,
    order: readonly IndexedOp[],
    ops: readonly IndexedOp[],
  ) => boolean,
): boolean {
  return some(enumerateEffectiveSets(history), (ops) =>
    some(enumerateOrders(ops.filter(isWrite), mustPrecede), (order) => {
      const sortedReads = ops.filter(isRead).sort((x, y) => x.op.start - y.op.start || x.index - y.index);
      const assignFrom = (
        position: number,
        visibleByRead: ReadonlyMap<IndexedOp, readonly IndexedOp[]>,
      ): boolean => {
        const read = sortedReads[position];
        if (read === undefined) return true;
        const keyWrites = order.filter((write) => write.op.key === read.op.key);
        return some(
          enumerateSubsets(keyWrites),
          (visible) =>
            isLegal(history, [...visible, read]) &&
            isAllowed(read, visible, visibleByRead, order, ops) &&
            assignFrom(position + 1, new Map(visibleByRead).set(read, visible)),
        );
      };
      return assignFrom(0, new Map());
    }),
  );
}

/** Session order, restricted to one key. */
const precedesInSessionOnKey: Relation = (a, b) => precedesInSession(a, b) && a.op.key === b.op.key;

/** Each key has an order of its writes that respects causality, in which no read's source precedes an own earlier write. */
const hasReadYourWrites = (history: History): boolean =>
  some(enumerateEffectiveSets(history), (allOps) =>
    [...new Set(allOps.map(({ op }) => op.key))].every((key) => {
      const ops = allOps.filter(({ op }) => op.key === key);
      return some(enumerateReadsFrom(history, ops), (readsFrom) => {
        const causalOrder = getCausalOrder(ops, readsFrom);
        if (causalOrder === null) return false;
        return some(enumerateOrders(ops.filter(isWrite), causalOrder), (order) =>
          [...readsFrom].every(([read, source]) => {
            const newerWrites = source === null ? order : order.slice(order.indexOf(source) + 1);
            return !newerWrites.some((write) => precedesInSession(write, read));
          }),
        );
      });
    }),
  );

const hasMonotonicReads = (history: History): boolean =>
  hasVisibility(history, precedesInSessionOnKey, (read, visible, earlier) =>
    [...earlier].every(
      ([other, before]) =>
        !precedesInSession(other, read) ||
        before.every((write) => write.op.key !== read.op.key || visible.includes(write)),
    ),
  );

const hasWritesFollowReads = (history: History): boolean =>
  hasVisibility(
    history,
    () => false,
    (read, visible, _, order) =>
      visible.every((write) =>
        order.every(
          (later) =>
            !precedesInSession(read, later) ||
            (write !== later && order.indexOf(write) < order.indexOf(later)),
        ),
      ),
  );

/**
 * Terry's definition, applied to all reads of a process: an observed write and its writer's earlier writes
 * stay visible.
 */
const hasMonotonicWrites = (history: History): boolean =>
  getProcesses(history.operations.map((op, index) => ({ op, index }))).every((process) =>
    some(enumerateEffectiveSets(history), (ops) =>
      some(
        enumerateReadsFrom(
          history,
          ops,
          ops.filter((entry) => isRead(entry) && entry.op.process === process),
        ),
        (readsFrom) =>
          [...readsFrom].every(([read, source]) =>
            [...readsFrom].every(([earlier, observed]) => {
              if (observed === null || !precedesInSession(earlier, read)) return true;
              const visibleWrites = ops.filter(
                (write) =>
                  isWrite(write) &&
                  write.op.key === read.op.key &&
                  (precedesInSession(write, observed) || write === observed),
              );
              return source === null
                ? !visibleWrites.some((write) => write !== observed)
                : !visibleWrites.some((write) => precedesInSession(source, write));
            }),
          ),
      ),
    ),
  );

/** Applies a checker to each process alone: to its reads, and the writes of all processes. */
const forEachReader =
  (check: (history: History) => boolean) =>
  (history: History): boolean => {
    const ops = history.operations.map((op, index) => ({ op, index }));
    return getProcesses(ops).every((process) =>
      check({
        ...history,
        operations: ops.filter((entry) => isWrite(entry) || entry.op.process === process).map(({ op }) => op),
      }),
    );
  };

export const bruteForceCheckers: Readonly<
  Record<Exclude<ModelName, 'linearizable' | 'sequential' | 'convergent'>, (history: History) => boolean>
> = {
  causal: isCausal,
  'causal-convergence': isCausallyConvergent,
  'weak-causal': isWeaklyCausal,
  pram: isPram,
  'read-your-writes': forEachReader(hasReadYourWrites),
  'monotonic-reads': forEachReader(hasMonotonicReads),
  'monotonic-writes': hasMonotonicWrites,
  'writes-follow-reads': hasWritesFollowReads,
};
