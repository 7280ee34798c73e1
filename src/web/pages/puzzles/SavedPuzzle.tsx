import type { ComponentProps } from 'react';
import { isSolvedBy, isUnaided, type LoadedPuzzle, type SavedPlay } from '#/course/puzzles/solution';
import { LazyBriefPanel } from '#/web/cards/LazyBriefPanel';
import type { PlayGrader } from '#/web/progress/puzzle-progress';
import { getProgressStore, usePuzzleProgress } from '#/web/progress/use-progress';
import { PuzzlePanel } from '#/web/puzzle';
import { hrefTo, useRouteContext } from '#/web/router';

type Props = Omit<ComponentProps<typeof PuzzlePanel>, 'saved' | 'onChange' | 'getShareUrl' | 'loaded'> & {
  loaded: LoadedPuzzle;
};

/** A puzzle whose play is kept in the learner's progress, and so is the same on every page that shows it. */
export function SavedPuzzle(props: Props) {
  const { loaded } = props;
  const { id } = loaded.puzzle;
  const { path } = useRouteContext();
  const saved = usePuzzleProgress(id);
  const grader: PlayGrader = {
    isWin: (moves) => isSolvedBy(loaded, moves),
    isUnaided,
  };
  const panelProps = {
    ...props,
    saved,
    onChange: (play: SavedPlay) => getProgressStore().savePlay(id, play, grader),
    getShareUrl: () => new URL(hrefTo(path, `/play/${id}/`), location.href).href,
  };
  return loaded.module ? (
    <PuzzlePanel key={id} {...panelProps} loaded={loaded} />
  ) : (
    <LazyBriefPanel key={id} {...panelProps} loaded={loaded} />
  );
}
