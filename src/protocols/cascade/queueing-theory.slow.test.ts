/** Checks a single tier against queueing theory, with 99 % confidence intervals. */

import { describe, expect, it } from 'vitest';
import { findBrokenLaws } from './accounting.fixture';
import {
  containsValue,
  getConfidenceInterval,
  getErlangWaitUs,
  type Queue,
  simulateQueue,
} from './queue.fixture';

describe('Erlang’s formula', () => {
  it('equals ρ / (μ − λ) for one worker', () => {
    expect(getErlangWaitUs({ interarrivalUs: 5000, workUs: 3500, workers: 1 })).toBeCloseTo(
      0.7 / (1 / 3500 - 1 / 5000),
      6,
    );
  });
  it('equals a third of the service time for two workers at half load', () => {
    // With two workers and an offered load of 1, the probability of waiting is 1/3, and the spare capacity is
    // one worker's rate.
    expect(getErlangWaitUs({ interarrivalUs: 600, workUs: 600, workers: 2 })).toBeCloseTo(200, 6);
  });
});

it('computes Student’s interval for twenty batch means', () => {
  const { mean, halfWidth } = getConfidenceInterval(
    Array.from({ length: 20 }, (_, i) => (i % 2 === 0 ? 1 : 3)),
  );
  expect([mean, halfWidth]).toEqual([2, 2.861 * Math.sqrt(20 / 19 / 20)]);
});

const queues: readonly (readonly [string, Queue])[] = [
  ['M/M/1, ρ = 0.5', { interarrivalUs: 4000, workUs: 2000, workers: 1 }],
  ['M/M/1, ρ = 0.7', { interarrivalUs: 5000, workUs: 3500, workers: 1 }],
  ['M/M/3, ρ = 0.8', { interarrivalUs: 2000, workUs: 4800, workers: 3 }],
  ['M/M/8, ρ = 0.8', { interarrivalUs: 2000, workUs: 12_800, workers: 8 }],
];

describe.each(queues)('%s, with 100,000 arrivals', (_, queue) => {
  const { interval, view, pool, counters } = simulateQueue(queue, 100_000, 24);
  it('has a confidence interval that contains Erlang’s mean wait and excludes values a third higher or lower', () => {
    const predictedWaitUs = getErlangWaitUs(queue);
    expect(containsValue(interval, predictedWaitUs)).toBe(true);
    expect(containsValue(interval, 1.34 * predictedWaitUs)).toBe(false);
    expect(containsValue(interval, 0.66 * predictedWaitUs)).toBe(false);
  });
  it('satisfies L = λW exactly, counting unfinished jobs', () => {
    expect(findBrokenLaws(view)).toEqual([]);
    // The time integral of the queue length equals the total wait, except for the wait of jobs that are still
    // queued.
    const queueLengthIntegralUs = pool.jobIntegralUs - pool.busyIntegralUs;
    expect(Math.abs(queueLengthIntegralUs - counters.waitedUs)).toBeLessThanOrEqual(
      pool.queue.length * view.at,
    );
    expect(Math.abs(queueLengthIntegralUs / counters.waitedUs - 1)).toBeLessThan(0.001);
  });
  it('has the predicted utilization', () => {
    const utilization = queue.workUs / queue.interarrivalUs / queue.workers;
    expect(pool.busyIntegralUs / pool.updatedAtUs / queue.workers).toBeCloseTo(utilization, 1);
  });
});

it('halves the mean wait with constant service times (M/D/1)', () => {
  const queue = { interarrivalUs: 5000, workUs: 3500, workers: 1 };
  const { interval } = simulateQueue(queue, 100_000, 24, 'constant');
  expect(containsValue(interval, getErlangWaitUs(queue))).toBe(false);
  expect(containsValue(interval, getErlangWaitUs(queue) / 2)).toBe(true);
});
