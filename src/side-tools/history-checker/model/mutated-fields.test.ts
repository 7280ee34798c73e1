/**
 * Renames, removes or moves one field of a violated history, in every format. The result is a violation or a refusal,
 * unless the field replaced another. Then the order shown must hold every operation and answer, and be legal.
 */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { HistoryOperation } from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { checkRecordedHistory } from './check-recorded-history';
import { parseInput } from './parse-input';
import type { ParsedHistory } from './validate-history';

type Entry = Record<string, Json>;
type Step = readonly [type: string, value: Json, key?: string];

/** In each, the operations run one after another, and the last answer is wrong. */
const VIOLATIONS: readonly (readonly Step[])[] = [
  [
    ['write', 1],
    ['write', 2],
    ['read', 1],
  ],
  [
    ['write', 1],
    ['read', null],
  ],
  [
    ['write', 1, 'x'],
    ['write', 2, 'x'],
    ['read', 1, 'x'],
  ],
  [
    ['put', 1, 'x'],
    ['get', 1, 'y'],
  ],
  [
    ['push', 1],
    ['pop', 9],
  ],
  [
    ['enqueue', 1],
    ['enqueue', 2],
    ['dequeue', 2],
  ],
  [
    ['enqueue', 1],
    ['length', 0],
  ],
  [
    ['write', 1],
    ['cas', [1, 2]],
    ['read', 1],
  ],
  [
    ['acquire', null],
    ['acquire', null],
  ],
];
const ANSWERING_TYPES = ['read', 'get', 'pop', 'dequeue', 'length'];

const toOperations = (steps: readonly Step[]): Entry[] =>
  steps.map(([type, value, key], i) => ({
    process: i,
    type,
    ...(key && { key }),
    value,
    start: 10 * i,
    end: 10 * i + 5,
  }));

const toEvents = (steps: readonly Step[]): Entry[] =>
  steps.flatMap(([f, value, key], i) => [
    {
      process: i,
      type: 'invoke',
      f,
      ...(key && { key }),
      value: ANSWERING_TYPES.includes(f) ? null : value,
      time: 10 * i,
    },
    { process: i, type: 'ok', f, ...(key && { key }), value, time: 10 * i + 5 },
  ]);

/** Lists the last operation first, so that only the times show the violation. */
const toShuffledEvents = (steps: readonly Step[]): Entry[] => [
  ...toEvents(steps).slice(-2),
  ...toEvents(steps).slice(0, -2),
];

function toEdn(value: Json | undefined): string {
  if (Array.isArray(value)) return `[${value.map(toEdn).join(' ')}]`;
  return typeof value === 'string' ? `:${value}` : String(value ?? 'nil');
}

const toLogEntries = (steps: readonly Step[]): Entry[] =>
  toEvents(steps).map(({ time: _, key, value = null, ...rest }) => ({
    ...rest,
    value: key ? [key, value] : value,
  }));

const toMap = (entry: Entry) =>
  `{${Object.entries(entry)
    .map(([name, value]) => `:${name} ${toEdn(value)}`)
    .join(' ')}}`;
const toLogLine = (entry: Entry) => `INFO worker - ${Object.values(entry).map(toEdn).join('\t')}`;

function toTextbookLine({ process, type, key = 'x', value }: Entry, i: number): string {
  const name = process === undefined ? '' : `P${process}:`;
  return `${name}${' '.repeat(20 * i + 1)}${key}.${type ?? ''}(${value === undefined ? '' : toEdn(value)})`;
}

const FORMATS: Readonly<
  Record<string, readonly [(steps: readonly Step[]) => Entry[], (entries: Entry[]) => string]>
> = {
  'JSON operations': [toOperations, (entries) => JSON.stringify({ ops: entries })],
  'JSON events': [toShuffledEvents, (entries) => JSON.stringify(entries)],
  'JSON Lines': [toEvents, (entries) => entries.map((entry) => JSON.stringify(entry)).join('\n')],
  EDN: [toShuffledEvents, (entries) => entries.map(toMap).join('\n')],
  'a log': [toLogEntries, (entries) => entries.map(toLogLine).join('\n')],
  'a textbook': [toOperations, (entries) => entries.map(toTextbookLine).join('\n')],
};

