/** The flow of a Break. The moves are the page's, and whether they have won or lost follows from them. */

import { assign, setup } from 'xstate';
import type { Play } from '#/course/puzzles/play';

interface BreakContext {
  /** The play that the stage has caught up with. The words wait for it, but the buttons don't. */
  readonly shown: Play;
  /** The play that Start over has cleared, which Undo brings back until the next move. */
  readonly cleared: Play | null;
  /** How many of the puzzle's own hints have been read in this visit. */
  readonly readHints: number;
  readonly startsWithSolution: boolean;
}

type BreakEvent =
  | { readonly type: 'shown' | 'start over'; readonly play: Play }
  | { readonly type: 'move' | 'go back' | 'toggle drop' | 'refuse drop' | 'ask for hint' }
  | { readonly type: 'show solution' | 'try old trick' | 'stop watching' | 'ask to give up' };

export const breakMachine = setup({
  types: {
    context: {} as BreakContext,
    events: {} as BreakEvent,
    input: {} as Pick<BreakContext, 'shown' | 'startsWithSolution'>,
  },
  actions: {
    forgetCleared: assign({ cleared: null }),
    countHint: assign({ readHints: ({ context }) => context.readHints + 1 }),
  },
}).createMachine({
  context: ({ input }) => ({ ...input, cleared: null, readHints: 0 }),
  initial: 'opening',
  on: {
    shown: { actions: assign({ shown: ({ event }) => event.play }) },
    'start over': { target: '.playing', actions: assign({ cleared: ({ event }) => event.play }) },
    'show solution': '.watching.solution',
  },
  states: {
    opening: {
      always: [
        { guard: ({ context }) => context.startsWithSolution, target: 'watching.solution' },
        { target: 'playing' },
      ],
    },
    playing: {
      initial: 'delivering',
      on: {
        move: { target: '.delivering', actions: 'forgetCleared' },
        'go back': '.delivering',
        'toggle drop': '.dropping',
        'ask for hint': '.hint',
        'ask to give up': '.givingUp',
        'try old trick': 'watching.oldTrick',
      },
      states: {
        delivering: {},
        dropping: { on: { 'toggle drop': 'delivering', 'refuse drop': 'dropRefused' } },
        dropRefused: {},
        givingUp: {},
        // A hint about a dead end is left by going back or starting over, and uses up none of the puzzle's own.
        hint: {
          on: {
            move: { target: 'delivering', actions: ['countHint', 'forgetCleared'] },
            'ask for hint': { actions: 'countHint' },
          },
        },
      },
    },
    watching: {
      initial: 'solution',
      on: { 'stop watching': 'playing' },
      states: { oldTrick: {}, solution: {} },
    },
  },
});
