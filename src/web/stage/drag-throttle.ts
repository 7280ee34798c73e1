/**
 * Keeps a dragged control under the pointer where its run is slow to show. Usually each new value is shown at once. If
 * that takes more than two frames, a value waits until the pointer rests. A worker wouldn't help, because most of that
 * time goes to rendering and painting.
 */

import { useEffect, useState } from 'react';

const TWO_FRAMES_MS = 33;
const RECENT_UPDATES = 5;
const REST_MS = 80;
/** A pointer that never rests still gets an update this often. */
const MAX_WAIT_MS = 700;

export class DragThrottle {
  /** How long the latest updates took. The first of a drag is often slow, so one slow update isn't enough. */
  private recentMs: readonly number[] = [];
  private lastUpdateMs = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly maxUpdateMs = TWO_FRAMES_MS) {}

  /** Runs `update` now or soon, in place of any that still waits. */
  request(update: () => void): void {
    clearTimeout(this.timer);
    const isSlow = this.recentMs.filter((ms) => ms > this.maxUpdateMs).length >= 2;
    const mustWait = isSlow && performance.now() < this.lastUpdateMs + MAX_WAIT_MS;
    if (mustWait) this.timer = setTimeout(() => this.run(update), REST_MS);
    else this.run(update);
  }

  /** Ends a drag. The first value of the next one won't wait. */
  cancel = (): void => {
    clearTimeout(this.timer);
    this.recentMs = [];
  };

  private run(update: () => void): void {
    const startMs = performance.now();
    this.lastUpdateMs = startMs;
    update();
    // A task that a frame has queued runs once that frame is painted.
    requestAnimationFrame(() =>
      setTimeout(() => {
        this.lastUpdateMs = performance.now();
        this.recentMs = [...this.recentMs, this.lastUpdateMs - startMs].slice(-RECENT_UPDATES);
      }),
    );
  }
}

export function useDragThrottle(): DragThrottle {
  const [throttle] = useState(() => new DragThrottle());
  useEffect(() => throttle.cancel, [throttle]);
  return throttle;
}
