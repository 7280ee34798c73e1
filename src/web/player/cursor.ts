import type { Micros } from '#/engine/sim';
import type { RunPreview } from './run-preview';
import type { Position, Session } from './session';
import type { PlayerStore } from './store';

/** Above this many events per frame, store updates are throttled. */
const BUSY_EVENTS_PER_FRAME = 40;
const THROTTLE_MS = 90;
/** A stream of heavy traffic moves by itself, so its queues and numbers need fewer updates. */
const STREAM_THROTTLE_MS = 160;

/** The current position in a recording. Publishes it, and the state derived from it, to the store. */
export class Cursor {
  /** Virtual time. Fractional during playback. */
  time: Micros = 0;
  /** True if the cursor has passed events that are not yet published to the store. */
  private isDirty = false;
  private msSincePublish = 0;

  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    private readonly preview: RunPreview,
  ) {}

  isAtEnd(): boolean {
    return this.time >= this.preview.end;
  }

  /** Moves to a recorded position, or to the earliest one that is not forgotten, and publishes it. */
  moveTo(index: number, at: Micros): void {
    const { recording, isEndless } = this.session;
    const earliestIndex = recording.earliestIndex();
    if (index < earliestIndex) return this.moveTo(earliestIndex, recording.timeAt(earliestIndex));
    this.preview.moveWindow(at);
    this.time = at;
    this.isDirty = false;
    this.msSincePublish = 0;
    const frontier = recording.frontier();
    const isComplete = isEndless ? recording.getError() !== null : recording.nextAt() === null;
    this.store.batch(() => {
      this.store.update({
        revision: recording.revision,
        index,
        earliestIndex,
        at,
        frontier,
        isComplete,
        hasEnded: this.isAtEnd() || (isComplete && index === frontier && !this.preview.hasTail),
        rejection: null,
        simulationError: index === frontier ? recording.getError() : null,
      });
      this.store.paint(at);
    });
  }

  /**
   * Advances by one animation frame. Always paints. Updates the store only if the cursor passed events, and
   * throttles that in a busy run.
   */
  moveInFrame({ index, at }: Position, elapsedMs: number): void {
    this.msSincePublish += elapsedMs;
    const eventCount = index - this.store.state.index;
    const isBusy = eventCount * elapsedMs > BUSY_EVENTS_PER_FRAME * this.msSincePublish;
    const isStream = this.session.scene.sampleEvery !== undefined;
    const isThrottled = isStream
      ? this.msSincePublish < STREAM_THROTTLE_MS
      : isBusy && this.msSincePublish < THROTTLE_MS;
    if (((eventCount !== 0 || isStream) && !isThrottled) || this.preview.moveWindow(at))
      return this.moveTo(index, at);
    this.isDirty ||= eventCount !== 0;
    this.setTime(at);
  }

  /** Changes the time and paints, without updating the store. */
  setTime(at: Micros): void {
    this.time = at;
    this.store.paint(at);
  }

  resetThrottle(): void {
    this.msSincePublish = 0;
  }

  /** Publishes a position that throttling has held back. */
  flush(): void {
    if (this.isDirty) this.moveTo(this.session.recording.indexAt(this.time), this.time);
  }

  /** Publishes the current position again, after a change to the run that follows it. */
  republish(): void {
    const { index, at } = this.getPosition();
    this.moveTo(index, at);
  }

  /** Rounds the time to a whole microsecond and publishes it. */
  roundAndPublish(): void {
    this.flush();
    this.store.update({ at: Math.round(this.time) });
    this.setTime(Math.round(this.time));
  }

  /** Flushes, then returns the position with its time rounded. */
  getPosition(): Position {
    this.flush();
    const { index } = this.store.state;
    return { index, at: Math.round(this.time) };
  }
}
