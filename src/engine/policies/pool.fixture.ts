/** Accounting invariants of a pool. */

import type { AnyJob, Pool } from './pool';

/** Returns whether every job that arrived was finished, rejected, or is still queued or running. */
export const isEveryJobAccountedFor = (pool: Pool<AnyJob>): boolean =>
  pool.arrived ===
  pool.finished +
    pool.rejectedFull +
    pool.rejectedLate +
    pool.queue.length +
    Object.keys(pool.running).length;

/** Checks Little's law exactly: the total time that jobs spent in the pool equals the integral of the job count. */
export function satisfiesLittlesLaw(pool: Pool<AnyJob>): boolean {
  const jobs = [...pool.queue, ...Object.values(pool.running)];
  return (
    pool.residenceUs + jobs.reduce((sum, job) => sum + pool.updatedAtUs - job.arrivedUs, 0) ===
    pool.jobIntegralUs
  );
}
