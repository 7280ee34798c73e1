import { expect, it } from 'vitest';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import raftHalvesData from '#/protocols/raft/scenarios/raft-halves';
import raftRowData from '#/protocols/raft/scenarios/raft-row';
import raftRowLeasesData from '#/protocols/raft/scenarios/raft-row-leases';
import twoPhaseCommitTlaData from '#/protocols/two-phase-commit-tla/scenarios/two-phase-commit-tla';
import {
  formatModelCheckResult,
  type ModelCheckResult,
  resolveModelCheckConfig,
  runModelCheck,
} from '#/web/workers/model-check';
import { formatBounds } from './ModelCheckPanel';

const scenario: Scenario = schema.parse(twoPhaseCommitTlaData);
const identity = (name: string) => name;

it('finds the published number of two-phase commit states, all consistent', async () => {
  const result = await runModelCheck({ scenario });
  expect(result).toMatchObject({ states: 288, depth: 10, isComplete: true, violation: null });
  expect(formatModelCheckResult(result, identity)).toBe(
    'These are all: 288 states, up to 10 steps deep. In each of them it keeps “consistent”.',
  );
  expect(result.goals.map(({ holds }) => holds)).toEqual([true]);
});

it('finds a shortest counterexample for a mutant', async () => {
  const result = await runModelCheck({ scenario, mutant: 'prepared-may-abort' });
  expect(result.violation?.property).toBe('consistent');
  expect(result.violation?.steps.length).toBeGreaterThan(3);
  expect(result.goals).toEqual([]);
  expect(formatModelCheckResult(result, identity)).toMatch(
    /^“consistent” is broken after \d+ steps; \d+ states had/,
  );
});

it("uses a mutant's bounds only in the scenario that they are meant for", async () => {
  const rowScenario = schema.parse(raftRowData);
  const result = await runModelCheck({ scenario: rowScenario, mutant: 'counts-reachable' });
  expect(result.violation).toMatchObject({ property: 'state-machine safety' });
  const halvesScenario = schema.parse(raftHalvesData);
  const module = await loadProtocol('raft');
  expect(resolveModelCheckConfig(module, rowScenario, 'forgets-vote').bounds.maxCrashes).toBe(1);
  expect(resolveModelCheckConfig(module, halvesScenario, 'forgets-vote').bounds.maxCrashes).toBe(
    halvesScenario.explore?.maxCrashes,
  );
});

it('rejects an unknown property', async () => {
  await expect(runModelCheck({ scenario, property: 'luck' })).rejects.toThrow('no property "luck"');
});

it('rejects a mutant that reads a clock', async () => {
  const leaseScenario = schema.parse(raftRowLeasesData);
  const pending = runModelCheck({ scenario: leaseScenario, mutant: 'lease-without-margin' });
  await expect(pending).rejects.toThrow('model checking has no notion of time');
});

it('reports an incomplete search when a bound is reached', () => {
  const result: ModelCheckResult = {
    properties: ['p'],
    states: 5000,
    depth: 7,
    isComplete: false,
    violation: null,
    goals: [],
  };
  expect(formatModelCheckResult(result, identity)).toBe(
    'A bound was met after 5,000 states. In each of them it keeps “p”. States beyond that were not searched.',
  );
});

it('formatBounds lists the allowed faults', () => {
  expect(formatBounds({ maxLost: 0, maxDuplicated: 2, maxCrashes: 1 })).toBe(
    'no lost messages, at most 2 duplicated messages, at most one crash',
  );
  expect(formatBounds({ redelivers: true })).toBe(
    'no lost messages, any message again at any time, no crashes',
  );
});
