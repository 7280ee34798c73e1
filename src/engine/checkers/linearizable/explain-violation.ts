/**
 * Explains a linearizability counterexample to the user. If it matches a known anomaly, the explanation
 * describes it; otherwise it lists the operations. Each `explain…` function returns null unless it has
 * verified its claim.
 */

import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import { capitalize, formatList } from '#/engine/text';
import {
  formatOperation,
  formatPastPerfect,
  formatProcess,
  formatQuotedValue,
  type Op,
  precedes,
} from '../format-operation';
import { hasResult, jsonEquals, type SequentialObject } from '../object-specs';
import { getInitialValue, type History, isOk } from '../operation-history';
import { explainKv, explainMultiRegister, explainRegister } from './explain-register';

function explainMutex(ops: readonly Op[], initial: Json): string | null {
  if (initial === true || !ops.every((op) => op.type === 'release' || isOk(op))) return null;
  const [first, second, ...otherAcquires] = ops.filter((op) => op.type === 'acquire');
  const releases = ops.filter((op) => op.type === 'release');
  if (first === undefined) {
    if (releases.length > 2) return null;
    const contradiction = releases.length === 1 ? 'nobody held it' : 'nobody acquired it in between';
    return `${formatList(releases.map(formatOperation))}, but ${contradiction}.`;
  }
  if (second === undefined || otherAcquires.length > 0) return null;
  if (first.process === second.process) {
    return releases.length === 0
      ? `${formatOperation(first)} and ${formatOperation(second)}, but nobody released it in between.`
      : null;
  }
  const bothHeldAt = Math.max(first.end as number, second.end as number);
  if (releases.some((op) => op.start <= bothHeldAt)) return null;
  const prefix = `${formatProcess(first)} and ${formatProcess(second)} both held the lock at ${bothHeldAt}`;
  const suffix =
    releases.length === 0
      ? ''
      : `; not before ${Math.min(...releases.map((op) => op.start))} was it released`;
  return `${prefix}: ${formatOperation(first)}, ${formatOperation(second)}${suffix}.`;
}

const getElements = (op: Op): readonly Json[] => (op.value ?? []) as readonly Json[];
const hasElement = (op: Op, element: Json | undefined): boolean =>
  getElements(op).some((candidate) => jsonEquals(candidate, element));

function explainSet(ops: readonly Op[], initial: Json): string | null {
  const adds = ops.filter((op) => op.type === 'add');
  const reads = ops.filter((op) => op.type === 'read' && hasResult(op));
  const initialElements = Array.isArray(initial) ? (initial as readonly Json[]) : [];
  for (const read of reads) {
    for (const element of getElements(read)) {
      const matchingAdds = adds.filter((add) => jsonEquals(add.value, element));
      if (initialElements.some((candidate) => jsonEquals(candidate, element))) continue;
      if (matchingAdds.length === 0)
        return `${formatOperation(read)}, but nobody had added ${formatQuotedValue(element)}.`;
      if (matchingAdds.every((add) => precedes(read, add))) {
        return `${formatOperation(read)}, before ${formatQuotedValue(element)} was there: ${formatOperation(matchingAdds[0] as Op)}.`;
      }
    }
    const missingElement = initialElements.find((element) => !hasElement(read, element));
    if (missingElement !== undefined) {
      return `${formatOperation(read)}, without ${formatQuotedValue(missingElement)}, which was there to begin with.`;
    }
    const lostAdd = adds.find((add) => precedes(add, read) && !hasElement(read, add.value));
    if (lostAdd) return `${formatOperation(read)}, although ${formatPastPerfect(lostAdd, read)}.`;
    for (const earlier of reads) {
      const missingElement = precedes(earlier, read)
        ? getElements(earlier).find((candidate) => !hasElement(read, candidate))
        : undefined;
      if (missingElement === undefined) continue;
      const earlierRead = formatPastPerfect(earlier, read, ' already');
      return `${formatOperation(read)}, without ${formatQuotedValue(missingElement)}, although ${earlierRead}, and nothing is ever taken out.`;
    }
  }
  return null;
}

