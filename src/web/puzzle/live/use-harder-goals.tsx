/** Offers the harder goals of an opening or a sandbox in turn. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { SavedPlay } from '#/course/puzzles/solution';
import type { HarderGoal } from '#/course/schema/puzzle';
import type { MenuAction } from '#/web/ui';
import { OfferButton } from '../frame/ResultSentence';
import type { PuzzlePanelProps } from '../puzzle-panel-props';

const EMPTY_PLAY: SavedPlay = { moves: [], hints: 0, best: null };

export interface GoalNavigation {
  /** Leads to the next goal, or after the last back. Undefined without goals. */
  readonly offer: ReactNode;
  readonly menuItems: readonly MenuAction[];
}

/**
 * @param page Without its `goalPlays` or `goalSelection`, those last as long as the panel.
 * @param backLabel Names the way out of these goals.
 * @returns `goal` is undefined until one is chosen. Put `ref` around the frame, which each goal mounts anew.
 */
export function useHarderGoals<Goal extends HarderGoal>(
  goals: readonly Goal[],
  { goalPlays: store, goalSelection }: Pick<PuzzlePanelProps, 'goalPlays' | 'goalSelection'>,
  backLabel: string,
) {
  const [ownGoalId, selectOwn] = useState<string>();
  const { goalId, select } = goalSelection ?? { goalId: ownGoalId, select: selectOwn };
  const index = goals.findIndex(({ id }) => id === goalId);
  const goal = goals[index];
  /** False if the page has changed the goal, which mustn't move the focus. */
  const hasChosen = useRef(false);
  const [ownPlays, setOwnPlays] = useState<Readonly<Record<number, SavedPlay>>>({});
  const ref = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each goal mounts a new frame.
  useEffect(() => {
    // The button that was pressed is gone, and a screen reader should read the new goal.
    if (hasChosen.current)
      ref.current?.querySelector<HTMLElement>('[data-part=goal]')?.focus({ preventScroll: true });
    hasChosen.current = false;
  }, [index]);

  const toItem = (label: string, target: number) => ({
    id: label,
    label,
    onSelect(): void {
      hasChosen.current = true;
      select(goals[target]?.id);
    },
  });
  const items = [
    ...(index + 1 < goals.length ? [toItem(goal ? 'Next goal' : 'Harder goal', index + 1)] : []),
    ...(goal ? [toItem(backLabel, -1)] : []),
  ];
  const [next] = items;
  const plays = store?.plays ?? ownPlays;
  const navigation: GoalNavigation = {
    offer: next && (
      <OfferButton onClick={next.onSelect}>
        {plays[index + 1]?.best && '✓ '}
        {next.label}
      </OfferButton>
    ),
    menuItems: items,
  };
  return {
    ref,
    goal,
    navigation,
    play: plays[index] ?? EMPTY_PLAY,
    save: (play: SavedPlay) =>
      store ? store.save(index, play) : setOwnPlays({ ...ownPlays, [index]: play }),
  };
}
