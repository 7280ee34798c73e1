/** One history has one verdict, however the file says it: with keys in pairs or by name, as EDN, a log or JSON. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { HistoryOperation } from '#/checkers';
import type { Json } from '#/sim';
import { judgeRecorded } from './judge-recorded';
import { openText } from './open';
import type { ReadHistory } from './sense';
import { historyText } from './write';

interface Event {
  readonly index: number;
  readonly process: number;
  readonly type: string;
  readonly f: string;
  readonly key: string;
  readonly value: Json;
}

/** What clients of two registers may have recorded, true or not: each its own process, one thing after another. */
const runs = fc
  .array(
    fc.record({
      process: fc.nat(2),
      key: fc.constantFrom('x', 'y'),
      f: fc.constantFrom('read', 'read', 'write'),
      value: fc.integer({ min: 1, max: 3 }),
      end: fc.constantFrom('ok', 'ok', 'ok', 'info'),
      later: fc.nat(3),
    }),
    { minLength: 2, maxLength: 8 },
  )
  .map((asked): readonly Event[] => {
    const events: (Omit<Event, 'index'> & { at: number })[] = [];
    const free = [0, 0, 0];
    for (const [i, { process, key, f, value, end, later }] of asked.entries()) {
      const start = Math.max(free[process] ?? 0, 4 * i);
      free[process] = start + 1 + 4 * later;
      const said = { process, f, key };
      events.push({ ...said, type: 'invoke', value: f === 'read' ? null : value, at: start });
      events.push({ ...said, type: end, value, at: start + 0.5 + 4 * later });
    }
    return events.sort((a, b) => a.at - b.at).map(({ at: _, ...event }, index) => ({ ...event, index }));
  });

const edn = (value: Json): string =>
  value === null ? 'nil' : Array.isArray(value) ? `[${value.map(edn).join(' ')}]` : JSON.stringify(value);
const map = (event: Event, value: Json, more = ''): string =>
  `{:index ${event.index}, :type :${event.type}, :process ${event.process}, :f :${event.f}${more}, :value ${edn(value)}}`;
const line = ({ process, type, f, key, value }: Event): string =>
  `${process}\t:${type}\t:${f}\t${edn([key, value])}`;
const json = ({ key, value, ...event }: Event): string => JSON.stringify({ ...event, value: [key, value] });

const forms: Readonly<Record<string, (events: readonly Event[]) => string>> = {
  'EDN with pairs': (events) => events.map((event) => map(event, [event.key, event.value])).join('\n'),
  'EDN with keys by name': (events) =>
    `[${events.map((event) => map(event, event.value, `, :key ${edn(event.key)}`)).join('\n ')}]`,
  'EDN out of order': (events) =>
    [...events]
      .reverse()
      .map((event) => map(event, [event.key, event.value]))
      .join('\n'),
  'history.txt': (events) => events.map(line).join('\n'),
  'a whole log': (events) =>
    `INFO jepsen.core: Running:\n{:a 1\n :b 2}\n${events.map((event) => `2026-01-02 INFO [worker] jepsen.util: ${line(event)}\njava.io.IOException: no`).join('\n')}`,
  'a list of JSON': (events) => `[${events.map(json).join(',\n')}]`,
  'lines of JSON': (events) => events.map(json).join('\n'),
  'JSON with pairs that are objects': (events) =>
    JSON.stringify({
      history: events.map(({ key, value, ...event }) => ({ ...event, value: { key, value } })),
    }),
};

function verdictOn(text: string): string {
  const read = openText(text);
  if (!read.ok || !('histories' in read)) throw new Error(read.ok ? 'A log?' : read.reason);
  const { history, object } = read.histories[0] as ReadHistory;
  return judgeRecorded(history, object, 'linearizable').verdict;
}

/** The same by hand, in the lab's own words. */
function own(events: readonly Event[]): string {
  const open = new Map<number, Event>();
  const operations: HistoryOperation[] = [];
  const died = new Map<number, number>();
  for (const event of events) {
    const began = open.get(event.process);
    if (event.type === 'invoke') {
      open.set(event.process, event);
      continue;
    }
    const { process, key, f, index } = began as Event;
    const ok = event.type === 'ok';
    const name = `${process}/${died.get(process) ?? 0}`;
    if (!ok) died.set(process, (died.get(process) ?? 0) + 1);
    if (!ok && f === 'read') continue;
    const end = ok ? event.index : null;
    operations.push({
      ...{ process: name, type: f, key, value: event.value, start: index, end },
      outcome: ok ? 'ok' : 'unknown',
    });
  }
  return historyText({ name: 'own', initial: null, operations }, 'register');
}

it.each(Object.keys(forms))('%s', (name) => {
  const verdicts = new Set<string>();
  fc.assert(
    fc.property(runs, (events) => {
      fc.pre(events.some(({ type, f }) => type === 'invoke' && f === 'read'));
      const expected = verdictOn(own(events));
      verdicts.add(expected);
      expect(verdictOn((forms[name] as (typeof forms)[string])(events))).toBe(expected);
    }),
    { numRuns: 400 },
  );
  expect([...verdicts]).toEqual(expect.arrayContaining(['ok', 'violated']));
});
