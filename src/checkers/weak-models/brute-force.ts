/**
 * Reference checkers for tests, which follow each model's definition literally. They enumerate the subsets of
 * open writes, reads-from relations, orders and visibility sets, without memoization or pruning.
 */

import { type History, type HistoryOperation, isOpen } from '../history';
import type { ModelName, ObjectName } from '../names';
import { getSequentialObject, jsonEquals, type State } from '../object-specs';

interface Op {
  readonly op: HistoryOperation;
  readonly index: number;
}

const isRead = ({ op }: Op): boolean => op.type === 'read' || op.type === 'get';
const isWrite = (entry: Op): boolean => !isRead(entry);

/** Session order. An open operation precedes nothing. */
function sessionOrder(a: Op, b: Op): boolean {
  if (a.op.process !== b.op.process || a === b || isOpen(a.op)) return false;
  return a.op.start < b.op.start || (a.op.start === b.op.start && a.index < b.index);
}

/** Yields the completed operations together with each subset of the open writes. */
function* enumerateEffectiveSets(history: History): Generator<Op[]> {
  const all = history.operations.map((op, index) => ({ op, index }));
  const completed = all.filter(({ op }) => op.outcome !== 'failed' && !isOpen(op));
  const open = all.filter((entry) => entry.op.outcome !== 'failed' && isOpen(entry.op) && isWrite(entry));
  for (let bits = 0; bits < 1 << open.length; bits++) {
    yield [...completed, ...open.filter((_, bit) => (bits & (1 << bit)) !== 0)];
  }
}

