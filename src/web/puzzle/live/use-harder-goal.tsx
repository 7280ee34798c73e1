/** Offers the harder goal of an opening. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { SavedPlay } from '#/course/puzzles/solution';
import type { HarderGoal } from '#/course/schema/puzzle';
import type { MenuAction } from '#/web/ui';
import { OfferButton } from '../frame/ResultSentence';
import type { GoalSelection, PuzzlePanelProps } from '../puzzle-panel-props';

const EMPTY_PLAY: SavedPlay = { moves: [], hints: 0, best: null };

export interface GoalNavigation {
  /** Leads to the harder goal, or back from it. Undefined without one. */
  readonly offer: ReactNode;
  readonly menuItems: readonly MenuAction[];
}

/**
 * Moves the focus to a goal that the learner has chosen. The button that was pressed is gone, and a screen reader should
 * read the new goal. A goal that the page changes leaves the focus alone.
 * @returns Put `ref` around the frame, which each goal mounts again.
 */
function useGoalFocus(goalId: string | undefined, select: GoalSelection['select']) {
  const hasChosen = useRef(false);
  const ref = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each goal mounts a new frame.
  useEffect(() => {
    if (hasChosen.current)
      ref.current?.querySelector<HTMLElement>('[data-part=goal]')?.focus({ preventScroll: true });
    hasChosen.current = false;
  }, [goalId]);

  function choose(id: string | undefined): void {
    hasChosen.current = true;
    select(id);
  }
  return { ref, choose };
}

/**
 * @param page Without its `goalPlay` or `goalSelection`, those last as long as the panel.
 * @returns `goal` is undefined until it is chosen.
 */
export function useHarderGoal(
  harderGoal: HarderGoal | undefined,
  { goalPlay, goalSelection }: Pick<PuzzlePanelProps, 'goalPlay' | 'goalSelection'>,
) {
  const [ownGoalId, selectOwn] = useState<string>();
  const { goalId, select } = goalSelection ?? { goalId: ownGoalId, select: selectOwn };
  const goal = harderGoal?.id === goalId ? harderGoal : undefined;
  const [ownPlay, saveOwn] = useState(EMPTY_PLAY);
  const { play, save } = goalPlay ?? { play: ownPlay, save: saveOwn };
  const { ref, choose } = useGoalFocus(goal?.id, select);
  const toggle = () => choose(goal ? undefined : harderGoal?.id);
  const label = goal ? 'First goal' : 'Harder goal';
  const navigation: GoalNavigation = {
    offer: harderGoal && (
      <OfferButton onClick={toggle}>
        {!goal && play.best && '✓ '}
        {label}
      </OfferButton>
    ),
    menuItems: harderGoal ? [{ id: label, label, onSelect: toggle }] : [],
  };
  return { ref, goal, navigation, play, save };
}
