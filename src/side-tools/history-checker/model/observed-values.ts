/** Extracts the values that operations read and write, and finds reads that no write can explain. */

import {
  getInitialValue,
  type History,
  type HistoryOperation,
  isOk,
  type ObjectName,
} from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import { toArray } from './json-values';

interface KeyedValue {
  readonly key: string | undefined;
  readonly value: Json;
}

interface TransactionStep {
  readonly isWrite: boolean;
  readonly key: string;
  /** Undefined for a read without a result. */
  readonly value: Json | undefined;
  /** True for a read of a key that the transaction had not yet written. */
  readonly isExternalRead: boolean;
}

export function getTransactionSteps(op: HistoryOperation): readonly TransactionStep[] {
  const writtenKeys = new Set<string>();
  return toArray(op.value).map((step) => {
    const [verb, name, value] = toArray(step);
    const [key, isWrite] = [String(name), verb === 'write'];
    if (isWrite) writtenKeys.add(key);
    return { isWrite, key, value, isExternalRead: !writtenKeys.has(key) };
  });
}

const getStepValues = (op: HistoryOperation, isWrite: boolean): readonly KeyedValue[] =>
  getTransactionSteps(op).flatMap((step) =>
    step.isWrite === isWrite ? { key: step.key, value: step.value ?? null } : [],
  );

/** Returns the values that an operation observed. For a set, each element counts separately. */
export function getReadValues(op: HistoryOperation, object: ObjectName): readonly KeyedValue[] {
  const { type, key, value, result } = op;
  if (!isOk(op) || value === undefined || value === null || object === 'counter') return [];
  if (type === 'txn') return getStepValues(op, false);
  if (type === 'cas') return result === false ? [] : [{ key, value: toArray(value)[0] ?? null }];
  if (object === 'set' && type === 'read') return toArray(value).map((element) => ({ key, value: element }));
  return ['read', 'get', 'dequeue', 'pop'].includes(type) ? [{ key, value }] : [];
}

/** Returns the values that an operation writes if it takes effect. */
export function getWrittenValues(op: HistoryOperation): readonly KeyedValue[] {
  const { type, key, value = null } = op;
  if (type === 'txn') return getStepValues(op, true);
  if (type === 'cas') return [{ key, value: toArray(value)[1] ?? null }];
  return ['write', 'put', 'enqueue', 'push', 'add'].includes(type) ? [{ key, value }] : [];
}

/** Above this many distinct sums, only their range is tracked. */
const MAX_SUMS = 2_000;

/** Returns a predicate that is false for values that no subset of the adds produces. */
function createCounterPredicate(initial: Json, adds: readonly Json[]): (value: Json) => boolean {
  const sums = new Set([Number(initial)]);
  let [min, max] = [Number(initial), Number(initial)];
  for (const amount of adds.map(Number).filter((amount) => amount !== 0)) {
    if (amount < 0) min += amount;
    else max += amount;
    if (sums.size <= MAX_SUMS) for (const sum of [...sums]) sums.add(sum + amount);
  }
  return (value) =>
    sums.size <= MAX_SUMS ? sums.has(Number(value)) : Number(value) >= min && Number(value) <= max;
}

function createSetPredicate(initial: Json, adds: readonly Json[]): (value: Json) => boolean {
  const elements = new Set([...toArray(initial), ...adds].map(canonicalJson));
  return (value) => toArray(value).every((element) => elements.has(canonicalJson(element)));
}

/**
 * Finds a read of a counter or set that no subset of the non-failed adds can produce. Even eventual
 * consistency forbids such a read.
 * @returns Its index, or -1.
 */
export function findImpossibleRead(history: History, object: ObjectName): number {
  if (object !== 'counter' && object !== 'set') return -1;
  const addsByKey = new Map<string | undefined, Json[]>();
  for (const { type, key, value = null, outcome } of history.operations) {
    if (!addsByKey.has(key)) addsByKey.set(key, []);
    if (type === 'add' && outcome !== 'failed') addsByKey.get(key)?.push(value);
  }
  const createPredicate = object === 'counter' ? createCounterPredicate : createSetPredicate;
  const isPossibleByKey = new Map(
    [...addsByKey].map(([key, adds]) => [key, createPredicate(getInitialValue(history, key), adds)]),
  );
  return history.operations.findIndex(
    (op) =>
      op.type === 'read' && isOk(op) && op.value !== undefined && !isPossibleByKey.get(op.key)?.(op.value),
  );
}
