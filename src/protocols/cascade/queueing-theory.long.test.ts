/** Checks a single tier against queueing theory over millions of arrivals. Takes several minutes. */

import { expect, it } from 'vitest';
import { containsValue, getErlangWaitUs, simulateQueue } from './queue.fixture';

const MINUTE_MS = 60_000;

it('M/M/1 at ρ = 0.7: at least 19 of 20 confidence intervals contain the predicted wait, and at most 2 contain a value that is 5 % off', {
  timeout: 30 * MINUTE_MS,
}, () => {
  const queue = { interarrivalUs: 5000, workUs: 3500, workers: 1 };
  const predictedWaitUs = getErlangWaitUs(queue);
  const intervals = Array.from({ length: 20 }, (_, i) => simulateQueue(queue, 1_000_000, i + 1).interval);
  const countIntervalsContaining = (value: number): number =>
    intervals.filter((interval) => containsValue(interval, value)).length;
  expect(countIntervalsContaining(predictedWaitUs)).toBeGreaterThanOrEqual(19);
  expect(countIntervalsContaining(1.05 * predictedWaitUs)).toBeLessThanOrEqual(2);
  expect(countIntervalsContaining(0.95 * predictedWaitUs)).toBeLessThanOrEqual(2);
});