/** Above this many possible sums, only their range is shown. */
const MAX_LISTED_SUMS = 5;

/** Returns `base` plus the sum of each subset of `concurrentAmounts`, or null if there are too many subsets. */
function getPossibleSums(base: number, concurrentAmounts: readonly number[]): Set<number> | null {
  if (concurrentAmounts.length > 12) return null;
  let sums = new Set([base]);
  for (const value of concurrentAmounts) sums = new Set([...sums, ...[...sums].map((sum) => sum + value)]);
  return sums;
}

function explainCounter(ops: readonly Op[], initial: Json): string | null {
  const reads = ops.filter((op) => op.type === 'read' && hasResult(op));
  const adds = ops.filter((op) => op.type === 'add');
  for (const read of reads) {
    const completedAmounts = adds.filter((add) => precedes(add, read)).map((add) => add.value as number);
    const concurrentAmounts = adds
      .filter((add) => !precedes(add, read) && !precedes(read, add))
      .map((add) => add.value as number);
    const possibleSums = getPossibleSums(
      completedAmounts.reduce((sum, value) => sum + value, (initial ?? 0) as number),
      concurrentAmounts,
    );
    if (possibleSums === null || possibleSums.has(read.value as number)) continue;
    const sorted = [...possibleSums].sort((x, y) => x - y);
    const sumsText =
      sorted.length <= MAX_LISTED_SUMS
        ? formatList(sorted.map(String), 'or')
        : `a sum between ${sorted[0]} and ${sorted.at(-1)}, and not this one`;
    return `${formatOperation(read)}, but what can have been added by then makes ${sumsText}.`;
  }
  if (adds.some((add) => (add.value as number) < 0)) return null;
  for (const read of reads) {
    const largerRead = reads.find(
      (other) => precedes(other, read) && (other.value as number) > (read.value as number),
    );
    if (largerRead)
      return `${formatOperation(read)}, after ${formatPastPerfect(largerRead, read, ' already')}, and nothing is ever taken away.`;
  }
  return null;
}

const isInsert = (op: Op): boolean => op.type === 'enqueue' || op.type === 'push';
const isRemoval = (op: Op): boolean => (op.type === 'dequeue' || op.type === 'pop') && hasResult(op);
const hasValue = (value: Json | undefined, op: Op): boolean =>
  canonicalJson(op.value ?? null) === canonicalJson(value ?? null);

/** The insertion and removal of a value that was inserted once and removed at most once. */
interface ValueLifetime {
  readonly value: Json;
  readonly insert: Op;
  readonly removal: Op | null;
}

function getLifetimes(ops: readonly Op[]): ValueLifetime[] {
  return ops.filter(isInsert).flatMap((insert) => {
    const others = ops.filter((op) => hasValue(insert.value, op));
    const removals = others.filter(isRemoval);
    if (others.filter(isInsert).length > 1 || removals.length > 1 || !isOk(insert)) return [];
    return [{ value: insert.value as Json, insert, removal: removals[0] ?? null }];
  });
}

function explainCountMismatch(ops: readonly Op[], initialValues: readonly Json[]): string | null {
  for (const removal of ops) {
    if (!isRemoval(removal) || removal.value === null) continue;
    const inserts = ops.filter((op) => isInsert(op) && hasValue(removal.value, op));
    const insertCount = inserts.length + initialValues.filter((value) => hasValue(value, removal)).length;
    const removals = ops.filter((op) => isRemoval(op) && hasValue(removal.value, op));
    if (insertCount === 0)
      return `${formatOperation(removal)}, but nobody had put ${formatQuotedValue(removal.value)} in.`;
    if (removals.length > insertCount) {
      const frequency = insertCount === 1 ? 'only once' : `only ${insertCount} times`;
      return `${formatList(removals.map(formatOperation))}, but ${formatQuotedValue(removal.value)} was put in ${frequency}.`;
    }
    if (insertCount === inserts.length && inserts.every((insert) => precedes(removal, insert))) {
      return `${formatOperation(removal)}, before it was in: ${formatOperation(inserts[0] as Op)}.`;
    }
  }
  return null;
}

