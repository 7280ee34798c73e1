import { describe, expect, it } from 'vitest';
import { loadMutantScenario } from '#/catalogue/mutant-scenario';
import data from '#/catalogue/saga/scenarios/trip';
import { validateScenario } from '#/course/validate';
import { exploreScenario } from '#/scenario/explore';
import { runToEnd } from '#/scenario/finished-run';
import { fuzzScenario } from '#/scenario/fuzz';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { nodeId } from '#/sim';
import { MUTANTS } from './params';

const trip = schema.parse(data) as Scenario;
const module = await loadProtocol('saga');

const getResultText = (knobs: Variant['knobs'] = {}, variant: Variant = {}) => {
  const run = runToEnd(trip, module, { ...variant, knobs });
  return getResult(trip, module, { ...run, metrics: null })?.text;
};
const properties = ['all or nothing', 'the customer is told the truth'];

it('is well formed', () => {
  expect(validateScenario(trip, module)).toEqual([]);
});

describe('a trip', () => {
  it('is booked, or cancelled if the hotel is full', () => {
    expect(getResultText({ 'hotel-full': false })).toBe('Nora has a flight and a hotel.');
    expect(getResultText()).toBe('Nora was told “cancelled”. Nothing is booked.');
    expect(getResultText({ fails: false })).toBe('Nora has a flight, but no hotel.');
  });
  it('is booked after its cancellation if the airline forgets cancellations', () => {
    expect(getResultText({ late: 2 })).toBe('Nora was told “cancelled”. Nothing is booked.');
    expect(getResultText({ late: 2, remembers: false })).toBe(
      'Nora was told “cancelled”, but she has a flight.',
    );
    expect(getResultText({ late: 2, remembers: false, waits: 3 })).toBe(getResultText());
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

describe('in every schedule, with one lost message and one crash', () => {
  it.each([true, false])('satisfies both properties (hotel full: %s)', (lastRefuses) => {
    const result = exploreScenario(trip, module, { properties, variant: { params: { lastRefuses } } });
    expect(result).toMatchObject({ complete: true, violations: {} });
  });
});

describe('mutants', () => {
  it.each(Object.entries(MUTANTS))('%s is caught by fuzzing', async (mutant, { breaks }) => {
    const { scenario, variant } = (await loadMutantScenario(module, mutant)) ?? {
      scenario: trip,
      variant: {},
    };
    const search = fuzzScenario(scenario, module, { mutant, variant, schedules: 300, extraEvents: 0 });
    let next = search.next();
    while (!next.done) next = search.next();
    expect(next.value.counterexample?.property).toBe(breaks);
  });
});
