import type { DefendPuzzle } from '../schema/puzzle';
import { type Defence, isAttack, listDefences, startAttack } from './defend';
import type { Play } from './play';
import { getTrialResults, type LoadedPuzzle } from './solution';

const MAX_DRAIN_MOVES = 4;

/** Delivers what still waits, oldest first, so that a failed attack doesn't end in mid-request. */
function drain(play: Play, maxMoves = MAX_DRAIN_MOVES): Play {
  const delivery = play.listMoves().find(({ type }) => type === 'deliver');
  return delivery && maxMoves > 0 ? drain(play.after(delivery), maxMoves - 1) : play;
}

/**
 * Returns the attack on a defence. If none succeeds, it is the one on another defence that gets furthest here.
 * @returns Null if the trial is a scripted day.
 */
export function findAttack(
  { puzzle, module, solution }: LoadedPuzzle<DefendPuzzle>,
  defence: Defence,
  trialIndex: number,
): Play | null {
  const trial = puzzle.trials[trialIndex];
  if (!trial || !isAttack(trial)) return null;
  const start = startAttack(puzzle, module, defence, trial);
  const getMoves = ({ id }: Defence) => getTrialResults(solution, id)[trialIndex]?.moves;
  const own = getMoves(defence);
  if (own) return start.replay(own);
  const furthest = listDefences(puzzle)
    .map((other) => start.replayPossible(getMoves(other) ?? []))
    .reduce((longest, play) => (play.moves.length >= longest.moves.length ? play : longest));
  return drain(furthest);
}
