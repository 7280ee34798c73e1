import { describe, expect, it } from 'vitest';
import data from '#/catalogue/or-set/scenarios/two-phones';
import { smallWorld } from '#/catalogue/small-world';
import { scenarioProblems } from '#/course/catalogue/sense';
import { checksOf } from '#/scenario/checks';
import { exploreScenario } from '#/scenario/explore';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { searchScenario } from '#/scenario/search';
import { MUTANTS } from './mistakes';

const phones = schema.parse(data) as Scenario;
const module = await loadProtocol('shared-list');
const properties = checksOf(phones, module);

const says = (knobs: Variant['knobs'] = {}, more: Variant = {}) => {
  const run = finish(phones, module, { ...more, knobs });
  return resultAt(phones, module, { ...run, metrics: null })?.says;
};

it('is well formed', () => {
  expect(scenarioProblems(phones, module)).toEqual([]);
});

describe('two offline edits', () => {
  it('are both kept where phones remember changes', () => {
    expect(says()).toBe('Both lists say ham. That is right.');
    expect(says({ sam: 0.6 })).toBe(says());
  });
  it('are lost, or come back, under the other rules', () => {
    expect(says({ merge: 'last writer wins' })).toBe(
      'Both lists say cheese and ham. But Kim deleted the cheese.',
    );
    expect(says({ merge: 'last writer wins', sam: 0.6 })).toBe('Both lists are empty. Missing: ham.');
    expect(says({ merge: 'last writer wins', offline: 0 })).toBe(says());
    expect(says({ merge: 'grow-only set', offline: 0 })).toBe(says({ merge: 'last writer wins' }));
  });
  it('a deletion deletes only what it has seen', () => {
    const command = { verb: 'invoke', node: 'sam', op: { f: 'add', value: 'cheese' } };
    const addedAt = (at: number) => says({}, { script: [{ at, command }] } as never);
    expect(addedAt(800_000)).toBe('Both lists say cheese and ham. That is right.');
    expect(addedAt(200_000)).toBe('Both lists say ham. That is right.');
  });
});

describe('in every schedule', () => {
  it('with a copied message and a crash, two phones keep what they promise', () => {
    expect(exploreScenario(phones, module, { properties })).toMatchObject({ complete: true, violations: {} });
  });
  it('three phones do, too', () => {
    const rules = phones.links[0]?.rules;
    const ann = { id: 'ann', role: 'replica', x: 50, y: 80 };
    const three = schema.parse({
      ...data,
      nodes: [...data.nodes, ann],
      links: [...data.links, ...['kim', 'sam'].map((id) => ({ between: [id, 'ann'], rules }))],
      durable: { ...data.durable, ann: data.durable.kim },
    }) as Scenario;
    const bounds = { maxDuplicated: 0, maxCrashes: 0 };
    const found = exploreScenario(three, module, { properties, bounds });
    expect(found).toMatchObject({ complete: true, violations: {} });
  });
});

describe('each mistake', () => {
  it.each(Object.entries(MUTANTS))('%s is found by the search', async (mutant, { breaks }) => {
    const { scenario, variant } = (await smallWorld(module, mutant)) ?? { scenario: phones, variant: {} };
    const looking = searchScenario(scenario, module, {
      mutant,
      variant,
      schedules: 200,
      more: 0,
      tries: 100,
    });
    let next = looking.next();
    while (!next.done) next = looking.next();
    expect(next.value.found?.property).toBe(breaks);
  });
});
