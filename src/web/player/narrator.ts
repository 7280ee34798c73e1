import type { StoryStep } from '#/course/schema/lesson';
import type { Micros } from '#/engine/sim';
import type { Playback } from './playback';
import type { RunNavigator } from './run-navigator';
import type { RunPreview } from './run-preview';
import type { PlayerOptions, Session } from './session';
import type { PlayerState, PlayerStore } from './store';

/** A place at which the narration holds: before the run, at a story step, or at the end of the run. */
export type NarrationStop =
  | { readonly kind: 'question' }
  | { readonly kind: 'step'; readonly index: number; readonly step: StoryStep }
  | { readonly kind: 'answer' };

/** Playback to a stop that is further away than this on the time scale speeds up, by at most this factor. */
const LONG_DISTANCE_MS = 5_000;
const MAX_HURRY = 2;

function listStops({ story = [], hasPrediction = false }: PlayerOptions): readonly NarrationStop[] {
  const steps = story.map((step, index) => ({ kind: 'step', index, step }) as const);
  if (!hasPrediction) return steps;
  const isAskedAtStep = story.some(({ asks }) => asks !== undefined);
  const isAnsweredAtStep = story.some(({ answers }) => answers);
  return [
    ...(isAskedAtStep ? [] : [{ kind: 'question' } as const]),
    ...steps,
    ...(isAnsweredAtStep ? [] : [{ kind: 'answer' } as const]),
  ];
}

/**
 * Plays a run from stop to stop. The captions are true only of the unchanged run, so any command, knob change
 * or seek ends the narration.
 */
export class Narrator {
  readonly stops: readonly NarrationStop[];
  private runKey: string;
  /** True while the narrator itself moves the cursor. */
  private isUpdating = false;

  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    private readonly preview: RunPreview,
    private readonly playback: Playback,
    private readonly navigator: RunNavigator,
  ) {
    this.stops = listStops(session.options);
    this.runKey = session.runKey;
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

  /** Starts again. The run must be unchanged and at its initial position. */
  restart(): void {
    this.runKey = this.session.runKey;
    this.store.update({ narration: 'ready', narrationStop: -1 });
    this.play();
  }

  /** Plays to the next stop. After the last one, ends the narration and plays the rest of the run. */
  play(): void {
    this.update(() => {
      this.playback.opening.finish();
      if (this.store.state.narration === 'ready') this.rewindBeforeFirstStep();
      const { narrationStop, hasEnded } = this.store.state;
      const next = narrationStop + 1;
      const stop = this.stops[next];
      if (!stop) {
        this.end();
        if (this.session.scene) this.playback.playAfterChange();
        else if (!hasEnded) this.playback.play();
      } else if (this.playback.prefersStills) this.goToStop(next, 'waiting');
      else if (stop.kind === 'question' || hasEnded) this.goToStop(next, 'holding');
      else {
        this.store.update({ narration: 'moving' });
        this.playback.play({
          index: this.getEventIndex(stop),
          at: this.getHoldTime(stop) ?? 0,
          hurry: this.getHurry(stop),
          onArrive: () => this.goToStop(next, 'holding'),
        });
      }
    });
  }

  /** Pauses playback, and keeps the narration from going on by itself. */
  pause(): void {
    this.update(() => {
      this.playback.pause();
      if (this.store.state.narration === 'holding') this.store.update({ narration: 'waiting' });
    });
  }

  /** Jumps to the next or the previous stop, and waits there. */
  step(direction: 1 | -1): void {
    const { narration, narrationStop } = this.store.state;
    const isPastStop = narration === 'moving' && direction < 0;
    const target = Math.max(0, narrationStop + (isPastStop ? 0 : direction));
    if (target < this.stops.length) this.goToStop(target, 'waiting');
    else this.end();
  }

  end(): void {
    this.playback.destination = null;
    if (this.store.state.narration !== 'off') this.store.update({ narration: 'off', narrationStop: -1 });
  }

  goToStop(narrationStop: number, narration: 'holding' | 'waiting'): void {
    const stop = this.stops[narrationStop];
    if (!stop) throw new Error(`The narration has no stop ${narrationStop}.`);
    this.update(() => {
      this.playback.destination = null;
      switch (stop.kind) {
        case 'question':
          if (this.hasStarted) this.navigator.goToEvent(0);
          break;
        case 'step': {
          const at = this.getHoldTime(stop);
          if (at === null) this.navigator.goToEvent(this.getEventIndex(stop));
          else {
            // A seek that took several frames would look like the user's.
            this.session.recording.advance(this.store.state.branch, at);
            this.playback.seek(at);
          }
          break;
        }
        case 'answer':
          this.playback.seek(this.preview.end);
          break;
        default:
          stop satisfies never;
      }
      this.store.update({ narration, narrationStop });
    });
  }

  private getHurry(stop: NarrationStop): number {
    // A load run is fast between its key moments already.
    if (this.session.module.meter) return 1;
    const { msAt, end } = this.preview.timeScale;
    const at = stop.kind === 'step' ? this.preview.findStoryEntry(stop.index)?.at : end;
    const distanceMs = msAt(at ?? end) - msAt(this.store.state.at);
    return Math.min(MAX_HURRY, Math.max(1, distanceMs / LONG_DISTANCE_MS));
  }

  /** Returns null for a stop that holds right at its event. */
  private getHoldTime(stop: NarrationStop): Micros | null {
    if (stop.kind !== 'step' || stop.step.afterUs === undefined) return null;
    return (this.preview.findStoryEntry(stop.index)?.at ?? 0) + stop.step.afterUs;
  }

  private getEventIndex(stop: NarrationStop): number {
    if (stop.kind !== 'step') return Number.POSITIVE_INFINITY;
    const entry = this.preview.findStoryEntry(stop.index);
    if (!entry) throw new Error(`The event of story step ${stop.index + 1} never occurs.`);
    return entry.event;
  }

  /** A figure opens part of the way into its run, which may be after the story has begun. */
  private rewindBeforeFirstStep(): void {
    const first = this.stops.find(({ kind }) => kind === 'step');
    if (!first) return;
    const { index, at } = this.store.state;
    const holdAt = this.getHoldTime(first);
    if (holdAt === null ? this.getEventIndex(first) <= index : holdAt <= at) this.navigator.goToEvent(0);
  }

  private isInterrupted(state: PlayerState, previous: PlayerState): boolean {
    if (this.session.runKey !== this.runKey) return true;
    if (state.narration === 'ready') return state.hasStarted;
    // The narrator's own seek to the end of a long run takes several frames.
    if (this.stops[state.narrationStop]?.kind === 'answer' && state.at >= previous.at) return false;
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
