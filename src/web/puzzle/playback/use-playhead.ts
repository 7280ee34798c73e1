import { useMemo, useState } from 'react';
import type { Micros } from '#/engine/sim';
import type { Player } from '#/web/player';
import { getThinning } from '#/web/stage/pacing/frame-monitor';
import type { Playhead } from '#/web/timeline/Timeline';

/** By the stage's thinning. The timeline's canvas costs as much as the stage's, and less moves on it. */
const FRAMES_PER_PAINT = { 1: 1, 2: 2, 4: 8 };

/** Calls `listener` on every frame of playback, or on fewer while frames are late, and after every jump or pause. */
function followPlayer(player: Player, listener: () => void): () => void {
  let frame = 0;
  return player.onPaint(() => {
    if (frame++ % FRAMES_PER_PAINT[getThinning(player)] === 0) listener();
  });
}

/**
 * Returns the playhead of one run, or of two that play side by side.
 * @param stopUs Where playback ends, or null for the end of the run.
 */
export function usePlayhead(player: Player, stopUs: Micros | null, other: Player | null = null): Playhead {
  return useMemo(() => {
    const players = other ? [player, other] : [player];
    const getEnd = (one: Player) => Math.min(stopUs ?? Infinity, one.endUs);
    return {
      end: Math.max(...players.map(getEnd)),
      get: () => Math.max(...players.map((one) => one.now())),
      subscribe(listener) {
        const stops = players.map((one) => followPlayer(one, listener));
        return () => {
          for (const stop of stops) stop();
        };
      },
      seek(atUs, isDragging) {
        for (const one of players) one.seek(Math.min(atUs, getEnd(one)), isDragging);
      },
    };
  }, [player, other, stopUs]);
}

/** Returns the end of the axis, which keeps its last value while something is dragged. */
export function useAxisEnd(endUs: Micros, isDragging: boolean): Micros {
  const [held, setHeld] = useState(endUs);
  if (!isDragging && held !== endUs) setHeld(endUs);
  return isDragging ? held : endUs;
}
