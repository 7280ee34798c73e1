import { useEffect, useState } from 'react';
import type * as designJobs from '#/web/workers/design-jobs';
import { WorkerClient } from '#/web/workers/worker-client';

type DesignJobs = typeof designJobs;
type JobInput<Name extends keyof DesignJobs> = Parameters<DesignJobs[Name]>[0];

const IDLE_TIMEOUT_MS = 120_000;

const client = new WorkerClient<DesignJobs>(
  () => new Worker(new URL('../workers/design.worker.ts', import.meta.url), { type: 'module' }),
  IDLE_TIMEOUT_MS,
);

/** Returns a search's result or error, and null until then. Another input, or null, cancels the search. */
export function useDesignJob<Name extends keyof DesignJobs>(job: Name, input: JobInput<Name> | null) {
  type Result = Awaited<ReturnType<DesignJobs[Name]>> | Error;
  const [settled, setSettled] = useState<{ input: JobInput<Name>; result: Result }>();
  useEffect(() => {
    if (!input) return;
    const controller = new AbortController();
    const { signal } = controller;
    const settle = (result: Result) => signal.aborted || setSettled({ input, result });
    // Without a worker, the search runs on the page.
    const fallback = async () => (await import('#/web/workers/design-jobs'))[job];
    client.run(job, input, { signal, fallback }).then(settle, settle);
    return () => controller.abort();
  }, [job, input]);
  return settled?.input === input ? settled.result : null;
}
