/** The state machine of a fuzzing run, which ends with a counterexample, a pass, an error or cancellation. */

import { assign, fromCallback, setup } from 'xstate';
import type { FuzzProgress, FuzzScenarioResult } from '#/engine/analysis/fuzz';
import { createSimulationClient } from '#/web/workers/clients';
import type { FuzzRequest } from '#/web/workers/simulation-jobs';

export type FuzzEvent =
  | { readonly type: 'PROGRESS'; readonly progress: FuzzProgress }
  | { readonly type: 'DONE'; readonly result: FuzzScenarioResult }
  | { readonly type: 'FAILED'; readonly reason: string }
  /** No worker is available, so the search runs more slowly on the main thread. */
  | { readonly type: 'MAIN_THREAD' };

const client = createSimulationClient();

/** Starts fuzzing in a worker, and reports to `emit`. Returns a function that cancels the search. */
export function startFuzz(request: FuzzRequest, emit: (event: FuzzEvent) => void): () => void {
  const controller = new AbortController();
  const { signal } = controller;
  const fallback = async () => {
    emit({ type: 'MAIN_THREAD' });
    return (await import('#/web/workers/simulation-jobs')).fuzz;
  };
  client
    .run('fuzz', request, {
      signal,
      fallback,
      onProgress: (progress) => emit({ type: 'PROGRESS', progress }),
    })
    .then(
      (result) => emit({ type: 'DONE', result }),
      (error: Error) => {
        if (!signal.aborted) emit({ type: 'FAILED', reason: error.message });
      },
    );
  return () => controller.abort();
}

interface FuzzContext {
  /** The request that the current result belongs to. */
  readonly request: FuzzRequest | null;
  readonly progress: FuzzProgress | null;
  /** The counterexample's number of steps at each stage of shrinking. */
  readonly shrinkSizes: readonly number[];
  readonly result: FuzzScenarioResult | null;
  readonly isOnMainThread: boolean;
  /** The error message, in the `failed` state. */
  readonly reason: string;
  readonly startFuzz: typeof startFuzz;
}

type FuzzMachineEvent =
  | { readonly type: 'SEARCH'; readonly request: FuzzRequest }
  | { readonly type: 'STOP' }
  /** Discards the result after the settings have changed. */
  | { readonly type: 'CLEAR' }
  | FuzzEvent;

const appendIfChanged = (sizes: readonly number[], next: number): readonly number[] =>
  sizes.at(-1) === next ? sizes : [...sizes, next];

const recordSize = (sizes: readonly number[], { phase, steps }: FuzzProgress): readonly number[] =>
  phase === 'shrinking' ? appendIfChanged(sizes, steps) : sizes;

/**
 * Completes the list of sizes from the original to the final one, even if no progress was reported. The final
 * run may have more faults than an intermediate one, because shrinking prefers a short causal chain.
 */
function finalizeSizes(
  sizes: readonly number[],
  counterexample: FuzzScenarioResult['counterexample'],
): readonly number[] {
  if (!counterexample) return [];
  const finalSize = counterexample.steps.length;
  const largerSizes = [counterexample.originalStepCount, ...sizes].filter((size) => size > finalSize);
  return [...largerSizes, finalSize].reduce(appendIfChanged, [] as readonly number[]);
}

export const fuzzMachine = setup({
  types: {
    context: {} as FuzzContext,
    events: {} as FuzzMachineEvent,
    input: {} as { readonly startFuzz?: typeof startFuzz },
  },
  actors: {
    searching: fromCallback<FuzzMachineEvent, { request: FuzzRequest | null; startFuzz: typeof startFuzz }>(
      ({ input, sendBack }) => (input.request ? input.startFuzz(input.request, sendBack) : undefined),
    ),
  },
  guards: {
    hasCounterexample: ({ event }) => event.type === 'DONE' && event.result.counterexample !== null,
  },
  actions: {
    setRequest: assign(({ event }) =>
      event.type === 'SEARCH'
        ? {
            request: event.request,
            progress: null,
            shrinkSizes: [],
            result: null,
            isOnMainThread: false,
            reason: '',
          }
        : {},
    ),
    setProgress: assign(({ context, event }) =>
      event.type === 'PROGRESS'
        ? { progress: event.progress, shrinkSizes: recordSize(context.shrinkSizes, event.progress) }
        : {},
    ),
    setResult: assign(({ context, event }) =>
      event.type === 'DONE'
        ? {
            result: event.result,
            shrinkSizes: finalizeSizes(context.shrinkSizes, event.result.counterexample),
          }
        : {},
    ),
    markMainThread: assign({ isOnMainThread: true }),
    setError: assign(({ event }) => (event.type === 'FAILED' ? { reason: event.reason } : {})),
    clear: assign({ request: null, progress: null, shrinkSizes: [], result: null, reason: '' }),
  },
}).createMachine({
  id: 'fuzz',
  context: ({ input }) => ({
    request: null,
    progress: null,
    shrinkSizes: [],
    result: null,
    isOnMainThread: false,
    reason: '',
    startFuzz: input.startFuzz ?? startFuzz,
  }),
  initial: 'idle',
  on: {
    SEARCH: { target: '.searching', actions: 'setRequest' },
    CLEAR: { target: '.idle', actions: 'clear' },
  },
  states: {
    idle: {},
    searching: {
      invoke: {
        src: 'searching',
        input: ({ context: { request, startFuzz } }) => ({ request, startFuzz }),
      },
      on: {
        PROGRESS: { actions: 'setProgress' },
        MAIN_THREAD: { actions: 'markMainThread' },
        DONE: [
          { guard: 'hasCounterexample', target: 'found', actions: 'setResult' },
          { target: 'passed', actions: 'setResult' },
        ],
        FAILED: { target: 'failed', actions: 'setError' },
        STOP: 'stopped',
      },
    },
    found: {},
    passed: {},
    stopped: {},
    failed: {},
  },
});

export type FuzzMode = 'idle' | 'searching' | 'found' | 'passed' | 'stopped' | 'failed';
