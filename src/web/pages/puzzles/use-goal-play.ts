import { getGoalKey } from '#/course/puzzles/harder-goal';
import type { HarderGoal } from '#/course/schema/puzzle';
import { saveUngradedPlay, usePuzzleProgress } from '#/web/progress/use-progress';
import type { GoalPlay } from '#/web/puzzle/puzzle-panel-props';

/** Keeps the play of an opening's harder goal in the learner's progress. Undefined without a goal. */
export function useGoalPlay(puzzleId: string, goal: HarderGoal | undefined): GoalPlay | undefined {
  const key = goal ? getGoalKey(puzzleId, goal) : '';
  const play = usePuzzleProgress(key);
  return goal && { play, save: (changed) => saveUngradedPlay(key, changed) };
}
