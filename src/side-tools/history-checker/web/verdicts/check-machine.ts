/**
 * The state machine for checking a draft: requests are debounced, checked model by model, and can be
 * cancelled. Verdicts on the previous edit stay visible until they are replaced, the check stops, or another
 * history is opened.
 */

import { assign, fromCallback, setup } from 'xstate';
import type { Budget, CheckResult, ModelName } from '#/engine/checkers';
import type { CheckProgress, CheckRequest } from '../workers/checker-jobs';
import { createCheckerClient } from '../workers/clients';

export type CheckEvent =
  | CheckProgress
  | { readonly type: 'FINISHED' }
  | { readonly type: 'FAILED'; readonly reason: string }
  /** No worker is available, so the check runs on the main thread with a smaller budget. */
  | { readonly type: 'MAIN_THREAD' };

export const MAIN_THREAD_BUDGET: Budget = { steps: 20_000, bytes: 16 * 1024 * 1024 };

const client = createCheckerClient();

/** Starts a check in a worker, and reports to `emit`. Returns a function that cancels it. */
export function startCheck(request: CheckRequest, emit: (event: CheckEvent) => void): () => void {
  const controller = new AbortController();
  const { signal } = controller;
  const fallback = async () => {
    emit({ type: 'MAIN_THREAD' });
    return (await import('../workers/checker-jobs')).checkModels;
  };
  const input = { ...request, mainThreadBudget: MAIN_THREAD_BUDGET };
  client.run('checkModels', input, { signal, fallback, onProgress: emit }).then(
    () => emit({ type: 'FINISHED' }),
    (error: Error) => {
      if (!signal.aborted) emit({ type: 'FAILED', reason: error.message });
    },
  );
  return () => controller.abort();
}

/** A check result, and the draft's operation ID for each index in it. */
export interface ModelVerdict {
  readonly result: CheckResult;
  readonly ids: readonly number[];
}
export type Verdicts = Partial<Readonly<Record<ModelName, ModelVerdict>>>;

export interface CheckInput {
  readonly verdicts: Verdicts;
  readonly startCheck?: typeof startCheck;
}

interface CheckContext {
  readonly request: CheckRequest | null;
  readonly ids: readonly number[];
  /** The latest verdict for each model, which may belong to the previous request. */
  readonly verdicts: Verdicts;
  /** The models whose verdict belongs to the current request. */
  readonly currentModels: readonly ModelName[];
  readonly progress: { readonly model: ModelName; readonly steps: number } | null;
  readonly isOnMainThread: boolean;
  readonly reason: string;
  readonly startCheck: typeof startCheck;
}

type CheckMachineEvent =
  /** `isNewHistory` is true if another history was opened, and false for an edit. */
  | {
      readonly type: 'CHECK';
      readonly request: CheckRequest;
      readonly ids: readonly number[];
      readonly isNewHistory: boolean;
    }
  | { readonly type: 'CANCEL' }
  | { readonly type: 'RETRY' }
  | CheckEvent;

/** Long enough to skip the intermediate edits of a drag. */
export const DEBOUNCE_MS = 120;

export const checkMachine = setup({
  types: { context: {} as CheckContext, events: {} as CheckMachineEvent, input: {} as CheckInput },
  actors: {
    checker: fromCallback<CheckMachineEvent, { request: CheckRequest | null; startCheck: typeof startCheck }>(
      ({ input, sendBack }) => (input.request ? input.startCheck(input.request, sendBack) : undefined),
    ),
  },
  delays: { debounce: DEBOUNCE_MS },
  actions: {
    setRequest: assign(({ context, event }) => {
      if (event.type !== 'CHECK') return {};
      const { request, ids, isNewHistory } = event;
      return {
        request,
        ids,
        verdicts: isNewHistory ? {} : context.verdicts,
        currentModels: [],
        progress: null,
      };
    }),
    dropStaleVerdicts: assign(({ context: { verdicts, currentModels } }) => ({
      verdicts: Object.fromEntries(currentModels.map((model) => [model, verdicts[model]])),
    })),
    resetProgress: assign({ currentModels: [], progress: null, reason: '', isOnMainThread: false }),
    setProgress: assign(({ event }) => {
      if (event.type === 'STARTED') return { progress: { model: event.model, steps: 0 } };
      return event.type === 'STEPS' ? { progress: { model: event.model, steps: event.steps } } : {};
    }),
    setVerdict: assign(({ context, event }) => {
      if (event.type !== 'CHECKED') return {};
      const verdict: ModelVerdict = { result: event.result, ids: context.ids };
      return {
        verdicts: { ...context.verdicts, [event.model]: verdict },
        currentModels: [...context.currentModels, event.model],
      };
    }),
    markMainThread: assign({ isOnMainThread: true }),
    setError: assign(({ event }) => (event.type === 'FAILED' ? { reason: event.reason } : {})),
    clearProgress: assign({ progress: null }),
  },
}).createMachine({
  id: 'checking',
  context: ({ input }) => ({
    request: null,
    ids: [],
    verdicts: input.verdicts,
    currentModels: [],
    progress: null,
    isOnMainThread: false,
    reason: '',
    startCheck: input.startCheck ?? startCheck,
  }),
  initial: 'idle',
  on: { CHECK: { target: '.waiting', actions: 'setRequest' } },
  states: {
    /** No request yet: the verdicts are the prerendered ones. */
    idle: {},
    waiting: {
      on: { CHECK: { target: 'waiting', reenter: true, actions: 'setRequest' }, CANCEL: 'cancelled' },
      after: { debounce: 'checking' },
    },
    checking: {
      entry: 'resetProgress',
      exit: 'clearProgress',
      invoke: { src: 'checker', input: ({ context: { request, startCheck } }) => ({ request, startCheck }) },
      on: {
        STARTED: { actions: 'setProgress' },
        STEPS: { actions: 'setProgress' },
        CHECKED: { actions: 'setVerdict' },
        MAIN_THREAD: { actions: 'markMainThread' },
        FINISHED: 'done',
        FAILED: { target: 'failed', actions: 'setError' },
        CANCEL: 'cancelled',
      },
    },
    done: {},
    cancelled: { entry: 'dropStaleVerdicts', on: { RETRY: 'checking' } },
    failed: { entry: 'dropStaleVerdicts', on: { RETRY: 'checking' } },
  },
});
