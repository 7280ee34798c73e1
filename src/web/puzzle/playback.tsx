/** Plays what the learner only watches: a replay, an attack or a bad day. */

import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { describeOutcome } from '#/course/puzzles/describe-play';
import type { Play } from '#/course/puzzles/play';
import { useCursorSelector } from '#/web/figure/cursor-hooks';
import { useReducedMotion } from '#/web/figure/use-reduced-motion';
import type { Player } from '#/web/player';
import { BackIcon, IconButton, PauseIcon, PlayIcon, ResetIcon, StepIcon } from '#/web/ui';
import styles from './Puzzle.module.css';

/** A move stays for this long, plus the time to read its sentence. */
const MOVE_MS = 1100;
const READING_MS_PER_CHARACTER = 28;

interface Playback {
  readonly state: 'playing' | 'paused' | 'ended';
  /** Pauses, plays on, or starts again after the end. */
  toggle(): void;
  step(): void;
  stepBack(): void;
  skip(): void;
}

/**
 * Plays the moves that led to `end`, and starts again whenever it changes. With reduced motion, it starts paused.
 * @returns Null without `end`.
 */
export function useMovePlayback(end: Play | null): (Playback & { readonly play: Play }) | null {
  const prefersReducedMotion = useReducedMotion();
  const path = useMemo(() => end?.path ?? [], [end]);
  const [cursor, setCursor] = useState({ path: [] as typeof path, index: 0, isPlaying: false });
  // The index after the last move is the end, so that the last move's sentence is read too.
  const { index, isPlaying } = cursor.path === path ? cursor : { index: 0, isPlaying: !prefersReducedMotion };
  useEffect(() => {
    const current = path[index];
    if (!current || !isPlaying) return;
    const delayMs = MOVE_MS + READING_MS_PER_CHARACTER * describeOutcome(current).length;
    const timer = setTimeout(() => setCursor({ path, index: index + 1, isPlaying }), delayMs);
    return () => clearTimeout(timer);
  }, [path, index, isPlaying]);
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
  };
}

const subscribeToNothing = () => () => {};

/**
 * Plays a timed run once. With reduced motion, it shows the end at once.
 * @returns Null without a player.
 */
export function useTimedPlayback(player: Player | null): Playback | null {
  const prefersReducedMotion = useReducedMotion();
  function getState(): Playback['state'] {
    const { hasEnded, mode } = player?.store.getState() ?? {};
    if (hasEnded) return 'ended';
    return mode === 'playing' ? 'playing' : 'paused';
  }
  const state = useSyncExternalStore(player?.store.subscribe ?? subscribeToNothing, getState, getState);
  useEffect(() => {
    player?.setPrefersStills(prefersReducedMotion);
    player?.playAfterChange();
    return () => player?.pause();
  }, [player, prefersReducedMotion]);
  if (!player) return null;
  const { toggle, step, stepBack } = player;
  return { state, toggle, step, stepBack, skip: () => player.seek(player.timeLimit()) };
}

const PROGRESS_STEPS = 25;

export function RunProgress() {
  const value = useCursorSelector((run) => {
    const scale = run.timeScale();
    return Math.round((PROGRESS_STEPS * scale.msAt(run.now())) / scale.lengthMs);
  });
  return (
    <progress
      className={styles.progress}
      value={value}
      max={PROGRESS_STEPS}
      aria-hidden="true"
      tabIndex={-1}
    />
  );
}

const TOGGLES = {
  playing: { label: 'Pause', icon: <PauseIcon /> },
  paused: { label: 'Play', icon: <PlayIcon /> },
  ended: { label: 'Play again', icon: <ResetIcon /> },
};

export function PlaybackButtons({ playback: { state, toggle, step, stepBack } }: { playback: Playback }) {
  return (
    <>
      <IconButton
        variant="plain"
        className={styles.step}
        label="Step back"
        icon={<BackIcon />}
        onClick={stepBack}
      />
      <IconButton variant="plain" className={styles.step} {...TOGGLES[state]} onClick={toggle} />
      <IconButton
        variant="plain"
        className={styles.step}
        label="Step forward"
        icon={<StepIcon />}
        unavailable={state === 'ended'}
        onClick={step}
      />
    </>
  );
}
