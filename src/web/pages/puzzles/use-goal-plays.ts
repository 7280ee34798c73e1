import { getGoalKey } from '#/course/puzzles/harder-goal';
import { isUnaided, type SavedPlay } from '#/course/puzzles/solution';
import type { HarderGoal } from '#/course/schema/puzzle';
import type { PlayGrader } from '#/web/progress/puzzle-progress';
import { getProgressStore, usePuzzlesProgress } from '#/web/progress/use-progress';
import type { GoalPlays } from '#/web/puzzle/puzzle-panel-props';

const UNGRADED: PlayGrader = { isWin: () => false, isUnaided };

/** Saves the play of a harder goal or a sandbox, which earns no credit. */
export const saveUngradedPlay = (key: string, play: SavedPlay): void =>
  getProgressStore().savePlay(key, play, UNGRADED);

/** Keeps the plays of an opening's or its sandbox's harder goals in the learner's progress. */
export function useGoalPlays(puzzleId: string, goals: readonly HarderGoal[]): GoalPlays {
  const keys = goals.map((goal) => getGoalKey(puzzleId, goal));
  return {
    plays: usePuzzlesProgress(keys),
    save: (index, play) => saveUngradedPlay(keys[index] as string, play),
  };
}
