/** A FIFO queue and a LIFO stack. Removing from an empty one returns null. */

import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import type { ObjectName } from '../names';
import { type HistoryOperation, isOk } from '../operation-history';
import { jsonEquals } from './json-equals';
import { getPairwiseDependencies, hasResult, type SequentialObject, type State } from './sequential-object';

/** The operation types of a container, and the end that it removes from. */
interface ContainerKind {
  readonly insertType: string;
  readonly removeType: string;
  readonly end: 'first' | 'last';
}

/** A summary of the removals that returned one value. */
interface RemovalSummary {
  earliestStart: number;
  latestEnd: number;
  /** The number of inserts minus the number of these removals. */
  surplus: number;
}

function summarizeRemovals(
  operations: readonly HistoryOperation[],
  initial: readonly Json[],
  { insertType, removeType }: ContainerKind,
): ReadonlyMap<string, RemovalSummary> {
  const summaries = new Map<string, RemovalSummary>();
  for (const op of operations) {
    if (op.type !== removeType || !hasResult(op)) continue;
    const key = canonicalJson(op.value ?? null);
    const summary = summaries.get(key) ?? { earliestStart: op.start, latestEnd: op.start, surplus: 0 };
    summary.earliestStart = Math.min(summary.earliestStart, op.start);
    summary.latestEnd = Math.max(summary.latestEnd, op.end as number);
    summary.surplus--;
    summaries.set(key, summary);
  }
  const inserted = operations.flatMap(({ type, value = null }) => (type === insertType ? [value] : []));
  for (const value of [...initial, ...inserted]) {
    const summary = summaries.get(canonicalJson(value));
    if (summary) summary.surplus++;
  }
  return summaries;
}

/**
 * Returns a predicate: can the value that `reader` removed still be removed in time? It must be present, and
 * all values ahead of it must be removable first, either by their own removals or by ones with an unknown
 * result.
 */
function createRemovalTest(
  operations: readonly HistoryOperation[],
  initial: readonly Json[],
  kind: ContainerKind,
): (state: State, reader: HistoryOperation) => boolean {
  const removals = summarizeRemovals(operations, initial, kind);
  const unknownRemovalStarts = operations.flatMap((op) =>
    op.type === kind.removeType && !hasResult(op) ? [op.start] : [],
  );
  // Cache the keys, because one state is tested against many readers.
  let cachedState: State = null;
  let itemKeys: readonly string[] = [];

  return (state, { value = null }) => {
    if (state !== cachedState)
      [cachedState, itemKeys] = [state, (state as readonly Json[]).map(canonicalJson)];
    const key = canonicalJson(value);
    const position = kind.end === 'first' ? itemKeys.indexOf(key) : itemKeys.lastIndexOf(key);
    if (position === -1) return false;
    const deadline = removals.get(key)?.latestEnd ?? Number.POSITIVE_INFINITY;
    const [from, to] = kind.end === 'first' ? [0, position] : [position + 1, itemKeys.length];
    let blockerCount = 0;
    for (let index = from; index < to; index++) {
      const other = removals.get(itemKeys[index] as string);
      if (other && other.earliestStart <= deadline) continue;
      // All removals of this value start too late. A removal with an unknown result could take it, but only
      // if it was inserted more often than those removals need.
      if (other && other.surplus <= 0) return false;
      blockerCount++;
    }
    return (
      blockerCount === 0 || blockerCount <= unknownRemovalStarts.filter((start) => start <= deadline).length
    );
  };
}

const toList = (state: Json): readonly Json[] => (state === null ? [] : (state as readonly Json[]));

