/** Reading what moves with every frame: as state that changes rarely, or straight into the page without React. */

import { useCallback, useLayoutEffect, useRef, useSyncExternalStore } from 'react';
import type { Micros } from '#/sim';
import { useStill } from '../../network/use-still';
import { type Run, useRun } from '../../run';

/** Re-renders only when what `pick` makes of the moving cursor changes. It must be a plain value. */
export function usePainted<T extends string | number | boolean>(pick: (run: Run) => T): T {
  const run = useRun();
  const subscribe = useCallback((listener: () => void) => run.onPaint(listener), [run]);
  return useSyncExternalStore(
    subscribe,
    () => pick(run),
    () => pick(run),
  );
}

/** The cursor as this reader wants to see it: from event to event where motion is not welcome. */
export function useShownCursor(): () => Micros {
  const run = useRun();
  const still = useStill();
  return useCallback(() => (still ? run.store.getState().at : run.now()), [run, still]);
}

/** Nothing to measure or to draw on a server. */
export const useBrowserLayout: typeof useLayoutEffect =
  typeof document === 'undefined' ? () => {} : useLayoutEffect;

/** Calls `paint` with the cursor on each frame while playing, after each jump, and after each render. */
export function usePainter(paint: (at: Micros) => void): void {
  const run = useRun();
  const cursor = useShownCursor();
  const latest = useRef(paint);
  useBrowserLayout(() => {
    latest.current = paint;
    paint(cursor());
  });
  useBrowserLayout(() => run.onPaint(() => latest.current(cursor())), [run, cursor]);
}
