/** Like `overload-recovery.long.test.ts`, with a 10 s slowdown in a 60 s run, on three seeds. */

import { expect, it } from 'vitest';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { measureGoodput } from './overload.fixture';

const seeds = sample([1, 2, 3], 3);
const getFinalGoodputs = (params: Record<string, string | number | boolean>): number[] =>
  seeds.map((seed) => Math.round(measureGoodput({ params, seed, fromS: 10, toS: 20, untilS: 60 }).after));

it('answers nothing 40 s after the database recovers, at 2,000 calls per second without a budget', () => {
  expect(getFinalGoodputs({})).toEqual(seeds.map(() => 0));
});

it('recovers at 2,000 calls per second with a budget', () => {
  expect(Math.min(...getFinalGoodputs({ budget: true }))).toBeGreaterThan(1900);
});

it('stays overloaded at 2,600 calls per second with a budget, in FIFO order', () => {
  expect(getFinalGoodputs({ callsPerSecond: 2600, budget: true })).toEqual(seeds.map(() => 0));
});

it('recovers at 2,600 calls per second with a budget, in LIFO order', () => {
  const params = { callsPerSecond: 2600, budget: true, order: 'last in, first out' };
  expect(Math.min(...getFinalGoodputs(params))).toBeGreaterThan(2450);
});
