/**
 * Values that are pairs of a key and a value, as tests of many independent registers write them: `[x 1]`. A register
 * may hold pairs as well, and then a wrong guess makes a wrong verdict. The sign is what a read asks for: `[x nil]`
 * names a key, and nil names none.
 */

import type { HistoryOperation, ObjectName } from '#/checkers';
import type { Json } from '#/sim';
import { isMap } from './event-maps';
import type { HistoryEvent } from './pairing';
import { Stop } from './place';
import type { Choice, Remark, Wishes } from './wishes';

export interface Keyed {
  readonly key: string;
  readonly value: Json;
}

const isName = (value: Json | undefined): value is string | number | boolean =>
  value !== null && value !== undefined && typeof value !== 'object';

/** `[x 1]`, or `{:key x, :value 1}`; null for anything else. */
export function pairOf(value: Json | undefined): Keyed | null {
  if (Array.isArray(value)) {
    const [key, of = null] = value as readonly Json[];
    return value.length === 2 && isName(key) ? { key: String(key), value: of } : null;
  }
  if (!isMap(value)) return null;
  const { key = value.k, value: of = value.v ?? null, ...more } = value;
  const known = Object.keys(more).every((name) => name === 'k' || name === 'v');
  return known && isName(key) ? { key: String(key), value: of } : null;
}

/** Operations that hand nothing over. */
const asking = new Set(['read', 'get', 'dequeue', 'pop', 'length', 'acquire', 'release']);

const asPairs: Choice = { label: 'Read each value as a key and its value', wishes: { keys: 'pairs' } };
const asValues: Choice = { label: 'Read pairs as plain values', wishes: { keys: 'none' } };

/** Whether an event is there only where values have keys. */
function isSign({ type, f, value }: HistoryEvent): boolean {
  const pair = type === 'invoke' ? pairOf(value) : null;
  if (!pair) return false;
  if (asking.has(f)) return pair.value === null;
  // A compare-and-set of one register has two values, and not a value and two more.
  return f === 'cas' && Array.isArray(pair.value) && pair.value.length === 2;
}

/** What did not happen, or asks for nothing, need not say of what. */
const maySayNothing = ({ type, f, value }: HistoryEvent): boolean =>
  value === undefined || type === 'fail' || type === 'info' || (value === null && asking.has(f));

const some = (count: number, word: string): string => `${count} ${word}${count === 1 ? '' : 's'}`;

function split(events: readonly HistoryEvent[], sign: HistoryEvent | undefined): readonly HistoryEvent[] {
  return events.map((event) => {
    const pair = pairOf(event.value);
    if (pair) return { ...event, ...pair };
    if (maySayNothing(event)) return event.type === 'invoke' ? event : { ...event, value: undefined };
    const why = sign
      ? `Line ${sign.line} asks for a key with ${JSON.stringify(sign.value)}`
      : 'Each value was to be a key and its value';
    throw new Stop(event.at, `${why}, and this ${event.f} names none: ${JSON.stringify(event.value)}.`, {
      choices: [asValues],
    });
  });
}

/** Events with the keys that their values name, and what was taken for granted. Throws a Stop where some name none. */
export function withKeys(
  events: readonly HistoryEvent[],
  { keys }: Wishes,
): { readonly events: readonly HistoryEvent[]; readonly remarks: readonly Remark[] } {
  const plain = { events, remarks: [] };
  if (keys === 'none' || events.some(({ key, f }) => key !== undefined || f === 'txn')) return plain;
  const sign = events.find(isSign);
  if (sign || keys === 'pairs') {
    const apart = split(events, sign);
    const count = new Set(apart.flatMap(({ key }) => key ?? [])).size;
    const text = `Each value is read as a pair of a key and its value: ${some(count, 'key')}, each judged by itself.`;
    return { events: apart, remarks: [{ text, choice: asValues }] };
  }
  const told = events.filter((event) => event.f !== 'cas' && event.value !== null && !maySayNothing(event));
  if (told.length === 0 || !told.every(({ value }) => pairOf(value))) return plain;
  const text = 'Each value is a pair, and is read as what one register holds, since no read asks for a key.';
  return { events, remarks: [{ text, choice: asPairs }] };
}

/**
 * The same for operations that do not say what was asked. Nothing tells then whether pairs name keys, and where it may
 * change the verdict, nobody but the reader of the file can say. Throws a Stop.
 */
export function operationsWithKeys(
  operations: readonly HistoryOperation[],
  stated: ObjectName | null,
  { keys, object = stated ?? undefined }: Wishes,
  at: (index: number, member: 'value') => number,
): { readonly operations: readonly HistoryOperation[]; readonly remarks: readonly Remark[] } {
  const plain = { operations, remarks: [] };
  const said = operations.filter(
    ({ value, type }) => value !== undefined && value !== null && type !== 'cas',
  );
  const pairs = said.flatMap(({ value, key, type }) =>
    key === undefined && type !== 'txn' ? (pairOf(value) ?? []) : [],
  );
  const names = new Set(pairs.map(({ key }) => key));
  if (keys === 'none' || pairs.length < said.length || names.size === 0) return plain;
  if (keys === 'pairs') {
    const apart = operations.map((op) => ({ ...op, ...pairOf(op.value) }));
    const text = `Each value is read as a pair of a key and its value: ${some(names.size, 'key')}, each judged by itself.`;
    return { operations: apart, remarks: [{ text, choice: asValues }] };
  }
  const reads = said.some(({ type }) => type === 'read' || type === 'get');
  if (object !== undefined || names.size === 1 || !reads) return plain;
  const first = operations.findIndex(({ value }) => pairOf(value));
  throw new Stop(
    at(first, 'value'),
    `Each value here is a pair, as ${JSON.stringify(operations[first]?.value)}: a key and its value, or the value of one register? The verdict may depend on it.`,
    { choices: [asPairs, asValues] },
  );
}
