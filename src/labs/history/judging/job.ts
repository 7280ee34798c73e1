/**
 * The job of judging as a statechart: a question waits until the hand rests, is judged model by model, and may be
 * cancelled. While the judges are at work, the verdicts on the drawing before a change stay until each has its
 * successor. They go when judging stops, and when another history is opened: nobody is blamed for what is gone.
 */

import { assign, fromCallback, setup } from 'xstate';
import type { Judgement, ModelName } from '#/checkers';
import type { CheckRequest } from '#/workers/checker-jobs';
import { type CheckEvent, startCheck } from './start-check';

/** A verdict and the operations its indices are about, by their ids in the drawing. */
export interface Verdict {
  readonly judgement: Judgement;
  readonly ids: readonly number[];
}
export type Verdicts = Partial<Readonly<Record<ModelName, Verdict>>>;

export interface JobInput {
  readonly verdicts: Verdicts;
  readonly startCheck?: typeof startCheck;
}

interface JobContext {
  readonly question: CheckRequest | null;
  readonly ids: readonly number[];
  /** The last word on each model, of this question or of the one before. */
  readonly verdicts: Verdicts;
  /** The models whose verdict is of this question. */
  readonly fresh: readonly ModelName[];
  readonly now: { readonly model: ModelName; readonly steps: number } | null;
  readonly onPage: boolean;
  readonly reason: string;
  readonly startCheck: typeof startCheck;
}

type JobEvent =
  /** `another`: this is not the history of the question before, changed, but another one. */
  | {
      readonly type: 'ASK';
      readonly question: CheckRequest;
      readonly ids: readonly number[];
      readonly another: boolean;
    }
  | { readonly type: 'CANCEL' }
  | { readonly type: 'AGAIN' }
  | CheckEvent;

/** Long enough for a drag to pass, short enough to feel at once. */
export const REST_MS = 120;

export const judgingJob = setup({
  types: { context: {} as JobContext, events: {} as JobEvent, input: {} as JobInput },
  actors: {
    judges: fromCallback<JobEvent, { question: CheckRequest | null; startCheck: typeof startCheck }>(
      ({ input, sendBack }) => (input.question ? input.startCheck(input.question, sendBack) : undefined),
    ),
  },
  delays: { rest: REST_MS },
  actions: {
    'take the question': assign(({ context, event }) => {
      if (event.type !== 'ASK') return {};
      const { question, ids, another } = event;
      return { question, ids, verdicts: another ? {} : context.verdicts, fresh: [], now: null };
    }),
    'forget the question before': assign(({ context: { verdicts, fresh } }) => ({
      verdicts: Object.fromEntries(fresh.map((model) => [model, verdicts[model]])),
    })),
    'begin again': assign({ fresh: [], now: null, reason: '', onPage: false }),
    'say where it is': assign(({ event }) => {
      if (event.type === 'BEGUN') return { now: { model: event.model, steps: 0 } };
      return event.type === 'STEPS' ? { now: { model: event.model, steps: event.steps } } : {};
    }),
    'take the verdict': assign(({ context, event }) => {
      if (event.type !== 'JUDGED') return {};
      const verdict: Verdict = { judgement: event.judgement, ids: context.ids };
      return {
        verdicts: { ...context.verdicts, [event.model]: verdict },
        fresh: [...context.fresh, event.model],
      };
    }),
    'say it is on the page': assign({ onPage: true }),
    'say why': assign(({ event }) => (event.type === 'FAILED' ? { reason: event.reason } : {})),
    rest: assign({ now: null }),
  },
}).createMachine({
  id: 'judging',
  context: ({ input }) => ({
    question: null,
    ids: [],
    verdicts: input.verdicts,
    fresh: [],
    now: null,
    onPage: false,
    reason: '',
    startCheck: input.startCheck ?? startCheck,
  }),
  initial: 'idle',
  on: { ASK: { target: '.waiting', actions: 'take the question' } },
  states: {
    /** Nothing was asked yet: the verdicts are those the page came with. */
    idle: {},
    waiting: {
      on: { ASK: { target: 'waiting', reenter: true, actions: 'take the question' }, CANCEL: 'cancelled' },
      after: { rest: 'judging' },
    },
    judging: {
      entry: 'begin again',
      exit: 'rest',
      invoke: { src: 'judges', input: ({ context: { question, startCheck } }) => ({ question, startCheck }) },
      on: {
        BEGUN: { actions: 'say where it is' },
        STEPS: { actions: 'say where it is' },
        JUDGED: { actions: 'take the verdict' },
        ON_PAGE: { actions: 'say it is on the page' },
        FINISHED: 'done',
        FAILED: { target: 'failed', actions: 'say why' },
        CANCEL: 'cancelled',
      },
    },
    done: {},
    cancelled: { entry: 'forget the question before', on: { AGAIN: 'judging' } },
    failed: { entry: 'forget the question before', on: { AGAIN: 'judging' } },
  },
});
