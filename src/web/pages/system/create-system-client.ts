import type * as systemJobs from '#/web/workers/system-jobs';
import { WorkerClient } from '#/web/workers/worker-client';

/** An idle worker is ended after this long, which frees the memory of its last run. */
const IDLE_TIMEOUT_MS = 30_000;

export const createSystemClient = () =>
  new WorkerClient<typeof systemJobs>(
    () => new Worker(new URL('../../workers/system.worker.ts', import.meta.url), { type: 'module' }),
    IDLE_TIMEOUT_MS,
  );
