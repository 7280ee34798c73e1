import { useCallback, useSyncExternalStore } from 'react';
import { getPositionKey } from '#/web/player';
import { useRun } from './run';

const THROTTLE_MS = 300;

/**
 * Re-renders when the position changes: at most every 300 ms while the run plays or seeks, and immediately
 * otherwise.
 */
export function useThrottledPosition(): void {
  const { store } = useRun();
  const subscribe = useCallback(
    (listener: () => void) => {
      let timer: ReturnType<typeof setTimeout> | null = null;
      let notifiedKey = getPositionKey(store.getState());
      const notify = () => {
        notifiedKey = getPositionKey(store.getState());
        listener();
      };
      const onTimeout = () => {
        timer = null;
        if (notifiedKey === getPositionKey(store.getState())) return;
        notify();
        timer = setTimeout(onTimeout, THROTTLE_MS);
      };
      const unsubscribe = store.subscribe(() => {
        const { mode } = store.getState();
        const isMoving = mode === 'playing' || mode === 'seeking';
        if (isMoving && timer !== null) return;
        if (timer !== null) clearTimeout(timer);
        timer = isMoving ? setTimeout(onTimeout, THROTTLE_MS) : null;
        notify();
      });
      return () => {
        if (timer !== null) clearTimeout(timer);
        unsubscribe();
      };
    },
    [store],
  );
  const getSnapshot = () => getPositionKey(store.getState());
  useSyncExternalStore(subscribe, getSnapshot, getSnapshot);
}
