/** A learner's play of one puzzle, as stored in their progress. */

import { countMoves } from '#/course/puzzles/count-moves';
import type { SavedPlay } from '#/course/puzzles/solution';

export interface PuzzleProgress extends SavedPlay {
  /** Logical timestamp of the last change to `moves`. The later copy wins a merge, so that an undo stays undone. */
  readonly movedAtMs: number;
  /** How often `best` was replaced because the puzzle had changed. A higher count beats a shorter win in a merge. */
  readonly bestRevision: number;
}

export const emptyPuzzleProgress: PuzzleProgress = {
  moves: [],
  hints: 0,
  best: null,
  movedAtMs: 0,
  bestRevision: 0,
};

export const hasSameMoves = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((move, i) => move === b[i]);

function hasBetterWin(play: PuzzleProgress, other: PuzzleProgress): boolean {
  if (!play.best || !other.best) return play.best !== null;
  if (play.bestRevision !== other.bestRevision) return play.bestRevision > other.bestRevision;
  return countMoves(play.best) < countMoves(other.best);
}

/** Keeps the latest moves, the most hints and the best win. Returns `first` itself if `second` adds nothing. */
export function mergePuzzles(first: PuzzleProgress, second: PuzzleProgress): PuzzleProgress {
  const latest = second.movedAtMs > first.movedAtMs ? second : first;
  const winner = hasBetterWin(second, first) ? second : first;
  if (latest === first && winner === first && second.hints <= first.hints) return first;
  return {
    moves: latest.moves,
    hints: Math.max(first.hints, second.hints),
    best: winner.best,
    movedAtMs: latest.movedAtMs,
    bestRevision: winner.bestRevision,
  };
}
