/** A learner's play of one puzzle, as stored in their progress. */

import { countMoves } from '#/course/puzzles/count-moves';
import type { SavedPlay } from '#/course/puzzles/solution';
import { type Credit, canEarnTick, creditAttempt, emptyCredit, mergeCredits } from './credit';

export interface PuzzleProgress extends SavedPlay {
  /** Logical timestamp of the last change to `moves`. The later copy wins a merge, so that an undo stays undone. */
  readonly movedAtMs: number;
  /** How often `best` was replaced because the puzzle had changed. A higher count beats a shorter win in a merge. */
  readonly bestRevision: number;
  /** How often it was played again. In a merge, a copy with a lower count loses its attempt. */
  readonly restarts: number;
  /** What a teacher gets: the help up to the first win, however often the puzzle was started again. */
  readonly firstAttempt: { readonly hints: number; readonly isUnaided: boolean };
  readonly credit: Credit;
}

/** A puzzle's rules, which the store doesn't load. See `isSolvedBy` and `isUnaided`. */
export interface PlayGrader {
  readonly isWin: (moves: readonly string[]) => boolean;
  readonly isUnaided: (play: SavedPlay) => boolean;
}

export const emptyPuzzleProgress: PuzzleProgress = {
  moves: [],
  hints: 0,
  best: null,
  movedAtMs: 0,
  bestRevision: 0,
  restarts: 0,
  firstAttempt: { hints: 0, isUnaided: true },
  credit: emptyCredit,
};

export const hasSameMoves = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((move, i) => move === b[i]);

function hasBetterWin(play: PuzzleProgress, other: PuzzleProgress): boolean {
  if (!play.best || !other.best) return play.best !== null;
  if (play.bestRevision !== other.bestRevision) return play.bestRevision > other.bestRevision;
  return countMoves(play.best) < countMoves(other.best);
}

/** Starts a new attempt. The best win and the credit stay. */
export const restartPuzzle = (stored: PuzzleProgress): PuzzleProgress => ({
  ...stored,
  moves: [],
  hints: 0,
  prediction: undefined,
  hasGivenUp: undefined,
  restarts: stored.restarts + 1,
});

/**
 * Applies a change on the panel. Merge the result with `stored`, so that nothing gets worse.
 * @param today The local date.
 */
export function recordPlay(
  stored: PuzzleProgress,
  play: SavedPlay,
  grader: PlayGrader,
  today: string,
): PuzzleProgress {
  const { moves, hints, best, prediction, hasGivenUp } = play;
  if (moves.length === 0 && grader.isWin(stored.moves)) return restartPuzzle(stored);
  // A solution that was shown on an earlier day is no help for today's moves.
  const isWorking = !hasSameMoves(moves, stored.moves) || hints > stored.hints;
  if (stored.hasGivenUp && isWorking && canEarnTick(stored.credit, today) && !grader.isWin(stored.moves))
    return recordPlay(restartPuzzle(stored), { ...play, hasGivenUp: undefined }, grader, today);
  const isOutdated = best && stored.best && !hasSameMoves(best, stored.best) && !grader.isWin(stored.best);
  // A Defend sets `best` only once its trials have played.
  const isFinished = hasGivenUp ?? (best !== null && grader.isWin(moves));
  const isUnaided = grader.isUnaided(play);
  return {
    ...stored,
    moves,
    hints,
    best,
    prediction,
    hasGivenUp,
    bestRevision: stored.bestRevision + (isOutdated ? 1 : 0),
    firstAttempt: stored.best ? stored.firstAttempt : { hints, isUnaided },
    credit: creditAttempt(stored.credit, { isFinished, isUnaided }, today),
  };
}

function mergeAttempts(first: PuzzleProgress, second: PuzzleProgress): PuzzleProgress {
  if (first.restarts !== second.restarts) return first.restarts > second.restarts ? first : second;
  const latest = second.movedAtMs > first.movedAtMs ? second : first;
  return {
    ...latest,
    hints: Math.max(first.hints, second.hints),
    prediction: first.prediction ?? second.prediction,
    hasGivenUp: first.hasGivenUp ?? second.hasGivenUp,
  };
}

/** Keeps the latest attempt with all its help, the best win and the best mark. */
export function mergePuzzles(first: PuzzleProgress, second: PuzzleProgress): PuzzleProgress {
  const { moves, hints, prediction, hasGivenUp, movedAtMs, restarts } = mergeAttempts(first, second);
  const { best, bestRevision } = hasBetterWin(second, first) ? second : first;
  return {
    moves,
    hints,
    prediction,
    hasGivenUp,
    best,
    movedAtMs,
    bestRevision,
    restarts,
    firstAttempt: {
      hints: Math.max(first.firstAttempt.hints, second.firstAttempt.hints),
      isUnaided: first.firstAttempt.isUnaided && second.firstAttempt.isUnaided,
    },
    credit: mergeCredits(first.credit, second.credit),
  };
}
