import { useSyncExternalStore } from 'react';
import type { KeyMoment } from '#/course/puzzles/key-moment';
import type { Player } from '#/web/player';

export interface KeyMomentControl extends Pick<KeyMoment, 'atUs' | 'text'> {
  /** True while the stage stands at it. */
  readonly isShown: boolean;
  /** Goes there, or from there to the result. */
  toggle(): void;
  /** Plays on at once. Set only while playback holds there. */
  readonly endHold: (() => void) | undefined;
}

const subscribeToNothing = () => () => {};

/** Follows whether a player stands at its run's key moment. Returns undefined if there is none. */
export function useKeyMoment(
  player: Player | null,
  moment: KeyMoment | null,
  skip: () => void,
): KeyMomentControl | undefined {
  /** Returns the player's mode if it stands there, and otherwise null. */
  function getMode() {
    const state = player?.store.getState();
    return moment !== null && state?.at === moment.atUs && state.mode !== 'playing' ? state.mode : null;
  }
  const mode = useSyncExternalStore(player?.store.subscribe ?? subscribeToNothing, getMode, getMode);
  if (!player || !moment) return undefined;
  const { atUs, text } = moment;
  const isShown = mode !== null;
  const endHold = mode === 'holding' ? player.play : undefined;
  return { atUs, text, isShown, toggle: isShown ? skip : () => player.seek(atUs), endHold };
}
