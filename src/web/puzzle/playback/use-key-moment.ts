import { useSyncExternalStore } from 'react';
import type { KeyMoment } from '#/course/puzzles/key-moment';
import type { Player } from '#/web/player';

export interface KeyMomentControl extends Pick<KeyMoment, 'atUs' | 'text'> {
  /** True while the stage stands at it. */
  readonly isShown: boolean;
  /** Goes there, or from there to the result. */
  toggle(): void;
}

const subscribeToNothing = () => () => {};

/** Follows whether a player stands at its run's key moment. Returns undefined if there is none. */
export function useKeyMoment(
  player: Player | null,
  moment: KeyMoment | null,
  skip: () => void,
): KeyMomentControl | undefined {
  function getIsShown(): boolean {
    const state = player?.store.getState();
    return moment !== null && state?.at === moment.atUs && state.mode !== 'playing';
  }
  const isShown = useSyncExternalStore(player?.store.subscribe ?? subscribeToNothing, getIsShown, getIsShown);
  if (!player || !moment) return undefined;
  const { atUs, text } = moment;
  return { atUs, text, isShown, toggle: isShown ? skip : () => player.seek(atUs) };
}
