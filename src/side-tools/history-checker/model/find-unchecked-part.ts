/**
 * Finds what the checkers would pass over in a history. They let a missing answer match anything, and take a
 * missing key for another object, so their "ok" would claim too much.
 */

import { type History, type HistoryOperation, isOk, type ObjectName } from '#/engine/checkers';
import { canonicalJson } from '#/engine/sim';
import { isJsonObject, toArray } from './json-values';
import { getTransactionSteps } from './observed-values';
import { QUERY_TYPES } from './operation-types';
import { quote } from './record-fields';

interface UncheckedPart {
  /** The index of the operation. */
  readonly index: number;
  /** Names the operation and the field, and says what to do. */
  readonly reason: string;
}

function describeGap(op: HistoryOperation, object: ObjectName, hasKeys: boolean): string | null {
  const { type, key, value, result } = op;
  if (op.outcome === 'failed') return null;
  if (type === 'txn' && key !== undefined)
    return 'A transaction names its keys in its steps. Remove its key.';
  if (hasKeys && key === undefined && (isOk(op) || !QUERY_TYPES.has(type)))
    return 'Other operations name a key, and this one names none. Give it a key.';
  if (!isOk(op)) return null;
  if (QUERY_TYPES.has(type) && value === undefined)
    return 'It has no value. Give it the value that came back, or null for nothing, or record its outcome as unknown.';
  if (type !== 'cas' && result !== undefined)
    return `Its result, ${quote(result)}, is not checked. Give it as the value.`;
  const step = type === 'txn' && getTransactionSteps(op).find((each) => each.value === undefined);
  if (step)
    return `Its read of ${quote(step.key)} has no value. Add the value that came back, or null for nothing.`;
  const elements = object === 'set' && type === 'read' ? toArray(value) : [];
  if (elements.length > 1 && new Set(elements.map(canonicalJson)).size < elements.length)
    return 'Its value lists an element twice, which a set can’t do. If that is only the recording, remove the copy.';
  return null;
}

/** Returns the first operation that can't be checked in full, or null. */
export function findUncheckedPart({ operations }: History, object: ObjectName): UncheckedPart | null {
  const hasKeys = object !== 'multi-register' && operations.some(({ key }) => key !== undefined);
  for (const [index, op] of operations.entries()) {
    const gap = describeGap(op, object, hasKeys);
    if (gap !== null)
      return { index, reason: `Operation ${index + 1} (${op.type} by ${op.process}): ${gap}` };
  }
  return null;
}

/** Finds an initial value for a key that no operation uses, while another key has none. It may be misspelt. */
export function findUnusedInitialKey({ initial, operations }: History): string | undefined {
  if (!isJsonObject(initial) || operations.some(({ value }) => isJsonObject(value))) return undefined;
  const keys = new Set(
    operations
      .flatMap((op) => (op.type === 'txn' ? getTransactionSteps(op).map(({ key }) => key) : (op.key ?? [])))
      .map((key) => key.replace(/^:/, '')),
  );
  const names = new Set(Object.keys(initial).map((name) => name.replace(/^:/, '')));
  return [...keys].every((key) => names.has(key)) ? undefined : [...names].find((name) => !keys.has(name));
}