const mutation = fc.record({
  steps: fc.constantFrom(...VIOLATIONS),
  entry: fc.nat(),
  field: fc.nat(),
  target: fc.nat(),
  action: fc.constantFrom('rename', 'rename everywhere', 'remove', 'move'),
  newName: fc.constantFrom(
    'result',
    'output',
    'timestamp',
    'client',
    'k',
    'status',
    'ok',
    'valeu',
    'when',
    'x',
  ),
});

function mutate(
  entries: Entry[],
  { entry, field, target, action, newName }: typeof mutation extends fc.Arbitrary<infer T> ? T : never,
): Entry[] {
  const source = entries[entry % entries.length] as Entry;
  const names = Object.keys(source);
  const name = names[field % names.length] as string;
  const rename = (each: Entry) =>
    Object.fromEntries(Object.entries(each).map(([key, value]) => [key === name ? newName : key, value]));
  if (action === 'rename everywhere') return entries.map(rename);
  const { [name]: moved = null, ...rest } = source;
  return entries.map((each, i) => {
    if (each === source) return action === 'rename' ? rename(each) : rest;
    return action === 'move' && i === target % entries.length ? { ...each, [name]: moved } : each;
  });
}

/** Replays an order without the checkers. A missing answer is wrong. */
function isLegal(order: readonly HistoryOperation[]): boolean {
  const contents = new Map<string | undefined, (Json | undefined)[]>();
  return order.every(({ type, key, value, start }, i) => {
    if (order.slice(i).some(({ end }) => end !== null && end < start)) return false;
    const items = contents.get(key) ?? [];
    contents.set(key, items);
    if (type === 'read' || type === 'get') return value === (items.at(-1) ?? null);
    if (type === 'pop') return value === (items.pop() ?? null);
    if (type === 'dequeue') return value === (items.shift() ?? null);
    if (type === 'length') return value === items.length;
    if (type === 'acquire') return items.push(null) === 1;
    const isMatch = !Array.isArray(value) || value[0] === items.at(-1);
    items.push(Array.isArray(value) ? value[1] : value);
    return isMatch;
  });
}

function check(text: string) {
  const parsed = parseInput(text);
  if (!parsed.ok) return { verdict: 'refused', order: [] };
  const { history, object } = parsed.histories[0] as ParsedHistory;
  const { verdict, witness } = checkRecordedHistory(history, object, 'linearizable');
  return { verdict, order: (witness?.[0]?.order ?? []).flatMap((index) => history.operations[index] ?? []) };
}

it.each(Object.entries(FORMATS))(
  'no change to one field hides a violation in %s',
  (format, [toEntries, toText]) => {
    const isWritable = (steps: readonly Step[]) =>
      format !== 'a textbook' || steps.every(([type]) => /^(?:read|write|push|pop|..queue)$/.test(type));
    for (const steps of VIOLATIONS.filter(isWritable))
      expect(check(toText(toEntries(steps))).verdict).toBe('violated');
    const verdicts = new Set<string>();
    fc.assert(
      fc.property(mutation, (change) => {
        fc.pre(isWritable(change.steps));
        const text = toText(mutate(toEntries(change.steps), change));
        const { verdict, order } = check(text);
        verdicts.add(verdict);
        if (verdict !== 'ok') return;
        expect(change.action, text).toBe('move');
        expect(order.map(({ type }) => type).sort(), text).toEqual(change.steps.map(([type]) => type).sort());
        expect(isLegal(order), text).toBe(true);
      }),
      { seed: 1, numRuns: 600 },
    );
    expect([...verdicts]).toEqual(expect.arrayContaining(['violated', 'refused']));
  },
);
