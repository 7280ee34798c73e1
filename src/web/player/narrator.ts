import type { StoryStep } from '#/course/schema/lesson';
import type { Entry, Micros } from '#/engine/sim';
import type { Playback } from './playback';
import type { RunNavigator } from './run-navigator';
import type { RunPreview } from './run-preview';
import type { Session } from './session';
import type { PlayerState, PlayerStore } from './store';

export const isAtStop = ({ narration }: PlayerState): boolean => narration === 'waiting';

/**
 * Plays a run from stop to stop. The captions are true only of the unchanged run, so any command, knob change
 * or seek ends the narration.
 */
export class Narrator {
  readonly stops: readonly StoryStep[];
  /** The revision of the run that is narrated. */
  private revision: number;
  /** True while the narrator itself moves the cursor. */
  private isUpdating = false;

  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    private readonly preview: RunPreview,
    private readonly playback: Playback,
    private readonly navigator: RunNavigator,
  ) {
    this.stops = session.options.story ?? [];
    this.revision = session.recording.revision;
    if (this.stops.length === 0) return;
    store.update({ narration: 'ready' });
    store.api.subscribe((state, previous) => {
      if (!this.isUpdating && state.narration !== 'off' && this.isInterrupted(state, previous)) this.end();
    });
  }

  get hasStarted(): boolean {
    const { narration } = this.store.state;
    return narration !== 'off' && narration !== 'ready';
  }

  /** Lets the next Play narrate again. The run must be unchanged and at its initial position. */
  restart(): void {
    this.revision = this.session.recording.revision;
    this.store.update({ narration: 'ready', narrationStop: -1 });
  }

  /** Narrates again from a stop, and waits there. The run must be unchanged. */
  resumeAt(stop: number): void {
    this.revision = this.session.recording.revision;
    this.goToStop(stop);
  }

  /** Tells whether the cursor of an unchanged run is at or after the last stop. */
  hasPassedLastStop(): boolean {
    return this.stops.length > 0 && (this.store.state.hasEnded || this.hasReached(this.stops.length - 1));
  }

  /** Plays to the next stop. After the last one, ends the narration and plays the rest of the run. */
  play(): void {
    this.update(() => {
      this.playback.opening.finish();
      if (this.store.state.narration === 'ready') this.rewindBeforeFirstStep();
      const { narrationStop, hasEnded } = this.store.state;
      const next = narrationStop + 1;
      if (next === this.stops.length) {
        this.end();
        this.playback.playAfterChange();
      } else if (this.playback.prefersStills || hasEnded) this.goToStop(next);
      else {
        this.store.update({ narration: 'moving' });
        this.playback.play({
          index: this.getEntry(next).event,
          at: this.getHoldTime(next) ?? 0,
          onArrive: () => this.goToStop(next),
        });
      }
    });
  }

  /** Pauses playback without ending the narration. */
  pause(): void {
    this.update(() => this.playback.pause());
  }

  /** Jumps to the next or the previous stop, and waits there. */
  step(direction: 1 | -1): void {
    const { narration, narrationStop } = this.store.state;
    const isPastStop = narration === 'moving' && direction < 0;
    const target = Math.max(0, narrationStop + (isPastStop ? 0 : direction));
    if (target < this.stops.length) this.goToStop(target);
    else this.end();
  }

  end(): void {
    this.playback.destination = null;
    if (this.store.state.narration !== 'off') this.store.update({ narration: 'off', narrationStop: -1 });
  }

  goToStop(narrationStop: number): void {
    this.update(() => {
      this.playback.destination = null;
      const at = this.getHoldTime(narrationStop);
      if (at === null) this.navigator.goToEvent(this.getEntry(narrationStop).event);
      else {
        // A seek that took several frames would look like the user's.
        this.session.recording.advance(at);
        this.playback.seek(at);
      }
      this.store.update({ narration: 'waiting', narrationStop });
    });
  }

  /** Returns null for a stop that holds right at its event. */
  private getHoldTime(stop: number): Micros | null {
    const afterUs = this.stops[stop]?.afterUs;
    return afterUs === undefined ? null : this.getEntry(stop).at + afterUs;
  }

  private getEntry(stop: number): Entry {
    const entry = this.preview.findStoryEntry(stop);
    if (!entry) throw new Error(`The event of story step ${stop + 1} never occurs.`);
    return entry;
  }

  /** A figure opens part of the way into its run, which may be after the story has begun. */
  private rewindBeforeFirstStep(): void {
    if (this.hasReached(0)) this.navigator.goToEvent(0);
  }

  private hasReached(stop: number): boolean {
    const { index, at } = this.store.state;
    const holdAt = this.getHoldTime(stop);
    return holdAt === null ? this.getEntry(stop).event <= index : holdAt <= at;
  }

  private isInterrupted(state: PlayerState, previous: PlayerState): boolean {
    if (this.session.recording.revision !== this.revision) return true;
    if (state.narration === 'ready') return state.hasStarted;
    return state.mode !== 'playing' && (state.index !== previous.index || state.at !== previous.at);
  }

  private update(action: () => void): void {
    if (this.isUpdating) return action();
    this.isUpdating = true;
    try {
      this.store.batch(action);
    } finally {
      this.isUpdating = false;
    }
  }
}
