import { useRun, useRunState } from '../run';

/** Changing the DOM makes a frame late on a slow CPU, and numbers that change faster can't be read. */
const STREAM_PERIOD_MS = 800;
/** A stream that is light enough to be drawn in full has time for more changes. */
const FULL_STREAM_PERIOD_MS = 300;

/**
 * Re-renders at each event of the run, and returns a value that changes with it. While heavy traffic plays, it does
 * so only now and then, at each fault, and when the scene asks for it.
 */
export function usePosition(): string {
  const run = useRun();
  const periodMs = run.scene?.sampleEvery === 1 ? FULL_STREAM_PERIOD_MS : STREAM_PERIOD_MS;
  const periodUs = run.scene?.sampleEvery ? (periodMs * run.scenario.playbackUsPerSecond) / 1000 : 0;
  return useRunState(({ revision, index, at, mode, hasEnded }) => {
    const isCoarse = periodUs > 0 && mode === 'playing';
    const position = isCoarse
      ? `${Math.floor(at / periodUs)} ${run.pinnedEntries().at(-1)?.id} ${run.scene?.getRedrawKey?.(run.view())}`
      : periodUs > 0
        ? `${index} ${at}`
        : index;
    return `${revision} ${position} ${hasEnded}`;
  });
}