function explainFalseEmpty(ops: readonly Op[]): string | null {
  const emptyRemovals = ops.filter((op) => isRemoval(op) && op.value === null);
  for (const op of emptyRemovals) {
    for (const { value, insert, removal } of getLifetimes(ops)) {
      if (!precedes(insert, op) || (removal !== null && !precedes(op, removal))) continue;
      const suffix =
        removal === null
          ? 'nobody ever took it out'
          : `it was taken out only later: ${formatOperation(removal)}`;
      return `${formatOperation(op)}, although ${formatQuotedValue(value)} was in (${formatOperation(insert)}) and ${suffix}.`;
    }
  }
  return null;
}

function explainWrongOrder(ops: readonly Op[], isFifo: boolean): string | null {
  const lifetimes = getLifetimes(ops);
  for (const { value: actual, insert: actualInsert, removal } of lifetimes) {
    for (const { value: expected, insert, removal: expectedRemoval } of lifetimes) {
      if (
        removal === null ||
        actual === expected ||
        (expectedRemoval !== null && !precedes(removal, expectedRemoval))
      )
        continue;
      const isAhead = isFifo
        ? precedes(insert, actualInsert)
        : precedes(actualInsert, insert) && precedes(insert, removal);
      if (!isAhead) continue;
      const [relation, order] = isFifo
        ? ['had gone in before it', 'first in, first out']
        : ['lay on top of it', 'last in, first out'];
      return `${formatOperation(removal)}, although ${formatQuotedValue(expected)} ${relation} (${formatOperation(insert)}) and was still in: ${order}.`;
    }
  }
  return null;
}

function explainQueueOrStack(ops: readonly Op[], initial: Json, isFifo: boolean): string | null {
  const initialValues = Array.isArray(initial) ? (initial as readonly Json[]) : [];
  const explanation = explainCountMismatch(ops, initialValues);
  if (explanation !== null) return explanation;
  // A removal with an unknown result may have taken any value.
  if (
    ops.some((op) => op.type === 'length' || ((op.type === 'dequeue' || op.type === 'pop') && !hasResult(op)))
  ) {
    return null;
  }
  return explainFalseEmpty(ops) ?? explainWrongOrder(ops, isFifo);
}

/** Larger counterexamples are summarized instead of listed. */
const MAX_LISTED_OPERATIONS = 5;

const explainers: Readonly<Record<string, (ops: readonly Op[], initial: Json) => string | null>> = {
  register: explainRegister,
  'cas-register': explainRegister,
  kv: explainKv,
  'multi-register': explainMultiRegister,
  queue: (ops, initial) => explainQueueOrStack(ops, initial, true),
  stack: (ops, initial) => explainQueueOrStack(ops, initial, false),
  mutex: explainMutex,
  set: explainSet,
  counter: explainCounter,
};

function explainGeneric(ops: readonly Op[]): string {
  if (ops.length <= MAX_LISTED_OPERATIONS) {
    return `${formatList(ops.map(formatOperation))}: no order in which each happens within its own time makes all the answers right.`;
  }
  const completed = ops.filter(isOk).sort((x, y) => (x.end as number) - (y.end as number));
  const last = completed.at(-1);
  const suffix = last ? `; the last to end is this: ${formatOperation(last)}` : '';
  return `No order of these ${ops.length} operations, each within its own time, makes all their answers right${suffix}.`;
}

export function explainViolation(
  history: History,
  object: SequentialObject,
  operations: readonly number[],
): string {
  const ops = operations.map((index) => history.operations[index] as Op);
  const key = ops[0]?.key;
  const sentence = explainers[object.name]?.(ops, getInitialValue(history, key)) ?? explainGeneric(ops);
  const keys = new Set(object.isKeyed ? history.operations.map((op) => op.key) : []);
  const text = keys.size > 1 && key !== undefined ? `On ${key}: ${sentence}` : sentence;
  return capitalize(text);
}
