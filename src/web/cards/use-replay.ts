import { useEffect, useState } from 'react';
import type { RunDescription } from '#/engine/designs/describe-run';
import { useMediaQuery } from '#/web/ui';

export const FLIGHT_MS = 600;
const READING_MS_PER_CHARACTER = 22;

export interface Replay {
  /** How many events have started. */
  readonly position: number;
  /** Whether the last of them is still on its way. */
  readonly isInFlight: boolean;
  readonly isPlaying: boolean;
  /** Whether the end has been reached or skipped to. It stays true while the run is watched again. */
  readonly isFinished: boolean;
  readonly seek: (position: number) => void;
  readonly toggle: () => void;
}

/** Plays a run event by event, and starts again for another run. With reduced motion, it stands at the end. */
export function useReplay(run: RunDescription | null, startsAtEnd: boolean, firstEvent = 1): Replay {
  const isStill = useMediaQuery('(prefers-reduced-motion: reduce)');
  const length = run?.events.length ?? 0;
  const startEvent = (position: number, isPlaying: boolean) => ({
    run,
    position,
    isPlaying,
    isInFlight: !isStill,
  });
  const standAt = (position: number) => ({ run, position, isPlaying: false, isInFlight: false });
  const initial = isStill || startsAtEnd || length === 0 ? standAt(length) : startEvent(firstEvent, true);
  const [stored, setStored] = useState(initial);
  const { position, isPlaying, isInFlight } = stored.run === run ? stored : initial;
  const [finishedRun, setFinishedRun] = useState<RunDescription | null>(null);
  const isFinished = finishedRun === run || (position === length && !isInFlight);
  if (isFinished && finishedRun !== run) setFinishedRun(run);

  useEffect(() => {
    if (!run || !(isPlaying || isInFlight)) return;
    const next = isInFlight ? position : position + 1;
    const flies = !isInFlight && !isStill;
    const readingMs =
      READING_MS_PER_CHARACTER * (run.events[position - 1]?.text.length ?? 0) + (isStill ? FLIGHT_MS : 0);
    const timer = setTimeout(
      () =>
        setStored({
          run,
          position: next,
          isInFlight: flies,
          isPlaying: isPlaying && (flies || next < run.events.length),
        }),
      isInFlight ? FLIGHT_MS : readingMs,
    );
    return () => clearTimeout(timer);
  }, [run, position, isPlaying, isInFlight, isStill]);

  return {
    position,
    isInFlight,
    isPlaying,
    isFinished,
    seek: (target) => setStored(target === position + 1 ? startEvent(target, false) : standAt(target)),
    toggle() {
      const next = (position % length) + 1;
      setStored(isPlaying ? standAt(position) : startEvent(next, next < length));
    },
  };
}
