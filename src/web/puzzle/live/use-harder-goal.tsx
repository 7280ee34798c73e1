/** Offers the harder goal of an opening or a sandbox. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { SavedPlay } from '#/course/puzzles/solution';
import type { HarderGoal } from '#/course/schema/puzzle';
import type { MenuAction } from '#/web/ui';
import { OfferButton } from '../frame/ResultSentence';
import type { PuzzlePanelProps } from '../puzzle-panel-props';

const EMPTY_PLAY: SavedPlay = { moves: [], hints: 0, best: null };

export interface GoalNavigation {
  /** Leads to the harder goal, or back from it. Undefined without one. */
  readonly offer: ReactNode;
  readonly menuItems: readonly MenuAction[];
}

/**
 * @param page Without its `goalPlay` or `goalSelection`, those last as long as the panel.
 * @param backLabel Names the way out of that goal.
 * @returns `goal` is undefined until it is chosen. Put `ref` around the frame, which each goal mounts anew.
 */
export function useHarderGoal<Goal extends HarderGoal>(
  harderGoal: Goal | undefined,
  { goalPlay, goalSelection }: Pick<PuzzlePanelProps, 'goalPlay' | 'goalSelection'>,
  backLabel: string,
) {
  const [ownGoalId, selectOwn] = useState<string>();
  const { goalId, select } = goalSelection ?? { goalId: ownGoalId, select: selectOwn };
  const goal = harderGoal?.id === goalId ? harderGoal : undefined;
  /** False if the page has changed the goal, which mustn't move the focus. */
  const hasChosen = useRef(false);
  const [ownPlay, saveOwn] = useState(EMPTY_PLAY);
  const { play, save } = goalPlay ?? { play: ownPlay, save: saveOwn };
  const ref = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each goal mounts a new frame.
  useEffect(() => {
    // The button that was pressed is gone, and a screen reader should read the new goal.
    if (hasChosen.current)
      ref.current?.querySelector<HTMLElement>('[data-part=goal]')?.focus({ preventScroll: true });
    hasChosen.current = false;
  }, [goal]);

  function toggle(): void {
    hasChosen.current = true;
    select(goal ? undefined : harderGoal?.id);
  }
  const label = goal ? backLabel : 'Harder goal';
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
