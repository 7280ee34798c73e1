/** Keeps the harder goal that a frame shows in the page's address, so that Back, a reload and a link return to it. */

import { useEffect, useRef } from 'react';
import type { GoalSelection } from '#/web/puzzle/puzzle-panel-props';
import { replaceSearch, useSearch } from '#/web/router';
import { useToast } from '#/web/ui';

const PARAMETER = 'goal';

/** Returns the query that opens a goal, with its `?`, or '' without a goal. */
export const formatGoalQuery = (goalId: string | undefined): string =>
  goalId === undefined ? '' : `?${new URLSearchParams({ [PARAMETER]: goalId })}`;

/** Removes goals from the address, and adds one. */
function replaceGoals(removedIds: readonly (string | undefined)[], addedId?: string): void {
  const others = [...new URLSearchParams(location.search)].filter(
    ([name, value]) => name !== PARAMETER || !removedIds.includes(value),
  );
  const query = new URLSearchParams(addedId === undefined ? others : [...others, [PARAMETER, addedId]]);
  replaceSearch(`?${query}`.replace(/^\?$/, ''));
}

/**
 * Tells the reader if the address names a goal that the page doesn't have. It is a toast, because the link may lead to
 * the middle of a lesson.
 * @param goalIds Those of all the page's frames.
 */
export function useRemovedGoalNotice(goalIds: readonly (string | undefined)[]): void {
  const toast = useToast();
  const linkedIds = new URLSearchParams(useSearch()).getAll(PARAMETER);
  const removedIds = linkedIds.filter((id) => !goalIds.includes(id));
  const isShown = useRef(false);
  useEffect(() => {
    if (removedIds.length === 0 || isShown.current) return;
    isShown.current = true;
    toast({
      text: 'This link’s goal has been removed from the course, or its name is damaged. The page opens without it.',
      action: { label: 'OK', onSelect: () => replaceGoals(removedIds) },
    });
  }, [removedIds, toast]);
}

/** @param goalIds Those of one frame. It ignores and keeps the address's other goals. */
export function useGoalSelection(goalIds: readonly (string | undefined)[]): GoalSelection {
  const linkedIds = new URLSearchParams(useSearch()).getAll(PARAMETER);
  return {
    goalId: linkedIds.find((id) => goalIds.includes(id)),
    select: (goalId) => replaceGoals(goalIds, goalId),
  };
}
