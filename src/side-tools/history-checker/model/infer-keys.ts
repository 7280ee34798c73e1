/**
 * Detects values that are [key, value] pairs, as in Jepsen's tests of independent registers. A single
 * register may also hold pairs, and a wrong guess gives a wrong verdict. So the decision rests on how reads
 * are invoked: with `[x nil]` if there are keys, and with `nil` if not.
 */

import type { HistoryOperation, ObjectName } from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { isJsonObject } from './json-values';
import { LOCK_TYPES, QUERY_TYPES } from './operation-types';
import { hasOnlyCompletions, type OperationEvent } from './pair-events';
import { ParseError } from './parse-error';
import type { ParseChoice, ParseOptions, ParseRemark } from './parse-options';
import type { Assumption } from './settle-assumptions';

interface KeyValuePair {
  readonly key: string;
  readonly value: Json;
}

const isKey = (value: Json | undefined): value is string | number | boolean =>
  value !== null && value !== undefined && typeof value !== 'object';

/** Parses `[x 1]` or `{:key x, :value 1}`. Returns null for anything else. */
function parsePair(value: Json | undefined): KeyValuePair | null {
  if (Array.isArray(value)) {
    const [key, pairValue = null] = value as readonly Json[];
    return value.length === 2 && isKey(key) ? { key: String(key), value: pairValue } : null;
  }
  if (!isJsonObject(value)) return null;
  const { key = value.k, value: pairValue = value.v ?? null, ...otherFields } = value;
  const hasOnlyPairFields = Object.keys(otherFields).every((name) => name === 'k' || name === 'v');
  return hasOnlyPairFields && isKey(key) ? { key: String(key), value: pairValue } : null;
}

/** Returns true for a flat compare-and-set: `[key expected new]` instead of `[key [expected new]]`. */
const isFlatCas = (type: string, value: Json | undefined): value is readonly [Json, Json, Json] =>
  type === 'cas' && Array.isArray(value) && value.length === 3 && isKey(value[0]);

/** Like `parsePair`, but also accepts a flat compare-and-set. */
const parseKeyedValue = (type: string, value: Json | undefined): KeyValuePair | null =>
  isFlatCas(type, value) ? { key: String(value[0]), value: value.slice(1) } : parsePair(value);

/** A keyed compare-and-set is `[key [expected new]]` or flat; a plain one is `[expected new]`. */
function isKeyedCas(type: string, value: Json | undefined): boolean {
  const pairValue = type === 'cas' ? parseKeyedValue(type, value)?.value : null;
  return Array.isArray(pairValue) && pairValue.length === 2;
}

/** Operations that take no argument. */
const NO_ARGUMENT_TYPES = new Set([...QUERY_TYPES, ...LOCK_TYPES]);

const PAIRS_CHOICE: ParseChoice = {
  label: 'Read each value as a key and its value',
  options: { keys: 'pairs' },
};
const PLAIN_VALUES_CHOICE: ParseChoice = { label: 'Read pairs as plain values', options: { keys: 'none' } };

/** Returns true for an event that can only occur if values have keys. */
function isKeyEvidence({ type, f, value }: OperationEvent): boolean {
  if (NO_ARGUMENT_TYPES.has(f)) return type === 'invoke' && parsePair(value)?.value === null;
  return (type === 'invoke' || type === 'ok') && isKeyedCas(f, value);
}

const mayOmitKey = ({ type, f, value }: OperationEvent): boolean =>
  value === undefined || type === 'fail' || type === 'info' || (value === null && NO_ARGUMENT_TYPES.has(f));

/**
 * Notes that values were parsed as pairs. It offers no alternative if a compare-and-set is `[key expected
 * new]`, which is only valid with keys.
 */
const createPairsRemark = (keyCount: number, hasFlatCas: boolean): ParseRemark => ({
  text: `Each value is read as a pair of a key and its value: ${formatCount(keyCount, 'key')}, each checked by itself.`,
  ...(hasFlatCas ? {} : { choice: PLAIN_VALUES_CHOICE }),
});

const askAboutPairs = (value: Json | undefined): string =>
  `Each value here is a pair, as ${JSON.stringify(value)}: a key and its value, or the value of one register?`;

const createAmbiguityError = (offset: number, value: Json | undefined): ParseError =>
  new ParseError(offset, `${askAboutPairs(value)} The verdict may depend on it.`, {
    choices: [PAIRS_CHOICE, PLAIN_VALUES_CHOICE],
  });

