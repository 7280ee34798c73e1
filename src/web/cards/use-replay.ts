import { useEffect, useState } from 'react';
import type { RunDescription } from '#/engine/designs/describe-run';
import { useMediaQuery } from '#/web/ui';
import { getFlightMs, getPauseMs, type Leg, listLegs } from './replay-pace';

interface Cursor {
  /** How many events have started. */
  readonly position: number;
  /** What is still on its way in the last of them. */
  readonly leg: Leg | undefined;
  readonly isPlaying: boolean;
}

export interface Replay extends Cursor {
  /** Whether the end has been watched or skipped to. It stays true while the run is watched again. */
  readonly isFinished: boolean;
  readonly seek: (position: number) => void;
  readonly toggle: () => void;
}

const standAt = (position: number): Cursor => ({ position, leg: undefined, isPlaying: false });

/** Plays a run event by event, and starts again for another run. With reduced motion, it stands at the end. */
export function useReplay(run: RunDescription | null, startsAtEnd: boolean, firstEvent = 1): Replay {
  const isStill = useMediaQuery('(prefers-reduced-motion: reduce)');
  const events = run?.events ?? [];
  function startEvent(position: number, isPlaying: boolean): Cursor {
    const event = events[position - 1];
    if (!event) return standAt(events.length);
    return { position, isPlaying, leg: isStill ? undefined : listLegs(event)[0] };
  }

  const initial = isStill || startsAtEnd ? standAt(events.length) : startEvent(firstEvent, true);
  const [stored, setStored] = useState({ ...initial, run, wasFinished: false });
  if (stored.run !== run) setStored({ ...initial, run, wasFinished: false });
  const { position, leg, isPlaying } = stored.run === run ? stored : initial;
  const isFinished =
    (stored.run === run && stored.wasFinished) || (position === events.length && !leg && !isPlaying);
  const moveTo = (cursor: Cursor) => setStored({ ...cursor, run, wasFinished: isFinished });

  // biome-ignore lint/correctness/useExhaustiveDependencies: each cursor gets one timer.
  useEffect(() => {
    const event = events[position - 1];
    if (!event || !(isPlaying || leg)) return;
    const legs = listLegs(event);
    const next = leg
      ? { position, isPlaying, leg: legs[legs.indexOf(leg) + 1] }
      : startEvent(position + 1, true);
    const pauseMs = getPauseMs(events, event) + (isStill ? getFlightMs(event) : 0);
    const timer = setTimeout(() => moveTo(next), leg ? getFlightMs(event) : pauseMs);
    return () => clearTimeout(timer);
  }, [run, position, leg, isPlaying]);

  return {
    position,
    leg,
    isPlaying,
    isFinished,
    seek: (target) =>
      moveTo(target === position + 1 && target < events.length ? startEvent(target, false) : standAt(target)),
    toggle: () => moveTo(isPlaying ? standAt(position) : startEvent((position % events.length) + 1, true)),
  };
}
