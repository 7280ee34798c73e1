import { describe, expect, it } from 'vitest';
import data from '#/catalogue/saga/scenarios/trip';
import { smallWorld } from '#/catalogue/small-world';
import { scenarioProblems } from '#/course/catalogue/sense';
import { exploreScenario } from '#/scenario/explore';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { searchScenario } from '#/scenario/search';
import { MUTANTS } from './precautions';

const trip = schema.parse(data) as Scenario;
const module = await loadProtocol('saga');

const says = (knobs: Variant['knobs'] = {}, more: Variant = {}) => {
  const run = finish(trip, module, { ...more, knobs });
  return resultAt(trip, module, { ...run, metrics: null })?.says;
};
const properties = ['all or nothing', 'the customer is told the truth'];

it('is well formed', () => {
  expect(scenarioProblems(trip, module)).toEqual([]);
});

describe('a trip', () => {
  it('is booked, or cancelled where the hotel is full', () => {
    expect(says({ 'hotel-full': false })).toBe('Nora has a flight and a hotel.');
    expect(says()).toBe('Nora was told “cancelled”. Nothing is booked.');
    expect(says({ fails: false })).toBe('Nora has a flight, but no hotel.');
  });
  it('is booked after it was cancelled, if the airline forgets', () => {
    expect(says({ late: 2 })).toBe('Nora was told “cancelled”. Nothing is booked.');
    expect(says({ late: 2, remembers: false })).toBe('Nora was told “cancelled”, but she has a flight.');
    expect(says({ late: 2, remembers: false, waits: 3 })).toBe(says());
  });
  it('is cancelled after a crash, if there is a log', () => {
    const crash = { at: 100_000, command: { verb: 'crash', node: 'site', disk: 'kept' } };
    const script = [crash, { at: 600_000, command: { verb: 'restart', node: 'site' } }] as never;
    expect(says({}, { script })).toBe('Nora was told “cancelled”. Nothing is booked.');
    expect(says({ log: false }, { script })).toBe('The site forgot Nora’s trip. She has a flight.');
  });
});

describe('in every schedule, with one lost message and one crash', () => {
  it.each([true, false])('keeps what it promises, the hotel being full: %s', (lastRefuses) => {
    const found = exploreScenario(trip, module, { properties, variant: { params: { lastRefuses } } });
    expect(found).toMatchObject({ complete: true, violations: {} });
  });
});

describe('each mistake', () => {
  it.each(Object.entries(MUTANTS))('%s is found by the search', async (mutant, { breaks }) => {
    const { scenario, variant } = (await smallWorld(module, mutant)) ?? { scenario: trip, variant: {} };
    const looking = searchScenario(scenario, module, { mutant, variant, schedules: 300, more: 0 });
    let next = looking.next();
    while (!next.done) next = looking.next();
    expect(next.value.found?.property).toBe(breaks);
  });
});
