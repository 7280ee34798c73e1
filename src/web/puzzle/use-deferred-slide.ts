import { useDeferredValue } from 'react';
import type { Scene } from '#/engine/contracts';

/**
 * Keeps a held slider responsive under heavy traffic, where one stop takes several frames. React then simulates, judges
 * and draws in separate tasks, and skips the stops that the slider has already left.
 * @returns The state to show, which may be an earlier one. Pause its player meanwhile, or each of that player's updates
 * starts the work again.
 */
export function useDeferredSlide<State>(state: State, isSliding: boolean, { sampleEvery = 1 }: Scene): State {
  const deferred = useDeferredValue(sampleEvery > 1 ? state : null);
  return isSliding ? (deferred ?? state) : state;
}
