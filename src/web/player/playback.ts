import type { Micros } from '#/engine/sim';
import type { Cursor } from './cursor';
import { EventBudget, FrameLoop } from './frame-loop';
import type { RunPreview } from './run-preview';
import type { Session } from './session';
import { type PlayerStore, SPEEDS } from './store';

/** A seek simulates this many events synchronously, and the rest over the following frames. */
const MAX_EVENTS_PER_SEEK = 8_000;
/** If a frame of playback needs more events than this, the cursor falls behind instead. */
const MAX_EVENTS_PER_FRAME = 4_000;

/**
 * Moves the cursor through time: plays, pauses and seeks. This is the only place that maps wall-clock time to
 * virtual time, so the frame rate never affects a run.
 */
export class Playback {
  /** Set if the user prefers reduced motion. A change on the stage then starts no playback. */
  prefersStills = false;
  /** Set by the user's Pause or Step. A change then starts no playback, until Play, the run's end or a new start. */
  isHeld = false;
  private readonly playLoop: FrameLoop;
  private readonly seekLoop: FrameLoop;
  private seekBudget = new EventBudget();
  private isVisible = true;
  /** Multiplies the chosen speed. See `limitDuration`. */
  private speedup = 1;
  /** True while the user drags the playhead. */
  private isDragging = false;

  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    private readonly preview: RunPreview,
    private readonly cursor: Cursor,
  ) {
    this.playLoop = new FrameLoop(session.options.ticker, (elapsedMs) => this.playFrame(elapsedMs));
    this.seekLoop = new FrameLoop(session.options.ticker, (elapsedMs) => this.seekFrame(elapsedMs));
    store.api.subscribe(({ hasEnded, isPreviewing }) => {
      if (hasEnded && !isPreviewing) this.isHeld = false;
    });
  }

  /** Plays from the cursor, or from the start if the run has ended. */
  play(): void {
    this.markStarted();
    const { index, isComplete } = this.store.state;
    this.cancelSeek();
    const isAtLastEvent = isComplete && index === this.session.recording.frontier() && !this.preview.hasTail;
    if (this.cursor.isAtEnd() || isAtLastEvent) this.goToStart();
    this.store.update({ mode: 'playing' });
    this.resume();
  }

  /** Shows what a change on the stage leads to. */
  playAfterChange(): void {
    if (this.isHeld) return;
    if (this.prefersStills && !this.session.isEndless) this.seek(this.preview.end);
    else if (!this.prefersStills && !this.store.state.hasEnded) this.play();
  }

  pause(): void {
    this.stop();
    this.cursor.roundAndPublish();
  }

  setSpeed(speed: number): void {
    this.store.update({ speed: Math.max(0, Math.min(SPEEDS.length - 1, speed)) });
  }

  limitDuration(maxMs: number): void {
    const { timeScale } = this.preview;
    this.speedup = Math.max(1, (timeScale.lengthMs - timeScale.msAt(this.cursor.time)) / maxMs);
  }

  setVisible(isVisible: boolean): void {
    this.isVisible = isVisible;
    if (isVisible) this.resume();
    else this.suspend();
  }

  /** Moves the cursor to a time, simulating as far as needed. */
  seek(at: Micros, isDragging = false): void {
    const { recording } = this.session;
    this.markStarted();
    this.suspend();
    this.cancelSeek();
    this.isDragging = isDragging;
    this.store.update({ mode: isDragging ? 'seeking' : 'paused' });
    const target = Math.max(0, Math.min(Math.round(at), this.session.timeLimit()));
    recording.advance(target, MAX_EVENTS_PER_SEEK);
    this.moveTowards(target);
    if (!recording.hasEventsDueBy(target)) return;
    this.seekBudget = new EventBudget();
    this.cursor.resetThrottle();
    this.store.update({ mode: 'seeking', seekTarget: target });
    if (this.isVisible) this.seekLoop.start();
  }

  /** Ends a drag of the playhead. */
  endSeek(): void {
    this.isDragging = false;
    if (this.store.state.seekTarget === null) this.leaveSeekingMode();
  }

  /** Stops a long seek at the position that it has reached. */
  cancelSeek(): void {
    if (this.store.state.seekTarget === null) return;
    this.seekLoop.stop();
    this.cursor.flush();
    this.finishSeek();
  }

  /** Moves the cursor to a recorded event, without changing the mode. */
  goTo(index: number): void {
    const { recording } = this.session;
    this.markStarted();
    recording.advance(0);
    this.cursor.moveTo(index, recording.timeAt(index));
  }

  /** Moves the cursor to where a try starts. A command that is timed before the scenario's start must still be seen. */
  goToStart(): void {
    this.isHeld = false;
    const { recording, scenario } = this.session;
    const startUs = scenario.tryStartUs ?? 0;
    const hasEarlyCommand = recording.plannedInputs().some((step) => 0 < step.at && step.at < startUs);
    if (startUs === 0 || hasEarlyCommand) return this.goTo(0);
    this.markStarted();
    recording.advance(startUs);
    const at = recording.clampToRecorded(Math.min(startUs, this.preview.end));
    this.cursor.moveTo(recording.indexAt(at), at);
  }

  /** Stops playing or seeking. */
  stop(): void {
    this.suspend();
    this.cancelSeek();
    this.store.update({ mode: 'paused' });
  }

  /** Stops requesting frames, without changing the mode. */
  suspend(): void {
    this.playLoop.stop();
    this.seekLoop.stop();
  }

  private resume(): void {
    if (!this.isVisible) return;
    const { mode, seekTarget } = this.store.state;
    if (mode === 'playing') this.playLoop.start();
    if (seekTarget !== null) this.seekLoop.start();
  }

  /** Returns true to request another frame. */
  private playFrame(elapsedMs: number): boolean {
    const { recording } = this.session;
    const { timeScale } = this.preview;
    const { speed } = this.store.state;
    const nowMs = timeScale.msAt(this.cursor.time);
    const targetMs = nowMs + elapsedMs * this.speedup * (SPEEDS[speed]?.factor ?? 1);
    // The last frame must not pass the end: routine events go on after it.
    const frameEnd = Math.min(this.preview.end, timeScale.timeAt(targetMs));
    // Rounding could otherwise move the cursor back across the event at which it stands.
    const target = Math.max(this.cursor.time, frameEnd);
    recording.advance(target, MAX_EVENTS_PER_FRAME);
    const at = recording.clampToRecorded(target);
    const index = recording.indexAt(at);

    const end = Math.min(this.preview.end, this.session.endTime() ?? this.preview.end);
    if (at >= end && !recording.hasEventsDueBy(end)) {
      this.cursor.moveTo(recording.indexAt(end), end);
      if (this.store.state.mode === 'playing') this.store.update({ mode: 'paused' });
      return false;
    }

    this.cursor.moveInFrame({ index, at }, elapsedMs);
    return this.isVisible && this.store.state.mode === 'playing';
  }

  /** Simulates one slice of a long seek. Returns true to request another frame. */
  private seekFrame(elapsedMs: number): boolean {
    const { recording } = this.session;
    const { seekTarget } = this.store.state;
    if (seekTarget === null) return false;
    const index = recording.advance(seekTarget, this.seekBudget.next(elapsedMs));
    if (recording.hasEventsDueBy(seekTarget)) {
      this.cursor.moveInFrame({ index, at: recording.frontierTime() }, elapsedMs);
      return this.isVisible;
    }
    this.moveTowards(seekTarget);
    this.finishSeek();
    return false;
  }

  /** Moves the cursor as close to `target` as the recording allows. */
  private moveTowards(target: Micros): void {
    const { recording } = this.session;
    const at = Math.min(this.session.endTime() ?? target, recording.clampToRecorded(target));
    this.cursor.moveTo(recording.indexAt(at), at);
  }

  private finishSeek(): void {
    this.store.update({ seekTarget: null });
    if (!this.isDragging) this.leaveSeekingMode();
  }

  private leaveSeekingMode(): void {
    if (this.store.state.mode === 'seeking') this.store.update({ mode: 'paused' });
  }

  private markStarted(): void {
    if (!this.store.state.hasStarted) this.store.update({ hasStarted: true });
  }
}
