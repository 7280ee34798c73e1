/** Checks that correct Raft passes a long fuzzing run in each scenario that exposes one of its mutants. */

import { expect, it } from 'vitest';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { loadMutantScenario } from '#/engine/scenario/mutant-scenario';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { testSeed } from '#/engine/sim/testing/sample.fixture';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';
import { mutants } from './mutants';

const module = await loadProtocol('raft');
const setups = new Map<string, { scenario: Scenario; params: object }>();
for (const mutant of Object.keys(mutants)) {
  const setup = await loadMutantScenario(module, mutant, loadScenario);
  if (!setup) continue;
  const params = setup.variant.params ?? {};
  setups.set(`${setup.scenario.name} ${JSON.stringify(params)}`, {
    scenario: setup.scenario,
    params,
  });
}

it.each([...setups])('%s: passes 600 fault schedules', (_, { params, scenario }) => {
  const search = fuzzScenario(scenario, module, {
    variant: { params: { ...params } },
    schedules: 600,
    seed: testSeed,
  });
  let next = search.next();
  while (!next.done) next = search.next();
  expect(next.value).toMatchObject({ counterexample: null, schedules: 600, undecided: [] });
});
