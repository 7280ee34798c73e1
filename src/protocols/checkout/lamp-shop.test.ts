import { describe, expect, it } from 'vitest';
import lampShop from '#/catalogue/checkout/scenarios/lamp-shop';
import { validateScenario } from '#/course/validate';
import { exploreScenario } from '#/scenario/explore';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('checkout');
const scenario = schema.parse(lampShop) as Scenario;

const getResultText = (knobs: Variant['knobs'] = {}, script: readonly object[] = []) => {
  const run = runToEnd(scenario, module, { knobs, script } as Variant);
  return getResult(scenario, module, { ...run, metrics: null })?.text;
};

it('has a valid scenario', () => expect(validateScenario(scenario, module)).toEqual([]));

describe('a crash between saving and notifying', () => {
  it('leaves an order without a parcel, or a parcel without an order', () => {
    expect(getResultText()).toBe('4 orders saved, 3 parcels sent.');
    expect(getResultText({ notification: 'before saving' })).toBe('3 orders saved, 4 parcels sent.');
    expect(getResultText({ down: 0 })).toBe('4 orders saved, 4 parcels sent.');
  });
  it('is harmless with an outbox', () => {
    expect(getResultText({ notification: 'outbox' })).toBe('4 orders saved, 4 parcels sent.');
  });
});

describe('the outbox', () => {
  const crashBeforeAck = [
    { at: 0, command: { verb: 'crash', node: 'shop', disk: 'kept', afterEffect: 0, on: 'shipped' } },
    { at: 1_500_000, command: { verb: 'restart', node: 'shop' } },
  ];
  it('resends a message if the shop crashes before recording the acknowledgement', () => {
    const knobs = { notification: 'outbox', down: 0 };
    expect(getResultText(knobs, crashBeforeAck)).toBe('4 orders saved, 5 parcels sent.');
    expect(getResultText({ ...knobs, deduplicates: true }, crashBeforeAck)).toBe(
      '4 orders saved, 4 parcels sent.',
    );
  });
  it('delivers every order over a lossy link', () => {
    expect(getResultText({ lost: 50 })).not.toBe('4 orders saved, 4 parcels sent.');
    expect(getResultText({ notification: 'outbox', deduplicates: true, lost: 50 })).toBe(
      '4 orders saved, 4 parcels sent.',
    );
  });
});

it('violates a different property in each design, over all schedules with one crash', () => {
  const findViolations = (params: Record<string, string | boolean>) => {
    const bounds = { ...scenario.explore, params: { ...scenario.explore?.params, ...params } };
    const result = exploreScenario({ ...scenario, explore: bounds as Scenario['explore'] }, module, {
      properties: ['every order has a parcel', 'every parcel has an order', 'no order has two parcels'],
    });
    expect(result.complete).toBe(true);
    return Object.keys(result.violations).sort();
  };
  expect(findViolations({})).toEqual(['every order has a parcel']);
  expect(findViolations({ notification: 'before saving' })).toEqual(['every parcel has an order']);
  expect(findViolations({ notification: 'outbox' })).toEqual(['no order has two parcels']);
  expect(findViolations({ notification: 'outbox', deduplicates: true })).toEqual([]);
});
