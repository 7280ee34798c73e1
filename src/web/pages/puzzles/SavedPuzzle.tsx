import type { ComponentProps } from 'react';
import { getHarderGoal } from '#/course/puzzles/harder-goal';
import { isSolvedBy, isUnaided, type SavedPlay } from '#/course/puzzles/solution';
import type { PlayGrader } from '#/web/progress/puzzle-progress';
import { getProgressStore, usePuzzleProgress } from '#/web/progress/use-progress';
import { AnyPuzzlePanel } from './AnyPuzzlePanel';
import { useGoalPlay } from './use-goal-play';
import { usePuzzleTools } from './use-puzzle-tools';

type Props = Omit<ComponentProps<typeof AnyPuzzlePanel>, 'saved' | 'onChange'>;

/** A puzzle whose play is kept in the learner's progress, and so is the same on every page that shows it. */
export function SavedPuzzle(props: Props) {
  const { loaded } = props;
  const { puzzle } = loaded;
  const { id } = puzzle;
  const goalPlay = useGoalPlay(id, getHarderGoal(puzzle));
  const { presentation, ...tools } = usePuzzleTools(loaded, props);
  const saved = usePuzzleProgress(id);
  const grader: PlayGrader = {
    isWin: (moves) => isSolvedBy(loaded, moves),
    isUnaided,
  };
  const save = (play: SavedPlay) => getProgressStore().savePlay(id, play, grader);
  return (
    <>
      <AnyPuzzlePanel
        {...props}
        {...(!props.isExam && tools)}
        saved={saved}
        onChange={save}
        goalPlay={goalPlay}
      />
      {presentation}
    </>
  );
}
