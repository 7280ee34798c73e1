import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { scenarioProblems } from '#/course/catalogue/sense';
import { exploreScenario } from '#/scenario/explore';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('lease');
const scenario = schema.parse(await scenarioLoaders['last-table']()) as Scenario;

const says = (knobs: Variant['knobs'], more: Variant = {}, world = scenario) => {
  const run = finish(world, module, { ...more, knobs });
  return resultAt(world, module, { ...run, metrics: null })?.says;
};

it('is well formed', () => expect(scenarioProblems(scenario, module)).toEqual([]));

it('says what has come of a run in at most 60 characters, at every moment', () => {
  const told = Array.from({ length: 100 }, (_, i) =>
    says({}, {}, { ...scenario, stop: { atUs: (i + 1) * 70_000 } }),
  );
  expect(told.filter((text = '') => text.length > 60 || /[{}]|undefined/.test(text))).toEqual([]);
});

describe('a server that freezes while it is in charge', () => {
  it('books a table that is taken, if it sleeps longer than its lease', () => {
    expect(says({})).toBe('Booked twice: by B for Bob, by A for Nora.');
    const once = 'The table is booked once: by A for Nora.';
    expect([says({ freeze: 2 }), says({ lease: 10 }), says({ freeze: 0 })]).toEqual([once, once, once]);
  });
  it('is stopped by the storage, or by its own clock if that is all that is late', () => {
    for (const knobs of [
      { checks: 'all numbers' },
      { checks: 'numbers of writes' },
      { checks: 'free table' },
      { looks: true },
    ])
      expect(says(knobs)).toBe('The table is booked once: by B for Bob.');
  });
});

it('can book twice in some schedule, unless all numbers are checked, or the table itself', () => {
  const broken = (checks: string) => {
    const explore = { ...scenario.explore, params: { checks } } as Scenario['explore'];
    const found = exploreScenario({ ...scenario, explore }, module, {
      properties: Object.keys(module.properties),
    });
    return { complete: found.complete, broken: Object.keys(found.violations) };
  };
  const twice = { complete: true, broken: ['the table is booked at most once'] };
  expect([broken('nothing'), broken('numbers of writes')]).toEqual([twice, twice]);
  const never = { complete: true, broken: [] };
  expect([broken('all numbers'), broken('free table')]).toEqual([never, never]);
});
