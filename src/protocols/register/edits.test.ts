import { expect, it } from 'vitest';
import type { ProtocolModule } from '../module';
import { dinnerPlan, shoppingList } from '.';
import { type Call, heal, isolateA, runCluster, type TimedCommand } from './cluster.fixture';

const defaults = {};
const versionVectors = { merge: 'siblings', versions: 'one per replica' };

function summarizeRun(
  module: ProtocolModule,
  params: Record<string, string | number | boolean>,
  calls: readonly Call[],
  commands: readonly TimedCommand[] = [],
) {
  const { view, operations, values } = runCluster(module, params, calls, commands);
  const summarizer = Object.values(module.summarizers ?? {})[0];
  const summary = summarizer?.summarize({ view, operations, load: null });
  expect(Object.keys(summarizer?.outcomes ?? {})).toContain(summary?.outcome);
  return { ...summary, replicaValues: values, nodeLabel: view.nodes.find(({ id }) => id === 'C')?.label };
}

const pizza: Call = [0, 'alice', 'choose', 'pizza'];
const sushi = (atMs: number): Call => [atMs, 'bob', 'choose', 'sushi'];
const tacos = (atMs: number): Call => [atMs, 'carol', 'choose', 'tacos'];

it('distinguishes a deliberately replaced plan from a lost update', () => {
  expect(summarizeRun(dinnerPlan, defaults, [])).toMatchObject({ outcome: 'no plan' });
  expect(summarizeRun(dinnerPlan, defaults, [pizza])).toMatchObject({
    outcome: 'one plan',
    nodeLabel: 'pizza (1)',
  });
  expect(summarizeRun(dinnerPlan, defaults, [pizza, sushi(5)])).toMatchObject({
    outcome: 'lost',
    values: { plan: 'sushi', lostPlans: 'Pizza', lostCount: 1 },
    nodeLabel: 'sushi (1)',
  });
  expect(summarizeRun(dinnerPlan, defaults, [pizza, sushi(50)])).toMatchObject({
    outcome: 'replaced',
    values: { plan: 'sushi', client: 'Bob', replaced: 'pizza', lostCount: 0, gapMs: 50 },
    nodeLabel: 'sushi (2)',
  });
  expect(summarizeRun(dinnerPlan, defaults, [pizza, sushi(3), tacos(6)])).toMatchObject({
    outcome: 'several lost',
  });
});

it('keeps concurrent plans as siblings with version vectors', () => {
  expect(summarizeRun(dinnerPlan, versionVectors, [pizza, sushi(5)])).toMatchObject({
    outcome: 'conflict',
    values: { plans: 2, allPlans: 'pizza and sushi' },
    nodeLabel: 'pizza or sushi',
  });
  expect(summarizeRun(dinnerPlan, versionVectors, [pizza, sushi(50)])).toMatchObject({
    outcome: 'replaced',
    nodeLabel: 'sushi (A1 B1)',
  });
  expect(summarizeRun(dinnerPlan, versionVectors, [pizza, sushi(5), tacos(100)])).toMatchObject({
    outcome: 'replaced',
    values: { client: 'Carol', replaced: 'pizza and sushi' },
    nodeLabel: 'tacos (A1 B1 C1)',
  });
});

it('appends to the current list and reports missing items', () => {
  const cheese: Call = [50, 'alice', 'add', 'cheese'];
  const tomatoes: Call = [100, 'bob', 'add', 'tomatoes'];
  const wallClock = { ...defaults, versions: 'wall clock' };
  const offline = [isolateA(10), heal(500)];
  expect(summarizeRun(shoppingList, wallClock, [])).toMatchObject({ outcome: 'nothing added' });
  expect(summarizeRun(shoppingList, wallClock, [cheese, tomatoes])).toMatchObject({
    outcome: 'complete',
    values: { list: 'flour, cheese, tomatoes', lostCount: 0 },
  });
  expect(summarizeRun(shoppingList, wallClock, [cheese, tomatoes], offline)).toMatchObject({
    outcome: 'missing',
    values: { list: 'flour, tomatoes', missing: 'cheese' },
  });
  expect(summarizeRun(shoppingList, wallClock, [cheese, tomatoes], [isolateA(10)])).toMatchObject({
    outcome: 'diverged',
  });
  const withSiblings = { ...defaults, merge: 'siblings' };
  expect(summarizeRun(shoppingList, withSiblings, [cheese, tomatoes], offline)).toMatchObject({
    outcome: 'complete',
    values: { list: 'flour, cheese, tomatoes', lostCount: 0 },
    nodeLabel: 'flour, cheese, tomatoes',
  });
  // The next edit merges the siblings.
  expect(
    summarizeRun(shoppingList, withSiblings, [cheese, tomatoes, [2000, 'carol', 'add', 'basil']], offline),
  ).toMatchObject({
    outcome: 'complete',
    replicaValues: expect.stringContaining('C flour, cheese, tomatoes, basil'),
  });
});

it('rejects plain writes', () => {
  expect(runCluster(dinnerPlan, defaults, [[0, 'alice', 'write', 'pizza']]).results).toEqual([
    'failed error "there is no write here"',
  ]);
});
