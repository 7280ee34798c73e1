import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import { adapt } from '#/engine/scenario/builders';
import { loadMutantScenario } from '#/engine/scenario/mutant-scenario';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';
import { MUTANTS } from './mutants';
import scenarioData from './scenarios/sagas';

const trip = schema.parse(
  adapt(scenarioData, { knobs: { late: { default: 0 }, remembers: { default: true } } }),
) as Scenario;
const module = await loadProtocol('sagas');

const properties = ['all or nothing', 'the customer is told the truth'];

it('has a valid scenario', () => {
  expect(validateScenario(trip, module)).toEqual([]);
});

describe('model checking with one lost message and one crash', () => {
  it.each([true, false])('satisfies both properties (hotel full: %s)', (lastServiceRejects) => {
    const result = exploreScenario(trip, module, { properties, variant: { params: { lastServiceRejects } } });
    expect(result).toMatchObject({ complete: true, violations: {} });
  });
});

describe('mutants', () => {
  it.each(Object.entries(MUTANTS))('%s is caught by fuzzing', async (mutant, { breaks }) => {
    const { scenario, variant } = (await loadMutantScenario(module, mutant, loadScenario)) ?? {
      scenario: trip,
      variant: {},
    };
    const fuzzer = fuzzScenario(scenario, module, { mutant, variant, schedules: 300, extraEvents: 0 });
    let step = fuzzer.next();
    while (!step.done) step = fuzzer.next();
    expect(step.value.counterexample?.property).toBe(breaks);
  });
});
