/**
 * A worker pool with a bounded queue, as plain state that any role can hold. It decides which jobs wait,
 * start or are rejected, and keeps counters. The role sets the timers, sends the replies and supplies a
 * monotonic time. Each function mutates only the pool it is given.
 * Not modelled: evicting the oldest job to make space, priorities, and work stealing.
 */

import { type Deadline, isExpired } from './deadline';

export interface Job<Id extends string | number = string> {
  /** Unique within the pool. */
  readonly id: Id;
  readonly arrivedUs: number;
  readonly deadline: Deadline;
}

export interface PoolPolicy {
  readonly workers: number;
  readonly queueCapacity: number;
  readonly order: 'first in, first out' | 'last in, first out';
  /** Rejects jobs whose deadline has passed, both on arrival and when dequeued. */
  readonly shedsExpired: boolean;
  /** With `shedsExpired`, a job with less time left than this is rejected when dequeued. Defaults to 0. */
  readonly minRemainingUs?: number;
}

export const QUEUE_ORDERS = ['first in, first out', 'last in, first out'] as const;

export type AnyJob = Job<string | number>;

export interface Pool<J extends AnyJob = Job> {
  /** In order of arrival. */
  readonly queue: J[];
  readonly running: Record<string, J>;
  busy: number;
  arrived: number;
  finished: number;
  rejectedFull: number;
  rejectedLate: number;
  /** Jobs that finished after their deadline. */
  wasted: number;
  /** For Little's law: the total time in the pool of all departed jobs, and the integral of the job count. */
  residenceUs: number;
  jobIntegralUs: number;
  /** The integral of the busy worker count. */
  busyIntegralUs: number;
  /** The time up to which the integrals have been summed. */
  updatedAtUs: number;
}

export const createPool = <J extends AnyJob = Job>(nowUs: number): Pool<J> => ({
  queue: [],
  running: {},
  busy: 0,
  arrived: 0,
  finished: 0,
  rejectedFull: 0,
  rejectedLate: 0,
  wasted: 0,
  residenceUs: 0,
  jobIntegralUs: 0,
  busyIntegralUs: 0,
  updatedAtUs: nowUs,
});

export function updateIntegrals(pool: Pool<AnyJob>, nowUs: number): void {
  const elapsedUs = nowUs - pool.updatedAtUs;
  pool.jobIntegralUs += elapsedUs * (pool.queue.length + pool.busy);
  pool.busyIntegralUs += elapsedUs * pool.busy;
  pool.updatedAtUs = nowUs;
}

type Admission = 'admitted' | 'full' | 'late';

/** Queues a job for `startJobs`, or returns the reason for rejecting it. */
export function admitJob<J extends AnyJob>(pool: Pool<J>, policy: PoolPolicy, job: J): Admission {
  updateIntegrals(pool, job.arrivedUs);
  pool.arrived++;
  if (policy.shedsExpired && isExpired(job.deadline, job.arrivedUs)) {
    pool.rejectedLate++;
    return 'late';
  }
  const idleWorkers = Math.max(0, policy.workers - pool.busy);
  if (pool.queue.length >= policy.queueCapacity + idleWorkers) {
    pool.rejectedFull++;
    return 'full';
  }
  pool.queue.push(job);
  return 'admitted';
}

interface StartResult<J> {
  readonly started: readonly J[];
  readonly shed: readonly J[];
}

/** Shared to avoid an allocation in the most common case under load. */
const NONE_STARTED: StartResult<never> = { started: [], shed: [] };

/** Assigns queued jobs to idle workers. Call after `admitJob`, after `finishJob`, and when the policy changes. */
export function startJobs<J extends AnyJob>(
  pool: Pool<J>,
  policy: PoolPolicy,
  nowUs: number,
): StartResult<J> {
  updateIntegrals(pool, nowUs);
  if (pool.queue.length === 0 || pool.busy >= policy.workers) return NONE_STARTED;
  const started: J[] = [];
  const shed: J[] = [];
  const earliestEndUs = nowUs + (policy.minRemainingUs ?? 0);
  while (pool.busy < policy.workers) {
    const job = policy.order === 'first in, first out' ? pool.queue.shift() : pool.queue.pop();
    if (job === undefined) break;
    if (policy.shedsExpired && isExpired(job.deadline, earliestEndUs)) {
      pool.rejectedLate++;
      pool.residenceUs += nowUs - job.arrivedUs;
      shed.push(job);
      continue;
    }
    pool.running[job.id] = job;
    pool.busy++;
    started.push(job);
  }
  return { started, shed };
}

/** Frees the job's worker and returns the job, or undefined if it was not running. */
export function finishJob<J extends AnyJob>(
  pool: Pool<J>,
  id: string | number,
  nowUs: number,
): J | undefined {
  const job = pool.running[id];
  if (job === undefined) return undefined;
  updateIntegrals(pool, nowUs);
  delete pool.running[id];
  pool.busy--;
  pool.finished++;
  if (isExpired(job.deadline, nowUs)) pool.wasted++;
  pool.residenceUs += nowUs - job.arrivedUs;
  return job;
}
