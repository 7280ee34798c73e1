import { startBreak } from '#/course/puzzles/break';
import { getInitialDefence, getTrialVariant, isAttack, startAttack } from '#/course/puzzles/defend';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { SimulatedPuzzle, Trial } from '#/course/schema/puzzle';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { nullTicker, Player } from '#/web/player';
import { createPlayPlayer } from './create-play-player';

/** Returns a player that stands at a puzzle's first frame, which gives no answer away. For print and link previews. */
export function createStartPlayer({ puzzle, module }: LoadedPuzzle<SimulatedPuzzle>): Player {
  if (puzzle.kind === 'break') return createPlayPlayer(startBreak(puzzle, module));
  const scenario = { ...puzzle.scenario, runLength: 'fixed' } as const;
  const createTimedPlayer = (variant: Variant = {}, atUs = scenario.tryStartUs ?? 0) =>
    new Player({ scenario, module, variant, opening: { atUs }, ticker: nullTicker });
  if (puzzle.kind === 'live') return createTimedPlayer(puzzle.variant);
  const defence = getInitialDefence(puzzle);
  // In the first of two worlds, something has already happened that the learner's node can't know.
  const trial = puzzle.trials.at(puzzle.viewpoint ? -1 : 0) as Trial;
  return isAttack(trial)
    ? createPlayPlayer(startAttack(puzzle, module, defence, trial))
    : createTimedPlayer(getTrialVariant(puzzle, defence, trial), puzzle.viewpoint?.atUs);
}
