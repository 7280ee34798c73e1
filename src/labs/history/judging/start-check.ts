/** Runs the checker worker and converts its output into state machine events. */

import type { Budget } from '#/checkers';
import type { CheckProgress, CheckRequest } from '#/workers/checker-jobs';
import { createCheckerClient } from '#/workers/clients';

export type CheckEvent =
  | CheckProgress
  | { readonly type: 'FINISHED' }
  | { readonly type: 'FAILED'; readonly reason: string }
  /** No worker is available, so the check runs on the main thread with a smaller budget. */
  | { readonly type: 'ON_PAGE' };

export const MAIN_THREAD_BUDGET: Budget = { steps: 20_000, bytes: 16 * 1024 * 1024 };

const client = createCheckerClient();

/** Starts a check and returns a function that cancels it. */
export function startCheck(request: CheckRequest, emit: (event: CheckEvent) => void): () => void {
  const controller = new AbortController();
  const { signal } = controller;
  const fallback = async () => {
    emit({ type: 'ON_PAGE' });
    return (await import('#/workers/checker-jobs')).checkModels;
  };
  const input = { ...request, isUserSupplied: true, mainThreadBudget: MAIN_THREAD_BUDGET };
  client.run('checkModels', input, { signal, fallback, onProgress: emit }).then(
    () => emit({ type: 'FINISHED' }),
    (error: Error) => {
      if (!signal.aborted) emit({ type: 'FAILED', reason: error.message });
    },
  );
  return () => controller.abort();
}
