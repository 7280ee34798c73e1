/** Hooks that follow the playback cursor without re-rendering on every animation frame. */

import { useCallback, useLayoutEffect, useRef } from 'react';
import type { Micros } from '#/engine/sim';
import { useReducedMotion } from '#/web/ui/use-reduced-motion';
import { useRun } from './run';

/** Returns a getter for the time to draw. If the user prefers reduced motion, it jumps from event to event. */
function useDisplayCursor(): () => Micros {
  const run = useRun();
  const prefersReducedMotion = useReducedMotion();
  return useCallback(
    () => (prefersReducedMotion ? run.store.getState().at : run.now()),
    [run, prefersReducedMotion],
  );
}

/**
 * Calls `paint` with the cursor's time on each frame of playback, after each seek and after each render.
 * @param options.isAnimating Calls it on each animation frame, for what moves while the cursor stands still.
 * @param options.waitsForFrame During playback, skips the call after a render, which the next frame would paint over.
 */
export function usePainter(
  paint: (at: Micros) => void,
  { isAnimating = false, waitsForFrame = false } = {},
): void {
  const run = useRun();
  const getCursorTime = useDisplayCursor();
  const paintRef = useRef(paint);
  useLayoutEffect(() => {
    paintRef.current = paint;
    if (!waitsForFrame || run.store.getState().mode !== 'playing') paint(getCursorTime());
  });
  useLayoutEffect(() => run.onPaint(() => paintRef.current(getCursorTime())), [run, getCursorTime]);
  useLayoutEffect(() => {
    if (!isAnimating) return;
    let handle = requestAnimationFrame(function paintFrame() {
      paintRef.current(getCursorTime());
      handle = requestAnimationFrame(paintFrame);
    });
    return () => cancelAnimationFrame(handle);
  }, [isAnimating, getCursorTime]);
}
