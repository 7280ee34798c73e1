import { useRun, useRunState } from '../run';
import { getThinning } from './frame-monitor';

/** Changing the DOM makes a frame late on a slow CPU, and numbers that change faster can't be read. */
const STREAM_PERIOD_MS = 800;
/** A stream that is light enough to be drawn in full has time for more changes, unless its frames are late. */
const FULL_STREAM_PERIOD_MS = 300;

/**
 * Re-renders at each event of the run, and returns a value that changes with it. While heavy traffic plays, it does
 * so only now and then, at each fault, and when the scene asks for it.
 */
export function usePosition(): string {
  const run = useRun();
  const { sampleEvery } = run.scene;
  return useRunState(({ revision, index, at, mode, hasEnded }) => {
    const prefix = `${revision} ${hasEnded}`;
    if (sampleEvery === undefined) return `${prefix} ${index}`;
    if (mode !== 'playing') return `${prefix} ${index} ${at}`;
    const periodMs = sampleEvery === 1 && getThinning(run) === 1 ? FULL_STREAM_PERIOD_MS : STREAM_PERIOD_MS;
    const periodUs = (periodMs * run.scenario.playbackUsPerSecond) / 1000;
    return `${prefix} ${Math.floor(at / periodUs)} ${run.pinnedEntries().at(-1)?.id} ${run.scene.getRedrawKey?.(run.view())}`;
  });
}
