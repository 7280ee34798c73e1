/** Checks a single tier against queueing theory over millions of arrivals. */

import { expect, it } from 'vitest';
import { containsValue, getErlangWaitUs, simulateQueue } from './queue.fixture';

it('M/M/1 at ρ = 0.7: at least 4 of 5 confidence intervals contain the predicted wait, and at most 2 contain a value that is 5 % off', () => {
  const queue = { interarrivalUs: 5000, workUs: 3500, workers: 1 };
  const predictedWaitUs = getErlangWaitUs(queue);
  const intervals = Array.from({ length: 5 }, (_, i) => simulateQueue(queue, 1_000_000, i + 1).interval);
  const countIntervalsContaining = (value: number): number =>
    intervals.filter((interval) => containsValue(interval, value)).length;
  expect(countIntervalsContaining(predictedWaitUs)).toBeGreaterThanOrEqual(4);
  expect(countIntervalsContaining(1.05 * predictedWaitUs)).toBeLessThanOrEqual(2);
  expect(countIntervalsContaining(0.95 * predictedWaitUs)).toBeLessThanOrEqual(2);
});
