/** The hooks through which views read and control a run. */

import { createContext, useContext, useSyncExternalStore } from 'react';
import type { Player, PlayerState } from '#/web/player';

/** A view reaches its run through the run's player. */
export type Run = Player;

const RunContext = createContext<Run | null>(null);
export const RunProvider = RunContext.Provider;

/** @throws Outside a `RunProvider`. */
export function useRun(): Run {
  const run = useContext(RunContext);
  if (!run) throw new Error('useRun must be called inside a RunProvider.');
  return run;
}

/** Subscribes to part of the run's state. Does not re-render on every frame. */
export function useRunState<T>(selector: (state: PlayerState) => T): T {
  return useStateOfRun(useRun(), selector);
}

/** Like `useRunState`, for a run that doesn't come from the context. */
export function useStateOfRun<T>({ store }: Run, selector: (state: PlayerState) => T): T {
  const getSnapshot = () => selector(store.getState());
  return useSyncExternalStore(store.subscribe, getSnapshot, getSnapshot);
}
