/** The hooks through which views read and control the player of their run. */

import { createContext, useContext, useSyncExternalStore } from 'react';
import type { Player, PlayerState } from '#/web/player';

const PlayerContext = createContext<Player | null>(null);
export const PlayerProvider = PlayerContext.Provider;

/** @throws Outside a `PlayerProvider`. */
export function usePlayer(): Player {
  const player = useContext(PlayerContext);
  if (!player) throw new Error('usePlayer must be called inside a PlayerProvider.');
  return player;
}

/** Subscribes to part of the player's state. Does not re-render on every frame. */
export function usePlayerState<T>(selector: (state: PlayerState) => T): T {
  return useStateOfPlayer(usePlayer(), selector);
}

/** Like `usePlayerState`, for a player that doesn't come from the context. */
export function useStateOfPlayer<T>({ store }: Player, selector: (state: PlayerState) => T): T {
  const getSnapshot = () => selector(store.getState());
  return useSyncExternalStore(store.subscribe, getSnapshot, getSnapshot);
}