function createContainer(
  name: ObjectName,
  insertType: string,
  removeType: string,
  end: 'first' | 'last',
): SequentialObject {
  const isRemoval = (op: HistoryOperation): boolean => op.type === removeType;
  const isEmptyRemoval = (op: HistoryOperation): boolean =>
    isRemoval(op) && hasResult(op) && op.value === null;
  /**
   * Matches inserts of values that are never removed. Matches nothing if a completed operation is a `length`,
   * or a removal without a recorded value.
   */
  const createNeverRemovedTest = (
    operations: readonly HistoryOperation[],
  ): ((op: HistoryOperation) => boolean) => {
    const completed = operations.filter(isOk);
    if (completed.some((op) => op.type === 'length' || (isRemoval(op) && !hasResult(op)))) return () => false;
    const removedKeys = new Set(completed.filter(isRemoval).map((op) => canonicalJson(op.value ?? null)));
    return (op) => op.type === insertType && !removedKeys.has(canonicalJson(op.value ?? null));
  };
  return {
    name,
    types: [insertType, removeType, 'length'],
    isKeyed: true,
    validateInitial(initial) {
      if (initial !== null && !Array.isArray(initial))
        return 'begins with a list, or with null for an empty one';
      return toList(initial).includes(null)
        ? 'begins with a list without null, which is what an empty one gives out'
        : null;
    },
    validateOperation(op) {
      if (op.type === insertType)
        return (op.value ?? null) === null ? `to ${insertType} needs a value, not null` : null;
      return op.type === 'length' && hasResult(op) && !Number.isSafeInteger(op.value)
        ? 'a length is a whole number'
        : null;
    },
    createState: (initial) => initial ?? [],
    apply(state, op) {
      const items = toList(state);
      if (op.type === insertType) return [...items, op.value as Json];
      if (op.type === 'length') return hasResult(op) && op.value !== items.length ? undefined : state;
      const removed = (end === 'first' ? items[0] : items.at(-1)) ?? null;
      if (hasResult(op) && !jsonEquals(op.value, removed)) return undefined;
      return end === 'first' ? items.slice(1) : items.slice(0, -1);
    },
    getStateKey: canonicalJson,
    isReadOnly: (op) => op.type === 'length' || isEmptyRemoval(op),
    /** An open insert whose value is never removed or counted is not needed. */
    createDroppableTest: createNeverRemovedTest,
    /**
     * In a queue, a value that is never removed blocks all later ones, so it is best inserted as late as
     * possible. In a stack it blocks the earlier ones instead, so its insert cannot be deferred.
     */
    createDeferrableTest: end === 'first' ? createNeverRemovedTest : () => () => false,
    lookahead: {
      hasObservedValue: (op) => isRemoval(op) && hasResult(op) && op.value !== null,
      indexCandidateWrites(operations) {
        const insertsByValue = new Map<string, number[]>();
        operations.forEach((op, index) => {
          if (op.type !== insertType) return;
          const key = canonicalJson(op.value ?? null);
          const existing = insertsByValue.get(key);
          if (existing) existing.push(index);
          else insertsByValue.set(key, [index]);
        });
        return (reader) => insertsByValue.get(canonicalJson(reader.value ?? null)) ?? [];
      },
      createReachabilityTest: (operations, initial) =>
        createRemovalTest(operations, toList(initial), { insertType, removeType, end }),
    },
    /**
     * The insert and removal of a value depend on each other: without its removal, it would block other
     * values.
     */
    getDependencies(operations, initial) {
      const initialKeys = new Set(toList(initial).map(canonicalJson));
      const valueKeys = new Map(
        operations.map((op) => [op, op.value === undefined ? null : canonicalJson(op.value)]),
      );
      const isUnknownRemoval = (op: HistoryOperation): boolean => isRemoval(op) && !hasResult(op);
      return getPairwiseDependencies(operations, (op, other) => {
        if (op.type === 'length') return other.type !== 'length' && !isEmptyRemoval(other);
        if (other.type === 'length' || isEmptyRemoval(other)) return false;
        // A removal with an unknown result may have unblocked any value.
        if (
          isRemoval(op) &&
          (isUnknownRemoval(other) || (isRemoval(other) && initialKeys.has(valueKeys.get(other) as string)))
        )
          return true;
        if (isUnknownRemoval(op)) return op.end !== null && op.outcome === 'ok';
        return !isUnknownRemoval(other) && !isEmptyRemoval(op) && valueKeys.get(op) === valueKeys.get(other);
      });
    },
  };
}

export const queue = createContainer('queue', 'enqueue', 'dequeue', 'first');
export const stack = createContainer('stack', 'push', 'pop', 'last');
