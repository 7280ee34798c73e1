import { describe, expect, it } from 'vitest';
import { getCaseCount } from '#/engine/sim/testing/sample.fixture';
import { type ObjectName, objectNames } from '../names';
import { getSequentialObject } from '../object-specs';
import type { History, HistoryOperation } from '../operation-history';
import {
  createRng,
  type HistoryShape,
  nonEmptyInitialValues,
  randomHistory,
} from '../random-histories.fixture';
import { bruteForceLinearizable } from './brute-force.fixture';
import { checkLinearizable } from './check-linearizable';
import { DependencyGraph } from './dependency-graph';

const HISTORY_COUNT = getCaseCount(400);

const generateHistory = (name: ObjectName, seed: number, overrides: Partial<HistoryShape> = {}) =>
  randomHistory(name, seed, {
    unknownPercent: 25,
    operations: 9,
    initial: seed % 4 === 0 ? nonEmptyInitialValues[name] : null,
    ...overrides,
  });

const selectOperations = (history: History, indices: readonly number[]): History => ({
  ...history,
  operations: indices.map((index) => history.operations[index] as HistoryOperation),
});

function buildGraph(
  { operations, initial }: History,
  name: ObjectName,
): { graph: DependencyGraph; all: number[] } {
  const nonFailed = operations.flatMap((op, index) => (op.outcome === 'failed' ? [] : [index]));
  const dependencies = getSequentialObject(name).getDependencies(
    nonFailed.map((index) => operations[index] as HistoryOperation),
    initial,
  );
  const dependenciesByIndex = operations.map((): readonly number[] => []);
  nonFailed.forEach((index, position) => {
    dependenciesByIndex[index] = (dependencies[position] ?? []).map((other) => nonFailed[other] as number);
  });
  return { graph: new DependencyGraph(operations, dependenciesByIndex), all: nonFailed };
}

describe.each(objectNames)('counterexamples for a %s', (name) => {
  it('are violations, and become legal if any operation is removed with its dependents', () => {
    let violationCount = 0;
    for (let seed = 0; seed < HISTORY_COUNT; seed++) {
      const history = generateHistory(name, seed);
      const { verdict, operations } = checkLinearizable(history, name);
      if (verdict !== 'violated') continue;
      violationCount++;
      const { graph } = buildGraph(history, name);
      const retained = graph.getClosure(operations);
      const requiredOps = operations.filter((op) =>
        bruteForceLinearizable(selectOperations(history, graph.removeWithDependents(retained, [op])), name),
      );
      const actual = {
        isLegal: bruteForceLinearizable(selectOperations(history, operations), name),
        requiredOps,
      };
      if (actual.isLegal || requiredOps.length < operations.length) {
        expect({ history, ...actual }).toEqual({ history, isLegal: false, requiredOps: operations });
      }
    }
    expect(violationCount).toBeGreaterThan(HISTORY_COUNT / 10);
  });

  it('cannot be found in a legal history, whose dependency-closed subsets are all legal', () => {
    let subsetCount = 0;
    for (let seed = 0; seed < HISTORY_COUNT; seed++) {
      const history = generateHistory(name, seed, { falsifiedPercent: 0 });
      if (!bruteForceLinearizable(history, name)) expect(history).toBeNull();
      const { graph, all } = buildGraph(history, name);
      const rng = createRng(seed);
      for (let retained = graph.getClosure(all); retained.size > 1; subsetCount++) {
        const keys = [...retained.keys()];
        const remaining = graph.removeWithDependents(retained, [keys[rng(keys.length)] as number]);
        if (!bruteForceLinearizable(selectOperations(history, remaining), name))
          expect({ history, remaining }).toBeNull();
        retained = graph.getClosure(remaining);
      }
    }
    expect(subsetCount).toBeGreaterThan(HISTORY_COUNT);
  });
});

it('reports only the two releases when a lock is released twice at the end of a long history', () => {
  const lockOperations = Array.from({ length: 40 }, (_, i): HistoryOperation => {
    const type = i % 2 === 0 ? 'acquire' : 'release';
    return { process: `${(i >> 1) % 4}`, type, start: 2 * i, end: 2 * i + 1, outcome: 'ok' };
  });
  const secondRelease: HistoryOperation = {
    process: '1',
    type: 'release',
    start: 90,
    end: 91,
    outcome: 'ok',
  };
  const check = (operations: readonly HistoryOperation[]) =>
    checkLinearizable({ name: 'lock', initial: null, operations }, 'mutex');
  expect(check(lockOperations).verdict).toBe('ok');
  expect(check([...lockOperations, secondRelease])).toMatchObject({
    verdict: 'violated',
    operations: [39, 40],
  });
  const openAcquire: HistoryOperation = {
    process: '9',
    type: 'acquire',
    start: 80,
    end: null,
    outcome: 'unknown',
  };
  expect(check([...lockOperations, secondRelease, openAcquire]).verdict).toBe('ok');
});
