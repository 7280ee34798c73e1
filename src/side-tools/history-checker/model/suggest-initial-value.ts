/**
 * Suggests an initial value when a violation arises only because the register, set or other object wasn't
 * empty when the recording began.
 */

import {
  type CheckOptions,
  checkHistory,
  getInitialValue,
  type History,
  type HistoryOperation,
  isLinearizable,
  isOk,
  jsonEquals,
  type ModelName,
  type ObjectName,
} from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { isJsonObject, toArray } from './json-values';
import { getReadValues, getTransactionSteps } from './observed-values';

/** Each guess costs up to three checks. */
const MAX_GUESSES = 3;
/** Longer histories are only rechecked for linearizability, since the weaker models are slower to check. */
const MAX_RECHECKED_OPERATIONS = 500;

/** Returns the initial value that would explain the operation's result, or null. */
function guessInitialValue(history: History, object: ObjectName, op: HistoryOperation): Json {
  if (!isOk(op)) return null;
  const initial = getInitialValue(history, op.key);
  if (object === 'multi-register') {
    const values = isJsonObject(initial) ? initial : {};
    const reads = getTransactionSteps(op).flatMap(({ key, value = null, isExternalRead }) =>
      isExternalRead && value !== null && !Object.hasOwn(values, key) ? [[key, value] as const] : [],
    );
    const readsOfUnwrittenKeys = reads.filter(
      ([key]) => !history.operations.some((other) => writesBefore(other, key, op)),
    );
    return readsOfUnwrittenKeys.length === 0
      ? null
      : { ...values, ...Object.fromEntries(readsOfUnwrittenKeys) };
  }
  // Some key-value stores return "" for a missing key.
  if (initial !== null && initial !== '') return null;
  if (object === 'mutex') return op.type === 'release' ? true : null;
  if (object === 'counter' || object === 'set') {
    if (op.type !== 'read' || op.value === undefined) return null;
    const adds = history.operations.filter(
      (other) => other.type === 'add' && other.key === op.key && endsBefore(other, op),
    );
    return object === 'counter'
      ? adds.reduce((rest, { value }) => rest - Number(value), Number(op.value))
      : toArray(op.value).filter((element) => !adds.some(({ value }) => jsonEquals(value, element)));
  }
  const value = getReadValues(op, object)[0]?.value ?? null;
  // An earlier write already accounts for the value. This also skips the checks for most stale reads.
  const isWrittenEarlier = history.operations.some(
    (other) =>
      other.key === op.key &&
      endsBefore(other, op) &&
      ['write', 'put'].includes(other.type) &&
      jsonEquals(other.value, value),
  );
  if (isWrittenEarlier) return null;
  return value !== null && (object === 'queue' || object === 'stack') ? [value] : value;
}

const endsBefore = (op: HistoryOperation, other: HistoryOperation): boolean =>
  isOk(op) && op.end !== null && op.end <= other.start;

const writesBefore = (op: HistoryOperation, key: string, other: HistoryOperation): boolean =>
  endsBefore(op, other) && getTransactionSteps(op).some((step) => step.isWrite && step.key === key);

/** Returns the history of the operation's key as it stood when the operation ended. */
function getPrefix(history: History, { key, end }: HistoryOperation): History {
  const cutoff = end ?? Number.POSITIVE_INFINITY;
  const operations = history.operations
    .filter((op) => op.key === key && op.start <= cutoff)
    .map((op): HistoryOperation => (isOk(op) && (op.end ?? 0) > cutoff ? { ...op, outcome: 'unknown' } : op));
  return { ...history, operations };
}

const withInitialValue = (history: History, key: string | undefined, initial: Json): History =>
  key === undefined
    ? { ...history, initial }
    : { ...history, initialByKey: new Map(history.initialByKey).set(key, initial) };

function formatSuggestion(object: ObjectName, key: string | undefined, initial: Json): string {
  const valueText = JSON.stringify(initial);
  const condition = object === 'mutex' ? 'the lock was held' : `${valueText} was there`;
  const perKeyText =
    key === undefined ? '' : `, or give each key its own: ${JSON.stringify({ [key]: initial })}`;
  return `If ${condition} when the recording began, set the initial value to ${valueText}${perKeyText}.`;
}

/**
 * Returns a hint with an initial value that explains an operation of the counterexample, or null. Each guess
 * is verified on the history up to that operation, so that later violations don't hide the hint. For weaker
 * models, it may also be verified on the whole history.
 */
export function suggestInitialValue(
  history: History,
  object: ObjectName,
  model: ModelName,
  counterexample: readonly number[],
  options: CheckOptions,
): string | null {
  const candidates = counterexample
    .flatMap((index) => history.operations[index] ?? [])
    .filter((op) => op.type === 'release' || op.type === 'read' || getReadValues(op, object).length > 0)
    .sort((a, b) => a.start - b.start)
    .slice(0, MAX_GUESSES);
  for (const op of candidates) {
    const initial = guessInitialValue(history, object, op);
    if (initial === null) continue;
    const prefix = getPrefix(history, op);
    const isExplained =
      (isLinearizable(withInitialValue(prefix, op.key, initial), object, options) &&
        isLinearizable(prefix, object, options) === false) ||
      (model !== 'linearizable' &&
        history.operations.length <= MAX_RECHECKED_OPERATIONS &&
        checkHistory(withInitialValue(history, op.key, initial), object, model, options).verdict === 'ok');
    if (isExplained) return formatSuggestion(object, op.key, initial);
  }
  return null;
}
