import { getGoalKey } from '#/course/puzzles/harder-goal';
import { isUnaided, type SavedPlay } from '#/course/puzzles/solution';
import type { HarderGoal } from '#/course/schema/puzzle';
import type { PlayGrader } from '#/web/progress/puzzle-progress';
import { getProgressStore, usePuzzleProgress } from '#/web/progress/use-progress';
import type { GoalPlay } from '#/web/puzzle/puzzle-panel-props';

const UNGRADED: PlayGrader = { isWin: () => false, isUnaided };

/** Saves the play of a harder goal or a sandbox, which earns no credit. */
export const saveUngradedPlay = (key: string, play: SavedPlay): void =>
  getProgressStore().savePlay(key, play, UNGRADED);

/** Keeps the play of an opening's harder goal in the learner's progress. Undefined without a goal. */
export function useGoalPlay(puzzleId: string, goal: HarderGoal | undefined): GoalPlay | undefined {
  const key = goal ? getGoalKey(puzzleId, goal) : '';
  const play = usePuzzleProgress(key);
  return goal && { play, save: (changed) => saveUngradedPlay(key, changed) };
}
