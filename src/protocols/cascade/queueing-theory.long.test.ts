/** Checks a single tier against queueing theory over millions of arrivals. Takes several minutes. */

import { expect, it } from 'vitest';
import { covers, getErlangWaitUs, simulateQueue } from './queue.fixture';

const MINUTES = 60_000;

it('M/M/1 at ρ = 0.7: at least 19 of 20 intervals cover ρ / (μ − λ), and almost none a value 5 % off', {
  timeout: 30 * MINUTES,
}, () => {
  const queue = { interarrivalUs: 5000, workUs: 3500, workers: 1 };
  const theory = getErlangWaitUs(queue);
  const intervals = Array.from({ length: 20 }, (_, i) => simulateQueue(queue, 1_000_000, i + 1).interval);
  const countCovering = (value: number): number =>
    intervals.filter((interval) => covers(interval, value)).length;
  expect(countCovering(theory)).toBeGreaterThanOrEqual(19);
  expect(countCovering(1.05 * theory)).toBeLessThanOrEqual(2);
  expect(countCovering(0.95 * theory)).toBeLessThanOrEqual(2);
});
