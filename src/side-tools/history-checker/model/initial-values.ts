/**
 * Interprets the initial value that a user gave. Files, drafts and `--initial` have a single field for it, and
 * an object such as `{"x": 9, "y": 4}` in that field gives each key its own value.
 */

import { getSequentialObject, type History, jsonEquals, type ObjectName } from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { isJsonObject } from './json-values';
import { getTransactionSteps } from './observed-values';

/** Returns the entries of `values` for the given keys. An entry named `x` also matches the EDN keyword `:x`. */
function selectValues(values: { readonly [key: string]: Json }, keys: readonly string[]): Map<string, Json> {
  const members = new Map(Object.entries(values));
  return new Map(
    keys.flatMap((key) => {
      const value = members.get(members.has(key) ? key : key.replace(/^:/, ''));
      return value === undefined ? [] : [[key, value] as const];
    }),
  );
}

/**
 * Returns the history with its per-key initial values in the form that the checkers expect. Keys that aren't
 * listed start empty. Exception: if the operations read or write JSON objects themselves, the object is taken
 * as the initial value of every key.
 */
export function resolveInitialValues(history: History, object: ObjectName): History {
  const { initial, operations } = history;
  if (!isJsonObject(initial)) return history;
  if (!getSequentialObject(object).isKeyed) {
    const keys = operations.flatMap((op) => getTransactionSteps(op).map(({ key }) => key));
    return { ...history, initial: { ...initial, ...Object.fromEntries(selectValues(initial, keys)) } };
  }
  const keys = operations.flatMap(({ key }) => key ?? []);
  if (keys.length === 0) return history;
  const initialByKey = selectValues(initial, keys);
  const isSingleValue = operations
    .flatMap(({ type, value }) => (type === 'cas' && Array.isArray(value) ? value : [value]))
    .some((value) => isJsonObject(value) && (initialByKey.size === 0 || jsonEquals(value, initial)));
  return isSingleValue ? history : { ...history, initial: null, initialByKey };
}
