import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { scenarioProblems } from '#/course/catalogue/sense';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { decided } from './lieutenant';
import type { Order } from './order';

const module = await loadProtocol('generals');
const scenario = schema.parse(await scenarioLoaders['pay-or-not']()) as Scenario;

const says = (knobs: Variant['knobs'] = {}, world = scenario) =>
  resultAt(world, module, { ...finish(world, module, { knobs }), metrics: null })?.says;

it('is well formed', () => expect(scenarioProblems(scenario, module)).toEqual([]));

it('says what has come of a run in at most 60 characters, at every moment', () => {
  const every = [0, 5_000, 12_000, 18_000, 25_000, 28_000];
  for (const fourth of [false, true]) {
    const told = every.map((atUs) => says({ fourth }, { ...scenario, stop: { atUs } }));
    expect(told.filter((text = '') => text.length > 60 || /[{}]|undefined/.test(text))).toEqual([]);
  }
});

describe('a commander that lies to one of its lieutenants', () => {
  it('splits two of them, whichever of them lies; with a third or with signatures they agree', () => {
    expect(says()).toBe('B pays, and C doesn’t pay.');
    expect(says({ fourth: true })).toBe('B, C and D pay. They agree, although A lied.');
    expect(says({ fourth: true, 'a-lies': 'D' })).toBe('B, C and D pay. They agree, although A lied.');
    expect(says({ signed: true })).toBe('B and C don’t pay. They agree, although A lied.');
  });
});

describe('a lieutenant that lies', () => {
  const lies = { 'a-lies': 'nobody', 'c-lies': 'C to B' };
  it('is not believed, unless a server in doubt does nothing', () => {
    expect(says(lies)).toBe('B pays, as A said.');
    expect(says({ ...lies, signed: true, 'in-doubt': 'don’t pay' })).toBe('B pays, as A said.');
    expect(says({ ...lies, 'in-doubt': 'don’t pay' })).toBe('A said “pay”, but B doesn’t pay.');
    expect(says({ ...lies, fourth: true })).toBe('B and D pay, as A said.');
  });
  it('can split four servers together with the commander', () => {
    expect(says({ ...lies, fourth: true, 'a-lies': 'D' })).toBe('D pays, and B doesn’t pay.');
  });
});

it('leaves no rule that saves three, whatever a lieutenant does with what it was told and what it heard', () => {
  const both = [false, true];
  // A rule answers four cases: what the commander said, and what it is said to have told the other.
  const rules = Array.from({ length: 16 }, (_, bits) => (told: boolean, heard: boolean): boolean => {
    const place = (told ? 2 : 0) + (heard ? 1 : 0);
    return Math.floor(bits / 2 ** place) % 2 === 1;
  });
  const works = rules.flatMap((b) =>
    rules.filter((c) => {
      const agree = both.every((one) => both.every((other) => b(one, other) === c(other, one)));
      const obey = both.every((order) =>
        both.every((lie) => b(order, lie) === order && c(order, lie) === order),
      );
      return agree && obey;
    }),
  );
  expect(works).toEqual([]);
});

it('lets three votes outvote any single lie', () => {
  const order = (pays: boolean): Order => ({ pays, signature: 'none' });
  const given = { signed: false, inDoubt: 'do as told' };
  for (const pays of [false, true])
    for (const lie of [false, true])
      expect(decided(order(pays), [order(pays), order(lie)], given)).toBe(pays);
});