/** Yields all linear extensions of `before`. */
function* enumerateOrders(ops: readonly Op[], before: (entry: Op, other: Op) => boolean): Generator<Op[]> {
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

type ReadsFrom = ReadonlyMap<Op, Op | null>;

/** Yields every reads-from relation. A null source stands for the initial value. */
function* enumerateReadsFrom(
  history: History,
  ops: readonly Op[],
  all = ops.filter(isRead),
): Generator<ReadsFrom> {
  const [read, ...rest] = all;
  if (read === undefined) return yield new Map();
  const sources: (Op | null)[] = ops.filter(
    (entry) => isWrite(entry) && entry.op.key === read.op.key && jsonEquals(entry.op.value, read.op.value),
  );
  if (jsonEquals(history.initial, read.op.value)) sources.push(null);
  for (const source of sources) {
    for (const others of enumerateReadsFrom(history, ops, rest)) yield new Map(others).set(read, source);
  }
}

type Relation = (entry: Op, other: Op) => boolean;

/** Returns the transitive closure of session order and reads-from, or null if it has a cycle. */
function getCausalOrder(ops: readonly Op[], readsFrom: ReadsFrom): Relation | null {
  const after = new Map(
    ops.map((op) => [
      op,
      new Set(ops.filter((candidate) => sessionOrder(op, candidate) || readsFrom.get(candidate) === op)),
    ]),
  );
  for (let hasGrown = true; hasGrown; ) {
    hasGrown = false;
    for (const later of after.values()) {
      const size = later.size;
      for (const mid of [...later]) for (const end of after.get(mid) ?? []) later.add(end);
      hasGrown ||= later.size > size;
    }
  }
  return ops.some((op) => after.get(op)?.has(op))
    ? null
    : (entry, other) => after.get(entry)?.has(other) === true;
}

const findLastWrite = (order: readonly Op[], key: string | undefined): Op | null =>
  order.findLast((entry) => isWrite(entry) && entry.op.key === key) ?? null;

/** Returns true if every read returns the latest write in the order. */
const isLegal = (history: History, order: readonly Op[]): boolean =>
  order.every(
    (entry, index) =>
      isWrite(entry) ||
      jsonEquals(
        entry.op.value,
        (findLastWrite(order.slice(0, index), entry.op.key)?.op ?? { value: history.initial }).value,
      ),
  );

const getProcesses = (ops: readonly Op[]): string[] => [...new Set(ops.map(({ op }) => op.process))];
const some = <T>(all: Iterable<T>, predicate: (entry: T) => boolean): boolean => {
  for (const entry of all) if (predicate(entry)) return true;
  return false;
};

/** Looks for one legal order of all operations, across all keys. */
export function bruteForceSequential(history: History, name: ObjectName): boolean {
  const object = getSequentialObject(name);
  const all = history.operations.map((op, index) => ({ op, index }));
  const hasLegalOrder = (remaining: readonly Op[], states: ReadonlyMap<unknown, State>): boolean =>
    remaining.length === 0 ||
    remaining.some((next) => {
      if (remaining.some((other) => sessionOrder(other, next))) return false;
      const key = object.isKeyed ? next.op.key : undefined;
      const after = object.apply(states.get(key) ?? object.createState(history.initial), next.op);
      return (
        after !== undefined &&
        hasLegalOrder(
          remaining.filter((other) => other !== next),
          new Map(states).set(key, after),
        )
      );
    });
  const open = all.filter(({ op }) => op.outcome !== 'failed' && isOpen(op));
  const completed = all.filter(({ op }) => op.outcome !== 'failed' && !isOpen(op));
  return some(Array(1 << open.length).keys(), (bits) =>
    hasLegalOrder([...completed, ...open.filter((_, bit) => (bits & (1 << bit)) !== 0)], new Map()),
  );
}

/**
 * Each process needs a legal order of its operations and all writes that respects causality. Each read has
 * one source.
 */
const causal = (history: History): boolean =>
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
const causalConvergence = (history: History): boolean =>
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
const weakCausal = (history: History): boolean =>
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

const pram = (history: History): boolean =>
  getProcesses(history.operations.map((op, index) => ({ op, index }))).every((process) =>
    some(enumerateEffectiveSets(history), (ops) =>
      some(
        enumerateOrders(
          ops.filter((entry) => isWrite(entry) || entry.op.process === process),
          sessionOrder,
        ),
        (order) => isLegal(history, order),
      ),
    ),
  );

function* enumerateSubsets(ops: readonly Op[]): Generator<Op[]> {
  for (let bits = 0; bits < 1 << ops.length; bits++) yield ops.filter((_, bit) => (bits & (1 << bit)) !== 0);
}

/**
 * Viotti and Vukolić's framework: an arbitration order of all writes, and a visible set for each read, of
 * which it returns the last.
 * @param isAllowed Decides whether a read may have this visible set, given those of the earlier reads.
 */
function hasVisibility(
  history: History,
  respects: Relation,
  isAllowed: (
    read: Op,
    visible: readonly Op[],
    earlier: ReadonlyMap<Op, readonly Op[]>,
    order: readonly Op[],
    ops: readonly Op[],
  ) => boolean,
): boolean {
  return some(enumerateEffectiveSets(history), (ops) =>
    some(enumerateOrders(ops.filter(isWrite), respects), (order) => {
      const sortedReads = ops.filter(isRead).sort((x, y) => x.op.start - y.op.start || x.index - y.index);
      const assignFrom = (position: number, visibleByRead: ReadonlyMap<Op, readonly Op[]>): boolean => {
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
const sessionOrderOnKey: Relation = (a, b) => sessionOrder(a, b) && a.op.key === b.op.key;

const readYourWrites = (history: History): boolean =>
  hasVisibility(history, sessionOrderOnKey, (read, visible, _, order) =>
    order.every(
      (write) => write.op.key !== read.op.key || !sessionOrder(write, read) || visible.includes(write),
    ),
  );

const monotonicReads = (history: History): boolean =>
  hasVisibility(history, sessionOrderOnKey, (read, visible, earlier) =>
    [...earlier].every(
      ([other, before]) =>
        !sessionOrder(other, read) ||
        before.every((write) => write.op.key !== read.op.key || visible.includes(write)),
    ),
  );

const writesFollowReads = (history: History): boolean =>
  hasVisibility(
    history,
    () => false,
    (read, visible, _, order) =>
      visible.every((write) =>
        order.every(
          (later) =>
            !sessionOrder(read, later) || (write !== later && order.indexOf(write) < order.indexOf(later)),
        ),
      ),
  );

/**
 * Terry's definition, applied to all reads of a process: an observed write and its writer's earlier writes
 * stay visible.
 */
const monotonicWrites = (history: History): boolean =>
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
              if (observed === null || !sessionOrder(earlier, read)) return true;
              const visibleWrites = ops.filter(
                (write) =>
                  isWrite(write) &&
                  write.op.key === read.op.key &&
                  (sessionOrder(write, observed) || write === observed),
              );
              return source === null
                ? !visibleWrites.some((write) => write !== observed)
                : !visibleWrites.some((write) => sessionOrder(source, write));
            }),
          ),
      ),
    ),
  );

export const bruteForceCheckers: Readonly<
  Record<Exclude<ModelName, 'linearizable' | 'sequential' | 'convergent'>, (history: History) => boolean>
> = {
  causal,
  'causal-convergence': causalConvergence,
  'weak-causal': weakCausal,
  pram,
  'read-your-writes': readYourWrites,
  'monotonic-reads': monotonicReads,
  'monotonic-writes': monotonicWrites,
  'writes-follow-reads': writesFollowReads,
};
