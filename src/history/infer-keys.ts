/**
 * Detects values that are [key, value] pairs, as in Jepsen's tests of independent registers. A register may
 * also hold pairs, and a wrong guess gives a wrong verdict, so the evidence is the invocation of a read: `[x
 * nil]` names a key, and `nil` does not.
 */

import type { HistoryOperation, ObjectName } from '#/checkers';
import type { Json } from '#/sim';
import { isMap } from './event-maps';
import type { HistoryEvent } from './pair-events';
import type { ParseChoice, ParseOptions, ParseRemark } from './parse-options';
import { ParseError } from './source-text';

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
  if (!isMap(value)) return null;
  const { key = value.k, value: pairValue = value.v ?? null, ...otherFields } = value;
  const hasOnlyPairFields = Object.keys(otherFields).every((name) => name === 'k' || name === 'v');
  return hasOnlyPairFields && isKey(key) ? { key: String(key), value: pairValue } : null;
}

/** Operations that take no argument. */
const NO_ARGUMENT_TYPES = new Set(['read', 'get', 'dequeue', 'pop', 'length', 'acquire', 'release']);

const PAIRS_CHOICE: ParseChoice = {
  label: 'Read each value as a key and its value',
  options: { keys: 'pairs' },
};
const PLAIN_VALUES_CHOICE: ParseChoice = { label: 'Read pairs as plain values', options: { keys: 'none' } };

/** Returns true for an event that can only occur if values have keys. */
function isKeyEvidence({ type, f, value }: HistoryEvent): boolean {
  const pair = type === 'invoke' ? parsePair(value) : null;
  if (!pair) return false;
  if (NO_ARGUMENT_TYPES.has(f)) return pair.value === null;
  // A keyed compare-and-set is `[key [expected new]]`; a plain one is `[expected new]`.
  return f === 'cas' && Array.isArray(pair.value) && pair.value.length === 2;
}

const mayOmitKey = ({ type, f, value }: HistoryEvent): boolean =>
  value === undefined || type === 'fail' || type === 'info' || (value === null && NO_ARGUMENT_TYPES.has(f));

const pluralize = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

function splitPairs(
  events: readonly HistoryEvent[],
  evidence: HistoryEvent | undefined,
): readonly HistoryEvent[] {
  return events.map((event) => {
    const pair = parsePair(event.value);
    if (pair) return { ...event, ...pair };
    if (mayOmitKey(event)) return event.type === 'invoke' ? event : { ...event, value: undefined };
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
  events: readonly HistoryEvent[],
  { keys }: ParseOptions,
): { readonly events: readonly HistoryEvent[]; readonly remarks: readonly ParseRemark[] } {
  const unchanged = { events, remarks: [] };
  if (keys === 'none' || events.some(({ key, f }) => key !== undefined || f === 'txn')) return unchanged;
  const evidence = events.find(isKeyEvidence);
  if (evidence || keys === 'pairs') {
    const keyed = splitPairs(events, evidence);
    const count = new Set(keyed.flatMap(({ key }) => key ?? [])).size;
    const text = `Each value is read as a pair of a key and its value: ${pluralize(count, 'key')}, each checked by itself.`;
    return { events: keyed, remarks: [{ text, choice: PLAIN_VALUES_CHOICE }] };
  }
  const withValues = events.filter(
    (event) => event.f !== 'cas' && event.value !== null && !mayOmitKey(event),
  );
  if (withValues.length === 0 || !withValues.every(({ value }) => parsePair(value))) return unchanged;
  const text = 'Each value is a pair, and is read as what one register holds, since no read asks for a key.';
  return { events, remarks: [{ text, choice: PAIRS_CHOICE }] };
}

/**
 * Like `inferEventKeys`, for whole operations. They have no invocations to serve as evidence.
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
  if (keys === 'none' || pairs.length < withValues.length || keyNames.size === 0) return unchanged;
  if (keys === 'pairs') {
    const keyed = operations.map((op) => ({ ...op, ...parsePair(op.value) }));
    const text = `Each value is read as a pair of a key and its value: ${pluralize(keyNames.size, 'key')}, each checked by itself.`;
    return { operations: keyed, remarks: [{ text, choice: PLAIN_VALUES_CHOICE }] };
  }
  const hasReads = withValues.some(({ type }) => type === 'read' || type === 'get');
  if (object !== undefined || keyNames.size === 1 || !hasReads) return unchanged;
  const first = operations.findIndex(({ value }) => parsePair(value));
  throw new ParseError(
    getOffset(first, 'value'),
    `Each value here is a pair, as ${JSON.stringify(operations[first]?.value)}: a key and its value, or the value of one register? The verdict may depend on it.`,
    { choices: [PAIRS_CHOICE, PLAIN_VALUES_CHOICE] },
  );
}
