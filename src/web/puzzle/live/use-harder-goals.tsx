/** Offers the harder goals of an opening or a sandbox in turn. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { SavedPlay } from '#/course/puzzles/solution';
import type { HarderGoal } from '#/course/schema/puzzle';
import type { MenuAction } from '#/web/ui';
import { OfferButton } from '../frame/PuzzleFrame';
import type { GoalPlays } from '../puzzle-panel-props';

const EMPTY_PLAY: SavedPlay = { moves: [], hints: 0, best: null };

export interface GoalNavigation {
  /** Leads to the next goal, or after the last back. Undefined without goals. */
  readonly offer: ReactNode;
  readonly menuItems: readonly MenuAction[];
}

/**
 * @param store Without it, the plays last as long as the panel.
 * @param backLabel Names the way out of these goals.
 * @returns `goal` is undefined until one is chosen. Put `ref` around the frame, which each goal mounts anew.
 */
export function useHarderGoals<Goal extends HarderGoal>(
  goals: readonly Goal[],
  store: GoalPlays | undefined,
  backLabel: string,
) {
  const [selection, setSelection] = useState<{ readonly index: number } | null>(null);
  const [ownPlays, setOwnPlays] = useState<Readonly<Record<number, SavedPlay>>>({});
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The button that was pressed is gone, and a screen reader should read the new goal.
    if (selection)
      ref.current?.querySelector<HTMLElement>('[data-part=goal]')?.focus({ preventScroll: true });
  }, [selection]);

  const index = selection?.index ?? -1;
  const goal = goals[index];
  const toItem = (label: string, target: number) => ({
    id: label,
    label,
    onSelect: () => setSelection({ index: target }),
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
