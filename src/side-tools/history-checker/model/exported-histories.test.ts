import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { History, HistoryOperation } from '#/engine/checkers';
import { buildExportHistory, buildHistory, getHistoryObject } from '#/engine/results/build-operation-history';
import { serializeHistory } from '#/engine/run-export/serialize-history';
import { loadedScenarios, runWithFaults } from '#/protocols/integration/scenario-runs.fixture';
import { parseHistories } from './parse-histories';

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
      isOpen: fc.boolean(),
    }),
    { maxLength: 12 },
  )
  .map((steps) =>
    steps.map(({ length, isOpen, key, ...op }, i) => ({
      ...op,
      ...(key === undefined ? {} : { key }),
      outcome: op.outcome as HistoryOperation['outcome'],
      start: 10 * i,
      end: isOpen && op.outcome !== 'ok' ? null : 10 * i + length,
    })),
  );

it('round-trips any history through JSON', () => {
  fc.assert(
    fc.property(fc.string(), value, operations, fc.boolean(), (name, initial, ops, hasReplicas) => {
      const history: History = {
        name,
        initial,
        operations: ops,
        ...(hasReplicas ? { replicas: { r1: [1], r2: initial } } : {}),
      };
      const result = parseHistories(serializeHistory(history, 'cas-register'));
      expect(result).toEqual({
        ok: true,
        format: 'json',
        histories: [
          {
            history,
            object: 'cas-register',
            objectSource: 'file',
            remarks: history.operations.some(({ outcome }) => outcome !== 'ok') ? expect.any(Array) : [],
          },
        ],
      });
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
        if (!history || !object) throw new Error('The protocol did not produce a history.');
        expect(parseHistories(serializeHistory(history, object))).toMatchObject({
          ok: true,
          histories: [{ history, object }],
        });
      },
    ),
    { numRuns: 40 },
  );
});

it('omits operations that the data type does not support, which would make the file invalid', async () => {
  const membershipScenario = loadedScenarios.find(({ scenario }) => scenario.name === 'raft-members');
  if (!membershipScenario) throw new Error('Scenario raft-members not found.');
  const { operations: ops } = runWithFaults(membershipScenario, 1, [], 400);
  expect(ops.map(({ f }) => f)).toEqual(['remove']);
  const [filtered, unfiltered] = [buildExportHistory, buildHistory].map(
    (build) => build('run', ops, membershipScenario.module) as History,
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
