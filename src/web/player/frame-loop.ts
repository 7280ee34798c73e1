/** Drives playback from animation frames. */

/** A source of frames: `requestAnimationFrame` in the browser, a manual one in tests. */
export interface Ticker {
  request(callback: (nowMs: number) => void): number;
  cancel(handle: number): void;
}

/** Longer frames are clamped, so that playback doesn't jump after the tab was in the background. */
const MAX_FRAME_MS = 100;

/** Calls `onFrame` on every frame between `start` and `stop`. */
export class FrameLoop {
  private handle: number | null = null;
  private lastMs: number | null = null;

  constructor(
    private readonly ticker: Ticker,
    /** Receives the milliseconds since the previous frame. Returns true to request another frame. */
    private readonly onFrame: (elapsedMs: number) => boolean,
  ) {}

  start(): void {
    if (this.handle !== null) return;
    this.handle = this.ticker.request((ms) => this.handleFrame(ms));
  }

  stop(): void {
    if (this.handle !== null) this.ticker.cancel(this.handle);
    this.handle = null;
    this.lastMs = null;
  }

  private handleFrame(ms: number): void {
    this.handle = null;
    const elapsedMs = this.lastMs === null ? 0 : Math.min(MAX_FRAME_MS, ms - this.lastMs);
    this.lastMs = ms;
    if (this.onFrame(elapsedMs)) this.start();
    else this.lastMs = null;
  }
}

export const animationTicker: Ticker = {
  request: (callback) => requestAnimationFrame(callback),
  cancel: (handle) => cancelAnimationFrame(handle),
};

/** Never delivers a frame. For prerendering, and for players that follow another. */
export const nullTicker: Ticker = { request: () => 0, cancel: () => {} };
