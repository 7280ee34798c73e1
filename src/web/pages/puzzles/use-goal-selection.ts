/** Keeps the harder goal that a frame shows in the page's address, so that Back, a reload and a link return to it. */

import type { HarderGoal } from '#/course/schema/puzzle';
import type { GoalSelection } from '#/web/puzzle/puzzle-panel-props';
import { replaceSearch, useSearch } from '#/web/router';

/** A lesson's address may have it twice: for its opening, and for its sandbox. */
const PARAMETER = 'goal';

/**
 * Returns the query that opens a goal, with its `?`, or '' without a goal.
 * @param others Parameters that come before it.
 */
export const formatGoalQuery = (goalId: string | undefined, others: Record<string, string> = {}): string =>
  goalId === undefined ? '' : `?${new URLSearchParams({ ...others, [PARAMETER]: goalId })}`;

/** @param goal That of one frame. It ignores and keeps the address's other goals. */
export function useGoalSelection(goal: HarderGoal | undefined): GoalSelection {
  const linkedIds = new URLSearchParams(useSearch()).getAll(PARAMETER);
  return {
    goalId: linkedIds.find((id) => id === goal?.id),
    select(goalId) {
      const others = [...new URLSearchParams(location.search)].filter(
        ([name, value]) => name !== PARAMETER || value !== goal?.id,
      );
      const query = new URLSearchParams(goalId === undefined ? others : [...others, [PARAMETER, goalId]]);
      replaceSearch(`?${query}`.replace(/^\?$/, ''));
    },
  };
}
