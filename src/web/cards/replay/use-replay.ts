import { useEffect, useMemo, useState } from 'react';
import { useSpeed } from '#/web/puzzle/playback/use-speed';
import { useReducedMotion } from '#/web/ui/use-reduced-motion';
import { findKeyStep, type KeyStep } from './key-step';
import { getPace, type Leg, listLegs } from './replay-pace';
import type { StageSource } from './stage-source';

interface Cursor {
  /** How many events have started. */
  readonly position: number;
  /** What is still on its way in the last of them. */
  readonly leg: Leg | undefined;
  /** `ended` follows the last event, and looks back at the key step. */
  readonly status: 'playing' | 'paused' | 'ended';
}

export interface AttackReplay extends Cursor {
  readonly keyStep: KeyStep | null;
  /** Of the current leg. */
  readonly flightMs: number;
  /** Whether the end has been watched or skipped to. It stays true while the run is watched again. */
  readonly isFinished: boolean;
  /** Any position after the last event ends the replay. */
  readonly seek: (position: number) => void;
  readonly toggle: () => void;
}

const pauseAt = (position: number): Cursor => ({ position, leg: undefined, status: 'paused' });

/**
 * Plays a run event by event, and holds for a while on its key step. With reduced motion, it stands at the end.
 * @param source Must keep its identity. Another run starts the replay again.
 */
export function useReplay(source: StageSource | null, startsAtEnd: boolean, firstEvent = 1): AttackReplay {
  const isStill = useReducedMotion();
  const speed = useSpeed();
  const keyStep = useMemo(() => source && findKeyStep(source), [source]);
  const run = source?.run;
  const events = run?.events ?? [];
  function startEvent(position: number, status: Cursor['status']): Cursor {
    const event = events[position - 1];
    if (!event) return { ...pauseAt(events.length), status: 'ended' };
    return { position, status, leg: isStill ? undefined : listLegs(event)[0] };
  }

  const initial = startEvent(isStill || startsAtEnd ? Infinity : firstEvent, 'playing');
  const [stored, setStored] = useState({ ...initial, run, wasFinished: false });
  if (stored.run !== run) setStored({ ...initial, run, wasFinished: false });
  const { position, leg, status } = stored.run === run ? stored : initial;
  const isFinished = (stored.run === run && stored.wasFinished) || status === 'ended';
  const moveTo = (cursor: Cursor) => setStored({ ...cursor, run, wasFinished: isFinished });
  const event = events[position - 1];
  const isKeyStep = keyStep?.index === position - 1;
  const pace = event && getPace(event, isKeyStep);

  // biome-ignore lint/correctness/useExhaustiveDependencies: each cursor gets one timer.
  useEffect(() => {
    if (!event || !pace || (status !== 'playing' && !leg)) return;
    const legs = listLegs(event);
    const next = leg
      ? { position, status, leg: legs[legs.indexOf(leg) + 1] }
      : startEvent(position + 1, 'playing');
    const pauseMs = pace.pauseMs + (isStill || legs.length === 0 ? pace.flightMs : 0);
    const timer = setTimeout(() => moveTo(next), (leg ? pace.flightMs : pauseMs) / speed);
    return () => clearTimeout(timer);
  }, [run, position, leg, status]);

  return {
    position,
    leg,
    status,
    keyStep,
    flightMs: (pace?.flightMs ?? 0) / speed,
    isFinished,
    seek: (target) => moveTo(target > position ? startEvent(target, 'paused') : pauseAt(target)),
    toggle: () =>
      moveTo(
        status === 'playing'
          ? pauseAt(position)
          : startEvent(status === 'ended' ? 1 : position + 1, 'playing'),
      ),
  };
}
