import { useEffect, useState } from 'react';
import type * as designJobs from '#/web/workers/design-jobs';
import { type RunOptions, WorkerClient } from '#/web/workers/worker-client';

type DesignJobs = typeof designJobs;
type JobInput<Name extends keyof DesignJobs> = Parameters<DesignJobs[Name]>[0];

const IDLE_TIMEOUT_MS = 120_000;

const client = new WorkerClient<DesignJobs>(
  () => new Worker(new URL('../workers/design.worker.ts', import.meta.url), { type: 'module' }),
  IDLE_TIMEOUT_MS,
);

/**
 * Runs a search in the worker, or on the page if the browser has none. For its errors, see `WorkerClient.run`.
 * @sideTools
 */
export function runDesignJob<Name extends keyof DesignJobs>(
  job: Name,
  input: JobInput<Name>,
  options: RunOptions<DesignJobs[Name]>,
) {
  const fallback = async () => (await import('#/web/workers/design-jobs'))[job];
  return client.run(job, input, { ...options, fallback });
}

/** Returns a search's result or error, and null until then. Another input, or null, cancels the search. */
export function useDesignJob<Name extends keyof DesignJobs>(job: Name, input: JobInput<Name> | null) {
  type Result = Awaited<ReturnType<DesignJobs[Name]>> | Error;
  const [settled, setSettled] = useState<{ input: JobInput<Name>; result: Result }>();
  useEffect(() => {
    if (!input) return;
    const controller = new AbortController();
    const { signal } = controller;
    const settle = (result: Result) => signal.aborted || setSettled({ input, result });
    runDesignJob(job, input, { signal }).then(settle, settle);
    return () => controller.abort();
  }, [job, input]);
  return settled?.input === input ? settled.result : null;
}
