/**
 * The flow of a dare. The saved play is the page's: it also changes by a restart, or in another tab. So every
 * change of it leads through `routing`, which finds the state that it stands for.
 */

import { assign, fromPromise, setup } from 'xstate';
import { isDareSolved, type LoadedDare, splitMoves } from '#/course/cards/dares/dare-play';
import { MAX_MOVES } from '#/course/puzzles/play-limits';
import type { SavedPlay } from '#/course/puzzles/solution';
import type { Position } from '#/engine/cards/by-hand/referee';
import type { DesignVerdict } from '#/engine/cards/judge-promises';
import type { Program } from '#/engine/cards/program';
import { askReferee, type Ruling, toRuling } from './use-referee';

/** The first hint says where to look. The second gives an attack, move by move. */
export const GUIDING_HINT = 2;
/** Most rulings come sooner, and a message about the wait would only flicker. */
const SLOW_MS = 400;

export interface DareInput {
  readonly loaded: LoadedDare;
  /** Whether the learner made the design, and so gives no verdict first. */
  readonly isOwn?: boolean;
  readonly saved: SavedPlay;
  /** The end of an attack that came in a link. It is shown instead of the saved play, and earns nothing. */
  readonly sent: Position | null;
}

interface DareContext extends DareInput, Ruling {
  /** The ids of the moves that the ruling is about. */
  readonly judged: readonly string[] | null;
  readonly verdict: DesignVerdict | null;
  /** The first event that the learner hasn't seen, counted from 1. Null after Undo or a reload. */
  readonly firstNewEvent: number | null;
  /** The hint on show, or 0. */
  readonly hintNumber: number;
}

type DareEvent =
  | { readonly type: 'change play'; readonly saved: SavedPlay }
  | { readonly type: 'end search'; readonly verdict: DesignVerdict }
  | { readonly type: 'show hint'; readonly hintNumber: number }
  | { readonly type: 'end replay' };

const getAttack = ({ saved }: DareContext) => splitMoves(saved.moves).attack;

/** Returns the search's attack, unless it is too long to play. */
export const getPlayableAttack = ({ verdict }: DareContext) =>
  verdict?.report.attack && verdict.report.attack.moves.length <= MAX_MOVES ? verdict.report.attack : null;

function applyRuling(context: DareContext, ruling: Ruling): Partial<DareContext> {
  const { position, judged } = context;
  const attack = getAttack(context);
  const isContinued =
    position && judged && attack.length > judged.length && judged.every((id, i) => id === attack[i]);
  return { ...ruling, judged: attack, firstNewEvent: isContinued ? position.moves.length + 1 : null };
}

export const dareMachine = setup({
  types: {
    context: {} as DareContext,
    events: {} as DareEvent,
    input: {} as DareInput,
    tags: {} as 'replaying' | 'broken',
  },
  actors: {
    referee: fromPromise<Ruling, { program: Program; ids: string[] }>(async ({ input, signal }) => {
      const result = await askReferee('replayAttack', input, signal);
      // React may stop an actor and start it again, which would then take the cancelled job's error for its ruling.
      return signal.aborted ? new Promise(() => {}) : toRuling(result);
    }),
  },
  guards: {
    isSent: ({ context }) => context.sent !== null,
    needsPrediction: ({ context }) => !context.isOwn && context.saved.prediction === undefined,
    isRevealed: ({ context }) => splitMoves(context.saved.moves).isRevealed,
    isUnplayable: ({ context }) => context.position === null,
    isBroken: ({ context }) => Boolean(context.position?.broken.length),
    // A single harmless move plays while the learner chooses the next one.
    needsReplay: ({ context: { position, firstNewEvent } }) =>
      position !== null &&
      firstNewEvent !== null &&
      (position.broken.length > 0 || position.moves.length > firstNewEvent),
    hasAttack: ({ context }) => getPlayableAttack(context) !== null,
    isKnownSafe: ({ context }) => context.verdict?.status === 'holds',
    hasVerdict: ({ context }) => context.verdict !== null,
    isSolved: ({ context: { loaded, saved } }) => isDareSolved(loaded.dare, saved.moves, null),
  },
}).createMachine({
  context: ({ input: { loaded, isOwn = false, saved, sent } }) => ({
    loaded,
    isOwn,
    saved,
    sent,
    position: sent,
    isTooLarge: false,
    judged: null,
    verdict: null,
    firstNewEvent: sent ? 1 : null,
    hintNumber: 0,
  }),
  initial: 'routing',
  on: {
    'change play': {
      // Saving a hint or a win mustn't interrupt a replay.
      guard: ({ context: { saved, sent }, event }) =>
        !sent &&
        (saved.prediction !== event.saved.prediction ||
          saved.moves.join(' ') !== event.saved.moves.join(' ')),
      target: '.routing',
      actions: assign(({ context, event: { saved } }) => ({
        saved,
        hintNumber: Math.min(context.hintNumber, saved.hints),
      })),
    },
    'end search': { actions: assign({ verdict: ({ event }) => event.verdict }) },
  },
  states: {
    routing: {
      always: [
        { guard: 'isSent', target: 'sent' },
        { guard: 'needsPrediction', target: 'predicting' },
        { guard: 'isRevealed', target: 'revealed' },
        { target: 'attacking' },
      ],
    },
    predicting: { entry: assign({ position: null }) },
    attacking: {
      initial: 'judging',
      on: { 'show hint': { actions: assign({ hintNumber: ({ event }) => event.hintNumber }) } },
      states: {
        // The position is still the previous one.
        judging: {
          invoke: {
            src: 'referee',
            input: ({ context }) => ({ program: context.loaded.program, ids: getAttack(context) }),
            onDone: {
              target: 'judged',
              actions: assign(({ context, event }) => applyRuling(context, event.output)),
            },
          },
          initial: 'quick',
          states: { quick: { after: { [SLOW_MS]: 'slow' } }, slow: {} },
        },
        judged: {
          always: [
            { guard: 'isUnplayable', target: 'unplayable' },
            { guard: 'needsReplay', target: 'replaying' },
            { target: 'choosing' },
          ],
        },
        replaying: { tags: 'replaying', on: { 'end replay': 'choosing' } },
        choosing: { always: { guard: 'isBroken', target: 'broken' } },
        unplayable: {},
        broken: { tags: 'broken' },
      },
    },
    // The learner has asked for the search's verdict.
    revealed: {
      entry: assign({ position: null, firstNewEvent: 1 }),
      initial: 'searching',
      states: {
        searching: {
          always: [
            { guard: 'hasAttack', target: 'replaying' },
            { guard: 'isKnownSafe', target: 'asking' },
            { guard: 'hasVerdict', target: 'reported' },
          ],
        },
        replaying: { tags: 'replaying', on: { 'end replay': 'broken' } },
        broken: { tags: 'broken' },
        asking: { always: { guard: 'isSolved', target: 'safe' } },
        safe: {},
        reported: {},
      },
    },
    sent: {
      initial: 'replaying',
      states: {
        replaying: { tags: 'replaying', on: { 'end replay': 'broken' } },
        broken: { tags: 'broken' },
      },
    },
  },
});
