/** The flow of a Defend. The tried designs are the page's, and whether they solve it follows from them. */

import { assign, setup } from 'xstate';
import type { Design } from '#/course/puzzles/defend';

interface DefendContext {
  /** The design that is being put together or watched. */
  readonly design: Design | null;
  readonly trialIndex: number;
  /** The trials of this design that were watched to their end. */
  readonly seenTrials: readonly number[];
}

type DefendEvent =
  | { readonly type: 'select'; readonly design: Design }
  | { readonly type: 'watch'; readonly design: Design; readonly trialIndex: number }
  | { readonly type: 'switch trial'; readonly trialIndex: number }
  | { readonly type: 'end trial' | 'stop watching' | 'ask for hint' };

export const defendMachine = setup({
  types: { context: {} as DefendContext, events: {} as DefendEvent },
}).createMachine({
  context: { design: null, trialIndex: 0, seenTrials: [] },
  initial: 'choosing',
  on: {
    watch: {
      target: '.watching',
      actions: assign(({ event: { design, trialIndex } }) => ({ design, trialIndex, seenTrials: [] })),
    },
  },
  states: {
    choosing: {
      initial: 'rules',
      on: { select: { actions: assign({ design: ({ event }) => event.design }) }, 'ask for hint': '.hint' },
      states: { rules: {}, hint: {} },
    },
    watching: {
      on: {
        'end trial': {
          actions: assign({ seenTrials: ({ context }) => [...context.seenTrials, context.trialIndex] }),
        },
        'switch trial': { actions: assign({ trialIndex: ({ event }) => event.trialIndex }) },
        'stop watching': { target: 'choosing', actions: assign({ design: null }) },
      },
    },
  },
});
