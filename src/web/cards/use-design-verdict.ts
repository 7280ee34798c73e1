import { useEffect, useState } from 'react';
import type { Program } from '#/engine/designs/program';
import type { DesignVerdict } from '#/engine/designs/verdict/judge-design';
import type * as designJobs from '#/web/workers/design-jobs';
import { WorkerClient } from '#/web/workers/worker-client';

const IDLE_TIMEOUT_MS = 120_000;

export const designClient = new WorkerClient<typeof designJobs>(
  () => new Worker(new URL('../workers/design.worker.ts', import.meta.url), { type: 'module' }),
  IDLE_TIMEOUT_MS,
);

/** Searches a design in a worker. The result is null until then. Another program, or null, cancels the search. */
export function useDesignVerdict(
  job: 'attackDesign' | 'findProblems',
  program: Program | null,
): DesignVerdict | Error | null {
  const [settled, setSettled] = useState<{ program: Program; result: DesignVerdict | Error }>();
  useEffect(() => {
    if (!program) return;
    const controller = new AbortController();
    const { signal } = controller;
    const settle = (result: DesignVerdict | Error) => signal.aborted || setSettled({ program, result });
    const fallback = async () => (await import('#/web/workers/design-jobs'))[job];
    designClient.run(job, program, { signal, fallback }).then(settle, settle);
    return () => controller.abort();
  }, [job, program]);
  return settled?.program === program ? settled.result : null;
}
