import { getProgressId } from '#/course/cards/dares/dare';
import { isDareUnaided, type LoadedDare } from '#/course/cards/dares/dare-play';
import type { SavedPlay } from '#/course/puzzles/solution';
import { NextButton } from '#/web/pages/puzzles/NextButton';
import type { Destination } from '#/web/pages/puzzles/puzzle-order';
import { hasSameMoves } from '#/web/progress/puzzle-progress';
import { getProgressStore, usePuzzleProgress } from '#/web/progress/use-progress';
import { LinkedDare } from './LinkedDare';

interface Props {
  loaded: LoadedDare;
  darePath: string;
  next: Destination;
}

/** A dare whose play is kept in the learner's progress. */
export function SavedDare({ loaded, darePath, next }: Props) {
  const id = getProgressId(loaded.dare);
  const saved = usePuzzleProgress(id);
  const save = (play: SavedPlay) =>
    getProgressStore().savePlay(id, play, {
      // The panel sets `best` once the referee has confirmed a win.
      isWin: (moves) => play.best !== null && hasSameMoves(moves, play.best),
      isUnaided: (graded) => isDareUnaided(loaded.dare, graded),
    });
  return (
    <LinkedDare
      loaded={loaded}
      saved={saved}
      darePath={darePath}
      onChange={save}
      onRestart={() => getProgressStore().restartPuzzles([id])}
      next={<NextButton {...next} />}
    />
  );
}
