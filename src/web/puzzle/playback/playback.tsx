/** Plays what the learner only watches: a replay, an attack or a bad day. */

import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { describeOutcome } from '#/course/puzzles/describe-play';
import type { Play } from '#/course/puzzles/play';
import type { Micros } from '#/engine/sim';
import type { Player } from '#/web/player';
import { IconButton, PauseIcon, PlayIcon, SkipIcon, StepIcon } from '#/web/ui';
import { useReducedMotion } from '#/web/ui/use-reduced-motion';
import { useIsActive } from '../frame/ActiveRegion';
import { useSpeed } from './use-speed';

/** A move stays for this long, plus the time to read its sentence. */
const MOVE_MS = 1100;
const READING_MS_PER_CHARACTER = 28;

export interface Playback {
  readonly state: 'playing' | 'paused' | 'ended';
  /** Pauses, plays on, or starts again after the end. */
  toggle(): void;
  step(): void;
  stepBack(): void;
  skip(): void;
}

export interface MovePlayback extends Playback {
  readonly play: Play;
  /** Pauses after a number of moves. After the last, it has ended. */
  seek(moves: number): void;
}

/**
 * Plays the moves that led to `end`, and starts again whenever it changes. With reduced motion, it starts paused.
 * @returns Null without `end`.
 */
export function useMovePlayback(
  end: Play | null,
  initialState: Playback['state'] = 'playing',
): MovePlayback | null {
  const prefersReducedMotion = useReducedMotion();
  const isActive = useIsActive();
  const speed = useSpeed();
  const path = useMemo(() => end?.path ?? [], [end]);
  const [cursor, setCursor] = useState({ path: [] as typeof path, index: 0, isPlaying: false });
  // The index after the last move is the end, so that the last move's sentence is read too.
  const initial = {
    index: initialState === 'ended' ? path.length : 0,
    isPlaying: initialState === 'playing' && !prefersReducedMotion,
  };
  const { index, isPlaying } = cursor.path === path ? cursor : initial;
  useEffect(() => {
    const current = path[index];
    if (!current || !isPlaying || !isActive) return;
    const delayMs = MOVE_MS + READING_MS_PER_CHARACTER * describeOutcome(current).length;
    const timer = setTimeout(() => setCursor({ path, index: index + 1, isPlaying }), delayMs / speed);
    return () => clearTimeout(timer);
  }, [path, index, isPlaying, isActive, speed]);
  if (!end) return null;
  const hasEnded = index >= path.length;
  const pauseAt = (target: number) => setCursor({ path, index: target, isPlaying: false });
  const activity = isPlaying ? 'playing' : 'paused';
  return {
    play: path[index] ?? end,
    state: hasEnded ? 'ended' : activity,
    toggle: () => setCursor({ path, index: hasEnded ? 0 : index, isPlaying: hasEnded || !isPlaying }),
    step: () => pauseAt(Math.min(path.length, index + 1)),
    stepBack: () => pauseAt(Math.max(0, index - 1)),
    skip: () => pauseAt(path.length),
    seek: (moves) => pauseAt(moves >= path.length - 1 ? path.length : moves),
  };
}

const subscribeToNothing = () => () => {};

/**
 * Plays a timed run once. With reduced motion, it shows the end at once.
 * @param stopUs Where playback ends, or null for the end of the run.
 * @param isPaused Leaves the run where it stands, until the learner plays it.
 * @returns Null without a player.
 */
export function useTimedPlayback(
  player: Player | null,
  stopUs: Micros | null = null,
  isPaused = false,
): Playback | null {
  const prefersReducedMotion = useReducedMotion();
  const isActive = useIsActive();
  const speed = useSpeed();
  useEffect(() => player?.setSpeed(speed), [player, speed]);
  useEffect(() => player?.setVisible(isActive), [player, isActive]);
  function getState(): Playback['state'] {
    const { hasEnded, at = 0 } = player?.store.getState() ?? {};
    if (hasEnded || (stopUs !== null && at >= stopUs)) return 'ended';
    return player?.isPlaying ? 'playing' : 'paused';
  }
  const state = useSyncExternalStore(player?.store.subscribe ?? subscribeToNothing, getState, getState);
  useEffect(() => {
    if (!player) return;
    // The player can't be moved while it paints.
    const unsubscribe = player.onPaint((now) => {
      if (stopUs !== null && now > stopUs) queueMicrotask(() => player.seek(stopUs));
    });
    const endUs = Math.min(stopUs ?? Infinity, player.endUs);
    if (!isPaused && prefersReducedMotion) player.seek(endUs);
    else if (!isPaused && player.now() < endUs) player.play();
    return () => {
      unsubscribe();
      player.pause();
    };
  }, [player, stopUs, isPaused, prefersReducedMotion]);
  if (!player) return null;
  return {
    state,
    toggle(): void {
      if (state === 'ended') player.seek(player.scenario.tryStartUs ?? 0);
      player.toggle();
    },
    step: player.step,
    stepBack: player.stepBack,
    skip: () => player.seek(stopUs ?? player.endUs),
  };
}

/** Controls runs that play side by side. They have ended once the last one has. */
export function combinePlaybacks(all: readonly Playback[]): Playback {
  const running = all.filter(({ state }) => state !== 'ended');
  const forEach = (method: Exclude<keyof Playback, 'state'>) => () => {
    for (const playback of running.length > 0 ? running : all) playback[method]();
  };
  return {
    state: running[0]?.state ?? 'ended',
    toggle: forEach('toggle'),
    step: forEach('step'),
    stepBack: forEach('stepBack'),
    skip: forEach('skip'),
  };
}

const TOGGLE_LABELS = { playing: 'Pause', paused: 'Play', ended: 'Play again' };

/** Keeps its triangle after the end, because a round arrow would look like Reset. Unavailable without a playback. */
export const PlayButton = ({ playback }: { playback: Pick<Playback, 'state' | 'toggle'> | null }) => (
  <IconButton
    label={TOGGLE_LABELS[playback?.state ?? 'paused']}
    icon={playback?.state === 'playing' ? <PauseIcon /> : <PlayIcon />}
    unavailable={!playback}
    onClick={playback?.toggle}
  />
);

export const StepButton = ({ playback }: { playback: Playback | null }) => (
  <IconButton
    label="Step forward"
    icon={<StepIcon />}
    unavailable={!playback || playback.state === 'ended'}
    onClick={playback?.step}
  />
);

export const SkipButton = ({ playback: { state, skip } }: { playback: Pick<Playback, 'state' | 'skip'> }) => (
  <IconButton label="Skip to the result" icon={<SkipIcon />} unavailable={state === 'ended'} onClick={skip} />
);
