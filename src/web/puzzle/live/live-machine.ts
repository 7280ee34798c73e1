/** The flow of a system that takes faults. The learner's own moves are the page's. */

import { assign, setup } from 'xstate';
import type { Micros } from '#/engine/sim';
import type { StageTool } from '#/web/stage/fault-editor';

/** Where a try's player starts. Each new object starts it again. */
export interface Opening {
  /** Defaults to the start. */
  readonly atUs?: Micros | undefined;
  /** Set if the learner knows how the run ends, so that its timeline and verdict show at once. */
  readonly isKnown?: boolean;
  /** Leaves the run paused at `atUs`. */
  readonly isPaused?: boolean;
}

export const LAST_FRAME: Opening = { atUs: Number.POSITIVE_INFINITY, isKnown: true };

type MoveIds = readonly string[];

interface LiveContext {
  readonly opening: Opening;
  /** Shown in place of the learner's moves, until their next one. */
  readonly solution: MoveIds | null;
  /** What a held slider, link or span would give. */
  readonly preview: MoveIds | null;
  /** Where the learner has paused the run, or has left the playhead. A new fault begins there. */
  readonly heldUs: Micros | null;
  readonly undoStack: readonly MoveIds[];
  readonly tool: StageTool | null;
}

type LiveEvent =
  | { readonly type: 'change'; readonly opening: Opening; readonly undoStack: readonly MoveIds[] }
  | { readonly type: 'preview'; readonly moves: MoveIds | null }
  | { readonly type: 'hold'; readonly atUs: Micros | null }
  | { readonly type: 'show solution'; readonly moves: MoveIds }
  | { readonly type: 'pick tool'; readonly tool: StageTool }
  | { readonly type: 'drop tool' };

const getHeldUs = ({ atUs, isPaused }: Opening) => (isPaused ? (atUs ?? null) : null);

export const liveMachine = setup({
  types: {
    context: {} as LiveContext,
    events: {} as LiveEvent,
    input: {} as Pick<LiveContext, 'opening' | 'solution'>,
  },
}).createMachine({
  context: ({ input }) => ({
    ...input,
    preview: null,
    heldUs: getHeldUs(input.opening),
    undoStack: [],
    tool: null,
  }),
  initial: 'watching',
  on: {
    change: {
      target: '.watching',
      actions: assign(({ event: { opening, undoStack } }) => ({
        opening,
        undoStack,
        solution: null,
        preview: null,
        heldUs: getHeldUs(opening),
      })),
    },
    preview: {
      target: '.watching',
      actions: assign(({ event: { moves }, context: { heldUs } }) => ({
        preview: moves,
        opening: LAST_FRAME,
        heldUs: moves && heldUs,
      })),
    },
    hold: { actions: assign({ heldUs: ({ event }) => event.atUs }) },
    'show solution': {
      target: '.watching',
      actions: assign(({ event }) => ({ solution: event.moves, opening: {}, heldUs: null, tool: null })),
    },
    'pick tool': { target: '.aiming', actions: assign({ tool: ({ event }) => event.tool }) },
    'drop tool': { target: '.watching', actions: assign({ tool: null }) },
  },
  // A tool stays picked after its first use, but its instruction gives way to the result.
  states: { watching: {}, aiming: {} },
});
