/** What a brief's panel shows. The learner's designs are the page's. */

import { assign, setup } from 'xstate';
import type { Attack } from '#/engine/cards/search/attacks';

interface BriefContext {
  /** The solution takes the board for a while, and leaves the learner's design as it is. */
  readonly isSolution: boolean;
  /** A result that was saved earlier opens on its last frame. */
  readonly isRestored: boolean;
  /** Chosen on the failure map, in place of the first attack. It names its design, which another tab may change. */
  readonly picked: { readonly design: string; readonly attack: Attack } | null;
  /** Counts from 1. A hint stays while the learner moves cards. */
  readonly hintNumber: number | null;
  readonly wrongAnswers: readonly number[];
  readonly undoStack: readonly string[];
}

type BriefEvent =
  | { readonly type: 'attack'; readonly isSolution: boolean }
  | { readonly type: 'edit' | 'reset'; readonly undoStack: readonly string[] }
  | { readonly type: 'watch'; readonly design: string; readonly attack: Attack }
  | { readonly type: 'hint'; readonly number: number }
  | { readonly type: 'wrong answer'; readonly index: number }
  | {
      readonly type: 'open tray' | 'toggle map' | 'ask' | 'right answer' | 'attack by hand' | 'back';
    };

const INITIAL_CONTEXT: BriefContext = {
  isSolution: false,
  isRestored: true,
  picked: null,
  hintNumber: null,
  wrongAnswers: [],
  undoStack: [],
};

export const briefMachine = setup({
  types: {
    context: {} as BriefContext,
    events: {} as BriefEvent,
    input: {} as Pick<BriefContext, 'isSolution'>,
  },
}).createMachine({
  context: ({ input: { isSolution } }) => ({ ...INITIAL_CONTEXT, isSolution, isRestored: !isSolution }),
  initial: 'watching',
  on: {
    attack: {
      target: '.watching',
      actions: assign(({ event: { isSolution } }) => ({
        isSolution,
        isRestored: false,
        picked: null,
        hintNumber: null,
      })),
    },
    edit: {
      target: '.editing',
      actions: assign(({ event: { undoStack } }) => ({ undoStack, isSolution: false, picked: null })),
    },
    watch: {
      target: '.watching',
      // A copy, so that the same mark plays again.
      actions: assign(({ event }) => ({
        picked: { design: event.design, attack: { ...event.attack } },
        isRestored: false,
      })),
    },
    hint: { target: '.editing', actions: assign(({ event }) => ({ hintNumber: event.number })) },
    'open tray': { target: '.editing', actions: assign({ isSolution: false }) },
    reset: {
      target: '.watching',
      actions: assign(({ event: { undoStack } }) => ({ ...INITIAL_CONTEXT, undoStack })),
    },
  },
  states: {
    editing: {},
    watching: { on: { 'toggle map': 'mapping', ask: 'asking', 'attack by hand': 'attackingByHand' } },
    mapping: { on: { 'toggle map': 'watching' } },
    asking: {
      on: {
        'wrong answer': {
          actions: assign(({ context, event }) => ({ wrongAnswers: [...context.wrongAnswers, event.index] })),
        },
        'right answer': { target: 'watching', actions: assign({ wrongAnswers: [] }) },
      },
    },
    attackingByHand: { on: { back: 'watching' } },
  },
});
