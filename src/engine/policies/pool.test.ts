import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  admitJob,
  createPool,
  finishJob,
  type Job,
  type Pool,
  type PoolPolicy,
  QUEUE_ORDERS,
  startJobs,
  updateIntegrals,
} from './pool';
import { satisfiesLittlesLaw } from './pool.fixture';

const createPolicy = (changes: Partial<PoolPolicy> = {}): PoolPolicy => ({
  workers: 1,
  queueCapacity: 2,
  order: 'first in, first out',
  shedsExpired: false,
  ...changes,
});
const createJob = (id: string, arrivedUs: number, deadline: number | null = null): Job => ({
  id,
  arrivedUs,
  deadline,
});
const formatIds = (jobs: readonly Job[]): string => jobs.map(({ id }) => id).join(' ');

/** Submits jobs a to d, at times 0 to 3, to one worker with a queue capacity of two. */
function createLoadedPool(changes: Partial<PoolPolicy> = {}) {
  const [pool, poolPolicy] = [createPool(0), createPolicy(changes)];
  const admissions = ['a', 'b', 'c', 'd'].map((id, at) => {
    const admission = admitJob(pool, poolPolicy, createJob(id, at, at + 6));
    startJobs(pool, poolPolicy, at);
    return admission;
  });
  return { pool, rules: poolPolicy, admissions };
}

describe('a pool with one worker and a queue capacity of two', () => {
  it('starts the first job, queues two and rejects the fourth', () => {
    const { pool, admissions } = createLoadedPool();
    expect(admissions).toEqual(['admitted', 'admitted', 'admitted', 'full']);
    expect([pool.busy, formatIds(pool.queue), pool.rejectedFull]).toEqual([1, 'b c', 1]);
  });
  it('admits a job for an idle worker even with no queue', () => {
    expect(createLoadedPool({ queueCapacity: 0 }).admissions).toEqual(['admitted', 'full', 'full', 'full']);
  });
  it.each([
    ['first in, first out', 'b'],
    ['last in, first out', 'c'],
  ] as const)('%s: starts %s next', (order, next) => {
    const { pool, rules } = createLoadedPool({ order });
    expect(finishJob(pool, 'a', 5)?.id).toBe('a');
    expect(formatIds(startJobs(pool, rules, 5).started)).toBe(next);
  });
  it('counts expired jobs as wasted, or sheds them if configured', () => {
    const withoutShedding = createLoadedPool();
    finishJob(withoutShedding.pool, 'a', 7);
    expect(formatIds(startJobs(withoutShedding.pool, withoutShedding.rules, 7).started)).toBe('b');
    expect(withoutShedding.pool.wasted).toBe(1);
    const withShedding = createLoadedPool({ shedsExpired: true });
    finishJob(withShedding.pool, 'a', 5);
    startJobs(withShedding.pool, withShedding.rules, 5);
    finishJob(withShedding.pool, 'b', 8);
    const { started, shed } = startJobs(withShedding.pool, withShedding.rules, 8);
    expect([formatIds(started), formatIds(shed), withShedding.pool.rejectedLate]).toEqual(['', 'c', 1]);
    expect(admitJob(withShedding.pool, withShedding.rules, createJob('e', 9, 9))).toBe('late');
  });
  it('sheds jobs with too little time left', () => {
    const startWithMinRemaining = (minRemainingUs: number) => {
      const { pool, rules } = createLoadedPool({ shedsExpired: true, minRemainingUs });
      finishJob(pool, 'a', 3);
      return startJobs(pool, rules, 3);
    };
    // The deadline of b is 7, and that of c is 8.
    expect(formatIds(startWithMinRemaining(3).started)).toBe('b');
    expect([formatIds(startWithMinRemaining(4).shed), formatIds(startWithMinRemaining(4).started)]).toEqual([
      'b',
      'c',
    ]);
    expect(formatIds(startWithMinRemaining(5).shed)).toBe('b c');
  });
  it('ignores finishing a job that is not running', () => {
    const { pool } = createLoadedPool();
    expect(finishJob(pool, 'b', 5)).toBeUndefined();
    expect(pool.busy).toBe(1);
  });
  it('starts no job beyond a reduced worker count, but lets running jobs finish', () => {
    const { pool, rules } = createLoadedPool({ workers: 2 });
    finishJob(pool, 'a', 5);
    expect(formatIds(startJobs(pool, { ...rules, workers: 1 }, 5).started)).toBe('');
    expect(pool.busy).toBe(1);
  });
});

function checkLittlesLaw(pool: Pool, nowUs: number): boolean {
  updateIntegrals(pool, nowUs);
  return satisfiesLittlesLaw(pool);
}

const stepArbitrary = fc.record({
  gap: fc.nat(1000),
  arrives: fc.boolean(),
  jobIndex: fc.nat(20),
  timeoutUs: fc.nat(3000),
});
const rules = fc.record({
  workers: fc.integer({ min: 1, max: 5 }),
  queueCapacity: fc.nat(6),
  order: fc.constantFrom(...QUEUE_ORDERS),
  shedsExpired: fc.boolean(),
});

describe('a pool under random arrivals and completions', () => {
  it('accounts for every job, never idles with a non-empty queue, and satisfies Little’s law', () => {
    fc.assert(
      fc.property(rules, fc.array(stepArbitrary, { maxLength: 120 }), (poolPolicy, steps) => {
        const pool = createPool(0);
        let nowUs = 0;
        for (const [index, { gap, arrives, jobIndex, timeoutUs }] of steps.entries()) {
          nowUs += gap;
          const runningIds = Object.keys(pool.running);
          if (arrives)
            admitJob(
              pool,
              poolPolicy,
              createJob(`${index}`, nowUs, timeoutUs === 0 ? null : nowUs + timeoutUs),
            );
          else if (runningIds.length > 0)
            finishJob(pool, runningIds[jobIndex % runningIds.length] as string, nowUs);
          startJobs(pool, poolPolicy, nowUs);
          expect(pool.busy).toBe(Object.keys(pool.running).length);
          expect(pool.busy).toBeLessThanOrEqual(poolPolicy.workers);
          expect(pool.queue.length).toBeLessThanOrEqual(poolPolicy.queueCapacity);
          expect(pool.queue.length === 0 || pool.busy === poolPolicy.workers).toBe(true);
          const { arrived, finished, rejectedFull, rejectedLate, queue } = pool;
          expect(arrived).toBe(finished + rejectedFull + rejectedLate + queue.length + pool.busy);
          expect(checkLittlesLaw(pool, nowUs)).toBe(true);
          expect(pool.busyIntegralUs).toBeLessThanOrEqual(nowUs * poolPolicy.workers);
        }
        expect(JSON.parse(JSON.stringify(pool))).toEqual(pool);
      }),
    );
  });
  it('fails Little’s law if one departure is not counted', () => {
    const { pool } = createLoadedPool();
    finishJob(pool, 'a', 5);
    expect(checkLittlesLaw(pool, 9)).toBe(true);
    pool.residenceUs -= 5;
    expect(checkLittlesLaw(pool, 9)).toBe(false);
  });
});
