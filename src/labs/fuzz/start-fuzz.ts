/** Runs the fuzzer in a worker and converts its output into state machine events. */

import type { Searched, SearchProgress } from '#/scenario/search';
import { createSimulationClient } from '#/workers/clients';
import type { FuzzRequest } from '#/workers/simulation-jobs';

export type FuzzEvent =
  | { readonly type: 'PROGRESS'; readonly progress: SearchProgress }
  | { readonly type: 'DONE'; readonly searched: Searched }
  | { readonly type: 'FAILED'; readonly reason: string }
  /** No worker is available, so the search runs more slowly on the main thread. */
  | { readonly type: 'ON_PAGE' };

const client = createSimulationClient();

/** Starts a search and returns a function that cancels it. */
export function startFuzz(request: FuzzRequest, emit: (event: FuzzEvent) => void): () => void {
  const controller = new AbortController();
  const { signal } = controller;
  const fallback = async () => {
    emit({ type: 'ON_PAGE' });
    return (await import('#/workers/simulation-jobs')).fuzz;
  };
  client
    .run('fuzz', request, {
      signal,
      fallback,
      onProgress: (progress) => emit({ type: 'PROGRESS', progress }),
    })
    .then(
      (result) => emit({ type: 'DONE', searched: result }),
      (error: Error) => {
        if (!signal.aborted) emit({ type: 'FAILED', reason: error.message });
      },
    );
  return () => controller.abort();
}