function splitPairs(
  events: readonly OperationEvent[],
  evidence: OperationEvent | undefined,
): readonly OperationEvent[] {
  return events.map((event) => {
    const pair = parseKeyedValue(event.f, event.value);
    if (pair) return { ...event, ...pair };
    if (mayOmitKey(event)) return event;
    const prefix = evidence
      ? `Line ${evidence.line} asks for a key with ${JSON.stringify(evidence.value)}`
      : 'Each value was to be a key and its value';
    throw new ParseError(
      event.offset,
      `${prefix}, and this ${event.f} names none: ${JSON.stringify(event.value)}.`,
      {
        choices: [PLAIN_VALUES_CHOICE],
      },
    );
  });
}

/**
 * Moves keys out of pair values, with a remark on what was assumed.
 * @throws {ParseError} If only some values have keys.
 */
export function inferEventKeys(
  events: readonly OperationEvent[],
  { keys }: ParseOptions,
): {
  readonly events: readonly OperationEvent[];
  readonly remarks: readonly ParseRemark[];
  readonly assumptions?: readonly Assumption[];
} {
  const unchanged = { events, remarks: [] };
  if (keys === 'none' || events.some(({ key, f }) => key !== undefined || f === 'txn')) return unchanged;
  const evidence = events.find(isKeyEvidence);
  if (evidence || keys === 'pairs') {
    const keyed = splitPairs(events, evidence);
    const count = new Set(keyed.flatMap(({ key }) => key ?? [])).size;
    const hasFlatCas = events.some(({ f, value }) => isFlatCas(f, value));
    return { events: keyed, remarks: [createPairsRemark(count, hasFlatCas)] };
  }
  const withValues = events.filter(
    (event) => event.f !== 'cas' && event.value !== null && !mayOmitKey(event),
  );
  if (withValues.length === 0 || !withValues.every(({ value }) => parsePair(value))) return unchanged;
  const [first] = withValues;
  const keyCount = new Set(withValues.map(({ value }) => parsePair(value)?.key)).size;
  if (first && keyCount > 1 && hasOnlyCompletions(events))
    throw createAmbiguityError(first.offset, first.value);
  const text = 'Each value is a pair, and is read as what one register holds, since no read asks for a key.';
  const assumption = {
    question: askAboutPairs(first?.value),
    getOffset: () => first?.offset ?? 0,
    stricter: PAIRS_CHOICE,
    assumed: PLAIN_VALUES_CHOICE,
  };
  return { events, remarks: [{ text, choice: PAIRS_CHOICE, isWarning: true }], assumptions: [assumption] };
}

/**
 * Like `inferEventKeys`, for operations in the native format, which don't record how a read was invoked.
 * @throws {ParseError} If the verdict may depend on the interpretation. The error offers both choices.
 */
export function inferOperationKeys(
  operations: readonly HistoryOperation[],
  statedObject: ObjectName | null,
  { keys, object = statedObject ?? undefined }: ParseOptions,
  getOffset: (index: number, member: 'value') => number,
): { readonly operations: readonly HistoryOperation[]; readonly remarks: readonly ParseRemark[] } {
  const unchanged = { operations, remarks: [] };
  const withValues = operations.filter(
    ({ value, type }) => value !== undefined && value !== null && type !== 'cas',
  );
  const pairs = withValues.flatMap(({ value, key, type }) =>
    key === undefined && type !== 'txn' ? (parsePair(value) ?? []) : [],
  );
  const keyNames = new Set(pairs.map(({ key }) => key));
  const hasFlatCas = operations.some(({ type, key, value }) => key === undefined && isFlatCas(type, value));
  if (keys === 'none' || pairs.length < withValues.length || (keyNames.size === 0 && !hasFlatCas))
    return unchanged;
  if (keys === 'pairs' || hasFlatCas) {
    const keyed = operations.map((op) => ({ ...op, ...parseKeyedValue(op.type, op.value) }));
    const count = new Set(keyed.flatMap(({ key }) => key ?? [])).size;
    return { operations: keyed, remarks: [createPairsRemark(count, hasFlatCas)] };
  }
  const hasReads = withValues.some(({ type }) => type === 'read' || type === 'get');
  const hasKeyedCas = operations.some(({ type, value }) => isKeyedCas(type, value));
  if (object !== undefined || (!hasKeyedCas && (keyNames.size === 1 || !hasReads))) return unchanged;
  const first = operations.findIndex(({ value }) => parsePair(value));
  throw createAmbiguityError(getOffset(first, 'value'), operations[first]?.value);
}
