import { describe, expect, it } from 'vitest';
import { loadMutantScenario } from '#/catalogue/mutant-scenario';
import scenarioData from '#/catalogue/saga/scenarios/trip';
import { validateScenario } from '#/course/validate';
import { exploreScenario } from '#/scenario/explore';
import { fuzzScenario } from '#/scenario/fuzz';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { MUTANTS } from './mutants';

const trip = schema.parse(scenarioData) as Scenario;
const module = await loadProtocol('saga');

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
    const { scenario, variant } = (await loadMutantScenario(module, mutant)) ?? {
      scenario: trip,
      variant: {},
    };
    const fuzzer = fuzzScenario(scenario, module, { mutant, variant, schedules: 300, extraEvents: 0 });
    let step = fuzzer.next();
    while (!step.done) step = fuzzer.next();
    expect(step.value.counterexample?.property).toBe(breaks);
  });
});
