import { useCallback } from 'react';
import type { MeasureCurve } from '#/web/playground/use-curve';
import { WorkerClient } from '#/web/workers/worker-client';
import type * as jobs from './curve-jobs';

const IDLE_TIMEOUT_MS = 60_000;

const client = new WorkerClient<typeof jobs>(
  () => new Worker(new URL('./curve.worker.ts', import.meta.url), { type: 'module' }),
  IDLE_TIMEOUT_MS,
);

/** Returns a function that measures a playground's curves in a worker, or offline on the page. */
export const useCurveWorker = (slug: string, size: number | null = null): MeasureCurve =>
  useCallback(
    (request, signal, onProgress) =>
      client.run(
        'measureCurve',
        { ...request, slug, size },
        { signal, onProgress, fallback: async () => (await import('./curve-jobs')).measureCurve },
      ),
    [slug, size],
  );
