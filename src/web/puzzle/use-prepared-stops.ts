import { useEffect } from 'react';
import { useIsActive } from './ActiveRegion';
import type { LastFrameCache, SliderStop } from './last-frame-cache';

/** Input waits for at most this long, plus one step. */
const SLICE_MS = 5;
/** No step starts this close to the next frame. */
const FRAME_MARGIN_MS = 3;

interface StageActivity {
  readonly isPlaying: boolean;
  /** True while the stage shows the system as it was before the learner's first move. */
  readonly isUntouched: boolean;
}

/** Runs `steps` in short slices between frames. Returns a function that cancels the rest. */
function runWhenIdle(steps: Iterator<void>): () => void {
  let isCancelled = false;
  function runSlice(idleMs: number): void {
    if (isCancelled) return;
    const endMs = performance.now() + Math.min(SLICE_MS, idleMs);
    while (performance.now() < endMs) if (steps.next().done) return;
    schedule();
  }
  function schedule(): void {
    if (typeof requestIdleCallback === 'function')
      requestIdleCallback((deadline) => runSlice(deadline.timeRemaining() - FRAME_MARGIN_MS));
    // Safari has no idle callbacks, so it gets one slice after each frame.
    else requestAnimationFrame(() => setTimeout(runSlice, 0, SLICE_MS));
  }
  schedule();
  return () => {
    isCancelled = true;
  };
}

/**
 * Fills a cache in idle time, except while a try plays, and empties it when the learner moves on from the puzzle.
 * @param stops The likeliest first. Must keep its identity between renders.
 */
export function usePreparedStops(
  cache: LastFrameCache,
  stops: readonly SliderStop[],
  { isPlaying, isUntouched }: StageActivity,
): void {
  const isActive = useIsActive();
  useEffect(() => {
    cache.retain(isActive ? stops : []);
    if (!isActive || stops.length === 0 || (isPlaying && !isUntouched)) return;
    return runWhenIdle(cache.prepare(isPlaying));
  }, [cache, stops, isActive, isPlaying, isUntouched]);
}
