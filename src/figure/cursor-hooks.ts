/** Reading what moves with every frame: as state that changes rarely, or straight into the page without React. */

import { useCallback, useLayoutEffect, useRef, useSyncExternalStore } from 'react';
import type { Micros } from '#/sim';
import { useReducedMotion } from './network/use-reduced-motion';
import { type Run, useRun } from './run';

/** Re-renders only when what `pick` makes of the moving cursor changes. It must be a plain value. */
export function useCursorSelector<T extends string | number | boolean>(pick: (run: Run) => T): T {
  const run = useRun();
  const subscribe = useCallback((listener: () => void) => run.onPaint(listener), [run]);
  return useSyncExternalStore(
    subscribe,
    () => pick(run),
    () => pick(run),
  );
}

/** The cursor as this reader wants to see it: from event to event where motion is not welcome. */
export function useDisplayCursor(): () => Micros {
  const run = useRun();
  const still = useReducedMotion();
  return useCallback(() => (still ? run.store.getState().at : run.now()), [run, still]);
}

/** Nothing to measure or to draw on a server. */
export const useIsomorphicLayoutEffect: typeof useLayoutEffect =
  typeof document === 'undefined' ? () => {} : useLayoutEffect;

/** Calls `paint` with the cursor on each frame while playing, after each jump, and after each render. */
export function usePainter(paint: (at: Micros) => void): void {
  const run = useRun();
  const cursor = useDisplayCursor();
  const latest = useRef(paint);
  useIsomorphicLayoutEffect(() => {
    latest.current = paint;
    paint(cursor());
  });
  useIsomorphicLayoutEffect(() => run.onPaint(() => latest.current(cursor())), [run, cursor]);
}
