import { useRun, useRunState } from '../run';

/**
 * Re-renders at each event of the run, and returns a value that changes with it.
 * @param streamPeriodMs While heavy traffic plays, re-renders only this often, in playback time.
 */
export function usePosition(streamPeriodMs = 0): string {
  const { scene, scenario } = useRun();
  const periodUs = scene?.sampleEvery ? (streamPeriodMs * scenario.playbackUsPerSecond) / 1000 : 0;
  return useRunState(({ recordingId, branch, index, at, mode, hasEnded }) => {
    const position = periodUs > 0 && mode === 'playing' ? `period ${Math.floor(at / periodUs)}` : index;
    return `${recordingId} ${branch} ${position} ${hasEnded}`;
  });
}
