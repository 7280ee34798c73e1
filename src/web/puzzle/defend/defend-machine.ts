/** The flow of a Defend. The tried defences are the page's, and whether they solve it follows from them. */

import { assign, setup } from 'xstate';
import type { Defence } from '#/course/puzzles/defend';

/** How long the end of a passed trial stays, before the next one plays. */
const TRIAL_PAUSE_MS = 1_500;

/** What is on the stage. Each new object starts it again. */
export interface Showing {
  readonly defence: Defence;
  readonly trialIndex: number;
  /** `problem` is the system before any choice, and `end` a trial's last frame. */
  readonly part: 'problem' | 'run' | 'end';
  readonly isSolution?: boolean;
}

interface DefendContext {
  readonly showing: Showing;
  /** The trials that play after this one. */
  readonly queue: readonly number[];
  /** The trials that have played to their end in this test. */
  readonly seenTrials: readonly number[];
  readonly startsIn: 'choosing' | 'testing' | 'judged' | 'concluded';
}

type DefendEvent =
  | { readonly type: 'test'; readonly showing: Showing; readonly queue: readonly number[] }
  | { readonly type: 'showResult' | 'slide' | 'reset' | 'conclude'; readonly showing: Showing }
  | { readonly type: 'end trial' };

export type DefendInput = Omit<DefendContext, 'seenTrials'>;

export const defendMachine = setup({
  types: { context: {} as DefendContext, events: {} as DefendEvent, input: {} as DefendInput },
  actions: {
    show: assign(({ event }) => ('showing' in event ? { showing: event.showing } : {})),
    markSeen: assign({ seenTrials: ({ context }) => [...context.seenTrials, context.showing.trialIndex] }),
    showNextTrial: assign(({ context: { showing, queue } }) => ({
      showing: { ...showing, trialIndex: queue[0] as number },
      queue: queue.slice(1),
    })),
  },
}).createMachine({
  context: ({ input }) => ({ ...input, seenTrials: [] }),
  initial: 'opening',
  on: {
    test: {
      target: '.testing',
      actions: ['show', assign(({ event }) => ({ queue: event.queue, seenTrials: [] }))],
    },
    showResult: { target: '.judged', actions: 'show' },
    slide: { target: '.sliding', actions: 'show' },
    reset: { target: '.choosing', actions: 'show' },
    conclude: { target: '.concluded', actions: 'show' },
  },
  states: {
    opening: {
      always: (['choosing', 'testing', 'judged', 'concluded'] as const).map((target) => ({
        target,
        guard: ({ context }: { context: DefendContext }) => context.startsIn === target,
      })),
    },
    choosing: {},
    testing: {
      initial: 'playing',
      onDone: 'judged',
      states: {
        playing: {
          on: {
            'end trial': [
              { guard: ({ context }) => context.queue.length > 0, target: 'pausing' },
              { target: 'done' },
            ],
          },
        },
        pausing: {
          entry: 'markSeen',
          after: { [TRIAL_PAUSE_MS]: { target: 'playing', actions: 'showNextTrial' } },
        },
        done: { type: 'final' },
      },
    },
    sliding: {},
    judged: {},
    // The end of a dilemma.
    concluded: {},
  },
});
