/** A history must get the same verdict in every file format. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { HistoryOperation } from '#/engine/checkers';
import { serializeHistory } from '#/engine/run-export/serialize-history';
import type { Json } from '#/engine/sim';
import { checkRecordedHistory } from './check-recorded-history';
import { parseInput } from './parse-input';
import type { ParsedHistory } from './validate-history';

interface Event {
  readonly index: number;
  readonly process: number;
  readonly type: string;
  readonly f: string;
  readonly key: string;
  readonly value: Json;
}

/** Random event sequences on two registers, not necessarily linearizable. */
const eventSequences = fc
  .array(
    fc.record({
      process: fc.nat(2),
      key: fc.constantFrom('x', 'y'),
      f: fc.constantFrom('read', 'read', 'write'),
      value: fc.integer({ min: 1, max: 3 }),
      completionType: fc.constantFrom('ok', 'ok', 'ok', 'info'),
      duration: fc.nat(3),
    }),
    { minLength: 2, maxLength: 8 },
  )
  .map((invocations): readonly Event[] => {
    const events: (Omit<Event, 'index'> & { time: number })[] = [];
    const freeAt = [0, 0, 0];
    for (const [i, { process, key, f, value, completionType, duration }] of invocations.entries()) {
      const start = Math.max(freeAt[process] ?? 0, 4 * i);
      freeAt[process] = start + 1 + 4 * duration;
      const common = { process, f, key };
      events.push({ ...common, type: 'invoke', value: f === 'read' ? null : value, time: start });
      events.push({
        ...common,
        type: completionType,
        value: f === 'read' && completionType === 'info' ? null : value,
        time: start + 0.5 + 4 * duration,
      });
    }
    return events
      .sort((a, b) => a.time - b.time)
      .map(({ time: _, ...event }, index) => ({ ...event, index }));
  });

function toEdn(value: Json): string {
  if (value === null) return 'nil';
  return Array.isArray(value) ? `[${value.map(toEdn).join(' ')}]` : JSON.stringify(value);
}

const toEdnMap = (event: Event, value: Json, extraFields = ''): string =>
  `{:index ${event.index}, :type :${event.type}, :process ${event.process}, :f :${event.f}${extraFields}, :value ${toEdn(value)}}`;
const toLogLine = ({ process, type, f, key, value }: Event): string =>
  `${process}\t:${type}\t:${f}\t${toEdn([key, value])}`;
const toJsonLine = ({ key, value, ...event }: Event): string =>
  JSON.stringify({ ...event, value: [key, value] });

const formats: Readonly<Record<string, (events: readonly Event[]) => string>> = {
  'EDN with pairs': (events) => events.map((event) => toEdnMap(event, [event.key, event.value])).join('\n'),
  'EDN with :key fields': (events) =>
    `[${events.map((event) => toEdnMap(event, event.value, `, :key ${toEdn(event.key)}`)).join('\n ')}]`,
  'EDN out of order': (events) =>
    [...events]
      .reverse()
      .map((event) => toEdnMap(event, [event.key, event.value]))
      .join('\n'),
  'history.txt': (events) => events.map(toLogLine).join('\n'),
  'a log with unrelated lines': (events) =>
    `INFO jepsen.core: Running:\n{:a 1\n :b 2}\n${events.map((event) => `2026-01-02 INFO [worker] jepsen.util: ${toLogLine(event)}\njava.io.IOException: no`).join('\n')}`,
  'a JSON array': (events) => `[${events.map(toJsonLine).join(',\n')}]`,
  'JSON Lines': (events) => events.map(toJsonLine).join('\n'),
  'JSON with { key, value } objects': (events) =>
    JSON.stringify({
      history: events.map(({ key, value, ...event }) => ({ ...event, value: { key, value } })),
    }),
};

function getVerdict(text: string): string {
  const parsed = parseInput(text);
  if (!parsed.ok) throw new Error(parsed.reason);
  const { history, object } = parsed.histories[0] as ParsedHistory;
  return checkRecordedHistory(history, object, 'linearizable').verdict;
}

/** Converts the events to native JSON, independently of the code under test. */
function toNativeJson(events: readonly Event[]): string {
  const openInvocations = new Map<number, Event>();
  const operations: HistoryOperation[] = [];
  const crashCounts = new Map<number, number>();
  for (const event of events) {
    const invocation = openInvocations.get(event.process);
    if (event.type === 'invoke') {
      openInvocations.set(event.process, event);
      continue;
    }
    const { process, key, f, index } = invocation as Event;
    const isOk = event.type === 'ok';
    const name = `${process}/${crashCounts.get(process) ?? 0}`;
    if (!isOk) crashCounts.set(process, (crashCounts.get(process) ?? 0) + 1);
    if (!isOk && f === 'read') continue;
    const end = isOk ? event.index : null;
    operations.push({
      process: name,
      type: f,
      key,
      value: event.value,
      start: index,
      end,
      outcome: isOk ? 'ok' : 'unknown',
    });
  }
  return serializeHistory({ name: 'native', initial: null, operations }, 'register');
}

it.each(Object.keys(formats))('gives the same verdict for %s as for native JSON', (name) => {
  const verdicts = new Set<string>();
  fc.assert(
    fc.property(eventSequences, (events) => {
      fc.pre(events.some(({ type, f }) => type === 'invoke' && f === 'read'));
      const expected = getVerdict(toNativeJson(events));
      verdicts.add(expected);
      expect(getVerdict((formats[name] as (typeof formats)[string])(events))).toBe(expected);
    }),
    // A smaller sample may lack one of the verdicts that are required below.
    { numRuns: 400 },
  );
  expect([...verdicts]).toEqual(expect.arrayContaining(['ok', 'violated']));
});
