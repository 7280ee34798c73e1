import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { History, HistoryOperation } from '#/checkers';
import { buildExportHistory, buildHistory, getHistoryObject } from '#/scenario/history';
import { type Entry, nodeId } from '#/sim';
import { exportMermaid } from './export-trace';
import { parseHistories } from './parse-histories';
import { loadedScenarios, runWithFaults } from './scenario-runs.fixture';
import { serializeHistory } from './serialize-history';

const value = fc.oneof(
  fc.integer(),
  fc.string(),
  fc.constant(null),
  // Avoid length 2, which would be ambiguous with [key, value] pairs.
  fc.array(fc.integer(), { minLength: 3, maxLength: 4 }),
);

/** Non-overlapping operations from several processes. */
const operations: fc.Arbitrary<HistoryOperation[]> = fc
  .array(
    fc.record({
      process: fc.constantFrom('a', 'b', 'c / d', ''),
      type: fc.constantFrom('read', 'write'),
      key: fc.option(fc.string(), { nil: undefined }),
      value,
      length: fc.integer({ min: 0, max: 5 }),
      outcome: fc.constantFrom('ok', 'failed', 'unknown'),
      open: fc.boolean(),
    }),
    { maxLength: 12 },
  )
  .map((steps) =>
    steps.map(({ length, open, key, ...op }, i) => ({
      ...op,
      ...(key === undefined ? {} : { key }),
      outcome: op.outcome as HistoryOperation['outcome'],
      start: 10 * i,
      end: open ? null : 10 * i + length,
    })),
  );

it('round-trips any history through JSON', () => {
  fc.assert(
    fc.property(fc.string(), value, operations, fc.boolean(), (name, initial, ops, replicas) => {
      const history: History = {
        name,
        initial,
        operations: ops,
        ...(replicas ? { replicas: { r1: [1], r2: initial } } : {}),
      };
      const result = parseHistories(serializeHistory(history, 'cas-register'));
      expect(result).toEqual({
        ok: true,
        format: 'json',
        histories: [{ history, object: 'cas-register', objectFrom: 'file', remarks: [] }],
      });
      const inferred = parseHistories(serializeHistory(history));
      expect(inferred).toMatchObject({ histories: [{ history, object: 'register' }] });
    }),
  );
});

const faultSteps = fc.array(fc.tuple(fc.nat(10), fc.nat(), fc.nat()), { maxLength: 8 });

it('round-trips the history of any run', () => {
  const withHistory = loadedScenarios.filter(({ module }) => module.history);
  expect(withHistory.length).toBeGreaterThan(0);
  fc.assert(
    fc.property(
      fc.constantFrom(...withHistory),
      fc.nat(),
      faultSteps,
      ({ scenario, module }, seed, steps) => {
        const { operations: ops } = runWithFaults({ scenario, module }, seed, steps, 200);
        const [history, object] = [buildExportHistory('run', ops, module), getHistoryObject(module)];
        if (!history || !object) throw new Error('There is no history.');
        expect(parseHistories(serializeHistory(history, object))).toMatchObject({
          ok: true,
          histories: [{ history, object }],
        });
      },
    ),
    { numRuns: 40 },
  );
});

it('omits operations that the object lacks, which would make the file invalid', async () => {
  const members = loadedScenarios.find(({ scenario }) => scenario.name === 'raft-members');
  if (!members) throw new Error('Scenario raft-members not found.');
  const { operations: ops } = runWithFaults(members, 1, [], 400);
  expect(ops.map(({ f }) => f)).toEqual(['remove']);
  const [filtered, unfiltered] = [buildExportHistory, buildHistory].map(
    (make) => make('run', ops, members.module) as History,
  );
  expect(parseHistories(serializeHistory(filtered as History, 'cas-register'))).toMatchObject({
    histories: [{ history: { operations: [] } }],
  });
  expect(parseHistories(serializeHistory(unfiltered as History, 'cas-register'))).toMatchObject({
    ok: false,
  });
});

it('drops source line numbers when serializing', () => {
  const log = 'INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:write\t1';
  const result = parseHistories(log, { name: 'h' });
  if (!result.ok || !result.histories[0]) throw new Error('The log failed to parse.');
  const { history } = result.histories[0];
  const reparsed = parseHistories(serializeHistory(history));
  const [op] = history.operations;
  expect(op?.line).toBe(1);
  const { line: _, ...rest } = op as HistoryOperation;
  expect(reparsed).toMatchObject({ histories: [{ history: { operations: [rest] } }] });
  expect(serializeHistory(history)).not.toContain('line');
});

describe('exportMermaid', () => {
  const common = { event: 1, at: 0, local: 0, cause: -1 };
  const [a, b] = [nodeId('a'), nodeId('b')];
  const message = { from: a, to: b, kind: 'ask; #1', nth: 1 };
  const entry = (id: number, node: string | null, rest: object) =>
    ({ ...common, id, node: node === null ? null : nodeId(node), ...rest }) as Entry;

  it('draws delivered, dropped and in-flight messages, and notes', () => {
    const trace = [
      entry(0, 'a', { type: 'invoked', op: 'o1', process: 'p', f: 'write', value: { x: '<b>' } }),
      entry(1, 'a', { type: 'sent', ...message, copy: 0, body: null }),
      entry(2, null, { type: 'duplicated', ...message, copy: 1, of: 0 }),
      entry(3, null, { type: 'duplicated', ...message, copy: 2, of: 0 }),
      entry(4, 'b', { type: 'delivered', ...message, copy: 1, body: null }),
      entry(5, null, { type: 'dropped', ...message, copy: 0, reason: 'lost', place: 0.5 }),
      entry(6, 'b', { type: 'timer set', name: 't', delayUs: 1 }),
      entry(7, 'b', { type: 'note', text: 'two\nlines' }),
    ];
    expect(exportMermaid(trace, [{ id: 'b', label: 'Ben: the 2nd' }, { id: 'a' }])).toBe(
      [
        'sequenceDiagram',
        '  participant n0 as Ben#58; the 2nd',
        '  participant n1 as a',
        '  Note over n1: p begins write #123;#34;x#34;#58;#34;#60;b#62;#34;#125;',
        '  n1->>n0: ask#59; #35;1',
        '  n1-xn0: ask#59; #35;1 (lost)',
        '  Note over n0: two lines',
        '  n1--)n0: ask#59; #35;1 (on its way)',
        '',
      ].join('\n'),
    );
  });

  it('emits only valid lines, with one arrow per delivered or dropped message', () => {
    fc.assert(
      fc.property(fc.constantFrom(...loadedScenarios), fc.nat(), faultSteps, (loaded, seed, steps) => {
        const { trace } = runWithFaults(loaded, seed, steps);
        const text = exportMermaid(trace, []);
        const [first, ...lines] = text.trimEnd().split('\n');
        expect(first).toBe('sequenceDiagram');
        const validLine =
          /^ {2}(?:participant n\d+ as |Note over n\d+: |n\d+(?:->>|-x|--\))n\d+: )(?:[^#;:<>"{}]|#\d+;)+$/;
        expect(lines.filter((line) => !validLine.test(line))).toEqual([]);
        const finishedCount = trace.filter(({ type }) => type === 'delivered' || type === 'dropped').length;
        expect(lines.filter((line) => /^ {2}n\d+(?:->>|-x)/.test(line))).toHaveLength(finishedCount);
      }),
      { numRuns: 40 },
    );
  });
});
