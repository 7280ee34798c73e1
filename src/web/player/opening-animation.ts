import type { Cursor } from './cursor';
import { FrameLoop } from './frame-loop';
import type { Position, Session } from './session';
import type { PlayerStore } from './store';

const MAX_DURATION_MS = 1_500;

/** Moves the cursor from time 0 to the initial position, once, without marking the run as started. */
export class OpeningAnimation {
  private readonly loop: FrameLoop;
  private target: Position | null = null;
  private hasRun = false;
  private durationMs = 0;
  private elapsedMs = 0;

  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    private readonly cursor: Cursor,
  ) {
    this.loop = new FrameLoop(session.options.ticker, (elapsedMs) => this.advance(elapsedMs));
  }

  /** @param playbackMs How long normal playback takes to reach the cursor. The animation is never slower. */
  start(playbackMs: number): void {
    const { hasStarted, seekTarget } = this.store.state;
    if (this.hasRun || hasStarted || seekTarget !== null || this.cursor.time === 0) return;
    this.hasRun = true;
    const target = this.cursor.getPosition();
    this.target = target;
    this.durationMs = Math.min(MAX_DURATION_MS, playbackMs);
    this.store.batch(() => {
      this.store.update({ isAnimatingOpening: true });
      this.cursor.moveTo(0, 0);
    });
    this.loop.start();
  }

  /** Jumps to the initial position if the animation is running. */
  finish(): void {
    const { target } = this;
    if (!target) return;
    this.target = null;
    this.loop.stop();
    this.store.batch(() => {
      this.store.update({ isAnimatingOpening: false });
      this.cursor.moveTo(target.index, target.at);
    });
  }

  private advance(frameMs: number): boolean {
    this.elapsedMs += frameMs;
    if (this.elapsedMs >= this.durationMs) this.finish();
    if (!this.target) return false;
    const { index, at: targetUs } = this.target;
    // Eases out, so that the messages come to rest instead of freezing.
    const at = targetUs * (1 - (1 - this.elapsedMs / this.durationMs) ** 2);
    this.cursor.moveInFrame({ index: Math.min(index, this.session.recording.indexAt(at)), at }, frameMs);
    return true;
  }
}
