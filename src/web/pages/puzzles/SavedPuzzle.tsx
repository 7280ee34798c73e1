import type { ComponentProps } from 'react';
import { isSolvedBy } from '#/course/puzzles/solution';
import { getProgressStore, usePuzzleProgress } from '#/web/progress/use-progress';
import { PuzzlePanel } from '#/web/puzzle';
import { hrefTo, useRouteContext } from '#/web/router';

type Props = Omit<ComponentProps<typeof PuzzlePanel>, 'saved' | 'onChange' | 'getShareUrl'>;

/** A puzzle whose play is kept in the learner's progress, and so is the same on every page that shows it. */
export function SavedPuzzle(props: Props) {
  const { loaded } = props;
  const { id } = loaded.puzzle;
  const { path } = useRouteContext();
  const saved = usePuzzleProgress(id);
  return (
    <PuzzlePanel
      key={id}
      {...props}
      saved={saved}
      onChange={(play) => getProgressStore().savePlay(id, play, (moves) => isSolvedBy(loaded, moves))}
      getShareUrl={() => new URL(hrefTo(path, `/play/${id}/`), location.href).href}
    />
  );
}
