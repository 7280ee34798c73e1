import { useCallback, useSyncExternalStore } from 'react';
import { type Run, useRun } from '../run';
import { getThinning } from './frame-monitor';

/** Changing the DOM makes a frame late on a slow CPU, and numbers that change faster can't be read. */
const STREAM_PERIOD_MS = 800;
/** A stream that is light enough to be drawn in full has time for more changes, unless its frames are late. */
const FULL_STREAM_PERIOD_MS = 300;
/** Events within four frames share a render. Otherwise one's render would meet the layout of the one before. */
const MIN_REPORT_INTERVAL_MS = 60;
/** Times the thinning, while frames are late. Messages don't wait for a render: see `useMotion`. */
const THINNED_REPORT_INTERVAL_MS = 125;

function getReportInterval(run: Run): number {
  const thinning = getThinning(run);
  const isStream = run.scene.sampleEvery !== undefined;
  return isStream || thinning === 1 ? MIN_REPORT_INTERVAL_MS : thinning * THINNED_REPORT_INTERVAL_MS;
}

/**
 * Reports the progress of playback after the current frame, and any other change at once. A slow CPU can't both render
 * an event and lay it out within one frame, so React renders between two frames, and the second does the layout.
 */
function subscribeBetweenFrames(run: Run, listener: () => void): () => void {
  let isBehind = false;
  let nextReportMs = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const unsubscribeFromStore = run.store.subscribe((state, previous) => {
    const isPlaying = state.mode === 'playing' && previous.mode === 'playing';
    const isProgress = isPlaying && state.revision === previous.revision && state.at >= previous.at;
    // An interval starts with an event, so that a lone event is never held back.
    const hasNews = state.index !== previous.index || run.scene.sampleEvery !== undefined;
    isBehind = isProgress && (isBehind || hasNews);
    if (!isProgress) listener();
  });
  const unsubscribeFromFrames = run.onPaint(() => {
    if (!isBehind || performance.now() < nextReportMs) return;
    isBehind = false;
    nextReportMs = performance.now() + getReportInterval(run);
    clearTimeout(timer);
    timer = setTimeout(listener);
  });
  return () => {
    clearTimeout(timer);
    unsubscribeFromStore();
    unsubscribeFromFrames();
  };
}

/**
 * Re-renders at each event of the run, and returns a value that changes with it. While heavy traffic plays, it does
 * so only now and then, at each fault, and when the scene asks for it.
 */
export function usePosition(): string {
  const run = useRun();
  const { sampleEvery } = run.scene;
  const subscribe = useCallback((listener: () => void) => subscribeBetweenFrames(run, listener), [run]);
  function getPosition(): string {
    const { revision, index, at, mode, hasEnded } = run.store.getState();
    const prefix = `${revision} ${hasEnded}`;
    if (sampleEvery === undefined) return `${prefix} ${index}`;
    if (mode !== 'playing') return `${prefix} ${index} ${at}`;
    const periodMs = sampleEvery === 1 && getThinning(run) === 1 ? FULL_STREAM_PERIOD_MS : STREAM_PERIOD_MS;
    const periodUs = (periodMs * run.scenario.playbackUsPerSecond) / 1000;
    return `${prefix} ${Math.floor(at / periodUs)} ${run.pinnedEntries().at(-1)?.id} ${run.scene.getRedrawKey?.(run.view())}`;
  }
  return useSyncExternalStore(subscribe, getPosition, getPosition);
}
