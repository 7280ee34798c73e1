/** The playhead of a replay. It is a store of its own, so that only what moves is drawn on each frame. */

import { useEffect, useLayoutEffect, useMemo, useReducer } from 'react';
import { createStore, type StoreApi } from 'zustand';
import type { FaultReplay } from '#/course/system/replay';
import { useReducedMotion } from '#/web/ui/use-reduced-motion';

interface PlayheadState {
  /** In simulated seconds. */
  readonly timeS: number;
  readonly isPlaying: boolean;
}

export type Playhead = StoreApi<PlayheadState>;

/** A run plays for at most this long, so a longer one plays faster. */
const MAX_PLAYING_S = 16;
const MIN_SPEED = 6;

/** Returns the simulated seconds that pass in one real second. */
export const getSpeed = ({ seconds }: FaultReplay): number => Math.max(MIN_SPEED, seconds / MAX_PLAYING_S);
export const getEndS = ({ seconds }: FaultReplay): number => seconds - 0.01;

/** Returns the last moment of the fault. Playback stops there, because that is the picture that the reasons describe. */
export const getHoldS = (replay: FaultReplay): number =>
  Math.min(getEndS(replay), (replay.faultSpan?.[1] ?? Infinity) - 0.01);

/** Numbers that change more often can't be read, and each change of the page can make a frame late. */
const MAX_UPDATES_PER_S = 2;

/** During playback it moves in steps. They start anew where the fault begins and ends, so that both show at once. */
function getShownSecond({ timeS, isPlaying }: PlayheadState, replay: FaultReplay | null): number {
  if (!replay || !isPlaying) return Math.floor(timeS);
  const stepS = Math.ceil(getSpeed(replay) / MAX_UPDATES_PER_S);
  const startS = replay.faultSpan?.findLast((edgeS) => edgeS <= timeS) ?? 0;
  return startS + stepS * Math.floor((timeS - startS) / stepS);
}

/** Returns the whole second that the numbers show. */
export function useShownSecond(playhead: Playhead, replay: FaultReplay | null): number {
  const [, render] = useReducer((count: number) => count + 1, 0);
  const second = getShownSecond(playhead.getState(), replay);
  // `useStore` would render inside the animation frame, and make it late. This renders between two frames.
  useLayoutEffect(() => {
    const follow = () => getShownSecond(playhead.getState(), replay) !== second && render();
    follow();
    return playhead.subscribe(follow);
  }, [playhead, replay, second]);
  return second;
}

export function usePlayhead(replay: FaultReplay | null): Playhead {
  const isMotionReduced = useReducedMotion();
  const playhead = useMemo(
    () =>
      createStore<PlayheadState>(() =>
        replay && isMotionReduced
          ? { timeS: getHoldS(replay), isPlaying: false }
          : { timeS: 0, isPlaying: replay !== null },
      ),
    [replay, isMotionReduced],
  );

  useEffect(() => {
    if (!replay) return;
    let frame = 0;
    let lastMs: number | null = null;
    const step = (nowMs: number) => {
      const { timeS } = playhead.getState();
      const stopS = timeS < getHoldS(replay) ? getHoldS(replay) : getEndS(replay);
      // A hidden tab gets no frames, and must not skip ahead when it returns.
      const elapsedS = Math.min(nowMs - (lastMs ?? nowMs), 100) / 1000;
      const nextS = Math.min(stopS, timeS + elapsedS * getSpeed(replay));
      lastMs = nowMs;
      frame = requestAnimationFrame(step);
      playhead.setState({ timeS: nextS, isPlaying: nextS < stopS });
    };
    const follow = (isPlaying: boolean) => {
      cancelAnimationFrame(frame);
      lastMs = null;
      if (isPlaying) frame = requestAnimationFrame(step);
    };
    follow(playhead.getState().isPlaying);
    const unsubscribe = playhead.subscribe((state, before) => {
      if (state.isPlaying !== before.isPlaying) follow(state.isPlaying);
    });
    return () => {
      unsubscribe();
      follow(false);
    };
  }, [playhead, replay]);

  return playhead;
}
