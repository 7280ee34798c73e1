/** Fuzzes correct Raft at length in the scenarios that expose its mutants. */

import { expect, it, vi } from 'vitest';
import { loadMutantScenario } from '#/catalogue/mutant-scenario';
import { fuzzScenario } from '#/scenario/fuzz';
import { loadProtocol } from '#/scenario/protocol';
import type { Scenario } from '#/scenario/schema/scenario';
import { mutants } from './mutants';

vi.setConfig({ testTimeout: 600_000 });

const module = await loadProtocol('raft');
const instances = new Map<string, { scenario: Scenario; params: object }>();
for (const mutant of Object.keys(mutants)) {
  const instance = await loadMutantScenario(module, mutant);
  if (!instance) continue;
  const params = instance.variant.params ?? {};
  instances.set(`${instance.scenario.name} ${JSON.stringify(params)}`, {
    scenario: instance.scenario,
    params,
  });
}

it.each([...instances])('%s: passes 3,000 fault schedules', (_, { params, scenario }) => {
  const search = fuzzScenario(scenario, module, { variant: { params: { ...params } }, schedules: 3_000 });
  let next = search.next();
  while (!next.done) next = search.next();
  expect(next.value).toMatchObject({ counterexample: null, schedules: 3_000, undecided: [] });
});
