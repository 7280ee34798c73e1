/**
 * Tests metastable overload and its remedies. The database can serve 3,333 requests per second, and users
 * make 2,000 or 2,600 calls. A 10 % retry budget at each of three tiers amplifies that by at most 1.1³ =
 * 1.331. `overload-full.long.test.ts` repeats this for the lesson's full duration.
 */

import { describe, expect, it } from 'vitest';
import { measureGoodput } from './overload.fixture';

const measureShortSlowdown = (params: Record<string, string | number | boolean>) =>
  measureGoodput({ params, seed: 1, fromS: 1, toS: 3, untilS: 12 });

describe('2,000 calls per second', () => {
  it('stays overloaded by retries long after the database recovers', () => {
    const { before, during, after, violated } = measureShortSlowdown({});
    expect(before).toBeGreaterThan(1800);
    expect(during).toBeLessThan(100);
    expect(after).toBe(0);
    expect(violated).toEqual([]);
  });
  it.each([
    ['with a budget, since 2,662 requests are within capacity', { budget: true }],
    ['without retries', { retries: 0 }],
    ['with breakers', { breaker: true }],
    ['in LIFO order', { order: 'last in, first out' }],
    ['with queues that are shorter than the timeout', { queueCapacity: 100 }],
  ])('recovers %s', (_, params) => {
    expect(measureShortSlowdown(params).after).toBeGreaterThan(1900);
  });
});

describe('2,600 calls per second, with a budget that allows 3,461', () => {
  const params = { callsPerSecond: 2600, budget: true };
  it('stays overloaded by expired work in FIFO order', () => {
    const { before, after, violated } = measureShortSlowdown(params);
    expect(before).toBeGreaterThan(2300);
    expect(after).toBe(0);
    expect(violated).toEqual([]);
  });
  it.each([
    ['in LIFO order', { order: 'last in, first out' }],
    ['with load shedding', { propagatesDeadline: true, shedsExpired: true }],
    ['without retries', { retries: 0 }],
  ])('recovers %s', (_, change) => {
    expect(measureShortSlowdown({ ...params, ...change }).after).toBeGreaterThan(2450);
  });
});
