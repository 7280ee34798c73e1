import { describe, expect, it } from 'vitest';
import { loadMutantScenario } from '#/catalogue/mutant-scenario';
import scenarioData from '#/catalogue/saga/scenarios/trip';
import { validateScenario } from '#/course/validate';
import { exploreScenario } from '#/scenario/explore';
import { runToEnd } from '#/scenario/finished-run';
import { fuzzScenario } from '#/scenario/fuzz';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { nodeId } from '#/sim';
import { MUTANTS } from './mutants';

const trip = schema.parse(scenarioData) as Scenario;
const module = await loadProtocol('saga');

const getResultText = (knobs: Variant['knobs'] = {}, variant: Variant = {}) => {
  const run = runToEnd(trip, module, { ...variant, knobs });
  return getResult(trip, module, { ...run, metrics: null })?.text;
};
const properties = ['all or nothing', 'the customer is told the truth'];

it('has a valid scenario', () => {
  expect(validateScenario(trip, module)).toEqual([]);
});

describe('a trip', () => {
  it('is booked, or cancelled if the hotel is full', () => {
    expect(getResultText({ 'hotel-full': false })).toBe('Nora has a flight and a hotel.');
    expect(getResultText()).toBe('Nora was told “cancelled”. Nothing is booked.');
    expect(getResultText({ compensates: false })).toBe('Nora has a flight, but no hotel.');
  });
  it('ends up booked if a request arrives after its compensation and the service forgets compensations', () => {
    expect(getResultText({ late: 2 })).toBe('Nora was told “cancelled”. Nothing is booked.');
    expect(getResultText({ late: 2, remembers: false })).toBe(
      'Nora was told “cancelled”, but she has a flight.',
    );
    expect(getResultText({ late: 2, remembers: false, timeout: 3 })).toBe(getResultText());
  });
  it('is cancelled after a crash only if the coordinator keeps a log', () => {
    const node = nodeId('site');
    const script: Variant['script'] = [
      { at: 100_000, command: { verb: 'crash', node, disk: 'kept' } },
      { at: 600_000, command: { verb: 'restart', node } },
    ];
    expect(getResultText({}, { script })).toBe('Nora was told “cancelled”. Nothing is booked.');
    expect(getResultText({ log: false }, { script })).toBe('The site forgot Nora’s trip. She has a flight.');
  });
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
