import { expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import lampShop from './scenarios/outbox';

const module = await loadProtocol('checkout');
const scenario = schema.parse(lampShop) as Scenario;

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
