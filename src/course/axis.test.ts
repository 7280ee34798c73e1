import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createAxis, createTimeAxis } from './axis';
import { listTicks, roundStepUp } from './ticks';

test('rounds a step up to 1, 2 or 5 times a power of ten', () => {
  expect([0.03, 0.2, 0.7, 1, 1.1, 3, 12, 700].map(roundStepUp)).toEqual([0.05, 0.2, 1, 1, 2, 5, 20, 1000]);
  expect(roundStepUp((0.1 + 0.2) / 3), 'a rounding error').toBe(0.1);
  expect([0, Number.NaN, Number.POSITIVE_INFINITY].map(roundStepUp)).toEqual([1, 1, 1]);
});

test('lists the multiples of a step, without rounding errors', () => {
  expect(listTicks(0.05, 0.3, 0.1)).toEqual([0.1, 0.2, 0.3]);
  expect(listTicks(0, 600, 300), 'the nearest round step').toEqual([0, 200, 400, 600]);
  expect(listTicks(11, 19, 10), 'no multiple').toEqual([]);
});

test('never has more steps than its limit', () => {
  const value = fc.integer({ min: 1, max: 10_000_000 }).map((thousandths) => thousandths / 1000);
  fc.assert(
    fc.property(value, value, fc.integer({ min: 4, max: 8 }), (min, length, maxSteps) => {
      const { ticks } = createAxis(min, min + length, String, { maxSteps });
      expect(ticks.length).toBeGreaterThan(0);
      expect(ticks.length).toBeLessThanOrEqual(maxSteps + 1);
    }),
  );
});

test('keeps times between its margins, and labels them in one unit', () => {
  const { getPosition, ticks } = createTimeAxis(0, 2_000_000, { margin: 3 });
  expect([-1, 1_000_000, 9_000_000].map(getPosition)).toEqual([3, 50, 97]);
  expect(ticks.map(({ label }) => label)).toEqual(['0 s', '0.5 s', '1 s', '1.5 s', '2 s']);
  expect(createTimeAxis(0, 1_500_000).ticks.at(-1)).toEqual({ at: 100, label: '1,500 ms' });
});
