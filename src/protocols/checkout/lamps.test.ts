import { describe, expect, it } from 'vitest';
import lampShop from '#/catalogue/checkout/scenarios/lamp-shop';
import { scenarioProblems } from '#/course/catalogue/sense';
import { exploreScenario } from '#/scenario/explore';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('checkout');
const scenario = schema.parse(lampShop) as Scenario;

const says = (knobs: Variant['knobs'] = {}, script: readonly object[] = []) => {
  const run = finish(scenario, module, { knobs, script } as Variant);
  return resultAt(scenario, module, { ...run, metrics: null })?.says;
};

it('is well formed', () => expect(scenarioProblems(scenario, module)).toEqual([]));

describe('a crash between the two steps', () => {
  it('leaves an order without a parcel, or a parcel without an order', () => {
    expect(says()).toBe('4 orders saved, 3 parcels sent.');
    expect(says({ tells: 'before saving' })).toBe('3 orders saved, 4 parcels sent.');
    expect(says({ down: 0 })).toBe('4 orders saved, 4 parcels sent.');
  });
  it('does no harm if the message is saved with the order', () => {
    expect(says({ tells: 'outbox' })).toBe('4 orders saved, 4 parcels sent.');
  });
});

describe('the outbox', () => {
  const crashBeforeNoting = [
    { at: 0, command: { verb: 'crash', node: 'shop', disk: 'kept', afterEffect: 0, on: 'shipped' } },
    { at: 1_500_000, command: { verb: 'restart', node: 'shop' } },
  ];
  it('sends a message again if the shop crashes before it has noted the answer', () => {
    const knobs = { tells: 'outbox', down: 0 };
    expect(says(knobs, crashBeforeNoting)).toBe('4 orders saved, 5 parcels sent.');
    expect(says({ ...knobs, recognises: true }, crashBeforeNoting)).toBe('4 orders saved, 4 parcels sent.');
  });
  it('gets every order to the warehouse over a link that loses messages', () => {
    expect(says({ lost: 50 })).not.toBe('4 orders saved, 4 parcels sent.');
    expect(says({ tells: 'outbox', recognises: true, lost: 50 })).toBe('4 orders saved, 4 parcels sent.');
  });
});

it('breaks other promises in each design, in all schedules with one crash', () => {
  const broken = (params: Record<string, string | boolean>) => {
    const bounds = { ...scenario.explore, params: { ...scenario.explore?.params, ...params } };
    const found = exploreScenario({ ...scenario, explore: bounds as Scenario['explore'] }, module, {
      properties: ['every order has a parcel', 'every parcel has an order', 'no order has two parcels'],
    });
    expect(found.complete).toBe(true);
    return Object.keys(found.violations).sort();
  };
  expect(broken({})).toEqual(['every order has a parcel']);
  expect(broken({ tells: 'before saving' })).toEqual(['every parcel has an order']);
  expect(broken({ tells: 'outbox' })).toEqual(['no order has two parcels']);
  expect(broken({ tells: 'outbox', recognises: true })).toEqual([]);
});
