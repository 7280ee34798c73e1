/**
 * The interfaces through which views read and control a run, and the hooks that provide them. `Player`
 * implements them all. Times are microseconds of virtual time. The cursor is the position being shown, and
 * the frontier is the last event simulated so far.
 */

import { createContext, useContext, useSyncExternalStore } from 'react';
import type { StoryStep } from '#/course/schema/lesson';
import type { Labels, Scene, SceneRun, Statechart } from '#/engine/contracts';
import type { FailureTable } from '#/engine/scenario/failure-table';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Metrics } from '#/engine/scenario/metrics/buckets';
import type { computeMeasure } from '#/engine/scenario/metrics/totals';
import type { Result } from '#/engine/scenario/result';
import type { Layout } from '#/engine/scenario/scenes';
import type { Action, Scenario } from '#/engine/scenario/schema/scenario';
import type {
  Command,
  Entry,
  HistoryEvent,
  Json,
  Micros,
  OperationRecord,
  Recording,
  View,
} from '#/engine/sim';
import type {
  CausalCones,
  FailureTableOptions,
  KnobValues,
  Lookahead,
  Painter,
  PlayerState,
  RunTimestamps,
  Speed,
  TimeScale,
  Tries,
} from '#/web/player';

/** The run up to the cursor. */
export interface RunData {
  readonly scenario: Scenario;
  /** What the protocol's model and the scenario leave out, as sentences. */
  readonly limitations: readonly string[];
  /** An endless run has no lookahead, applies knobs from the cursor on, and forgets its distant past. */
  readonly isEndless: boolean;
  readonly store: {
    getState(): PlayerState;
    subscribe(listener: (state: PlayerState, previous: PlayerState) => void): () => void;
  };
  view(): View;
  /**
   * Returns the same array while the position is unchanged. A long run keeps only its latest entries, so look
   * them up with `getEntry`.
   */
  trace(): readonly Entry[];
  /**
   * Returns the commands and node status changes, which outlive the trace. The array's identity changes only
   * when one is added.
   */
  pinnedEntries(): readonly Entry[];
  /** The raw history. An endless run keeps only a summary of its distant past. */
  history(): readonly HistoryEvent[];
  operations(): readonly OperationRecord[];
  /** Pass false to match a server render, which has no metrics. */
  result(includeMetrics?: boolean): Result;
}

/** The time information that views need to draw axes and animate. */
interface RunClock {
  /** The cursor's time. Changes every frame and is fractional during playback. */
  now(): Micros;
  /** The wall-clock time spent playing, for throttling. */
  playedMs(): number;
  /** Calls `painter` now, on every frame of playback and after every jump. Returns an unsubscribe function. */
  onPaint(painter: Painter): () => void;
  /** The same object for as long as the run, or the window of an endless run, is unchanged. */
  timeScale(): TimeScale;
  /** The time at which the run stops at the latest. A command near it moves it. */
  timeLimit(): Micros;
  /** The whole run, or null if it is metered or too long. The same object for as long as the run is unchanged. */
  lookahead(): Lookahead | null;
}

/** The narrated first Play. While it lasts, `play` goes to its next stop, and `step` and `stepBack` jump by stops. */
interface NarrationControls {
  /** Empty if the run has no narration. */
  readonly narrationStops: readonly StoryStep[];
  endNarration(): void;
  /** Discards all knob changes and commands, and narrates the run again. */
  replayNarration(): void;
  /** Like `stepBack`, but an unchanged run that is past the end of its story goes back to the last stop. */
  stepBackInStory(): void;
}

interface PlaybackControls {
  readonly speeds: readonly Speed[];
  /** Plays from the cursor, or from the start if the run has ended. */
  play(): void;
  pause(): void;
  toggle(): void;
  /** @param speed An index into `speeds`. */
  setSpeed(speed: number): void;
  /** An invisible run requests no frames, and resumes where it was. */
  setVisible(isVisible: boolean): void;
  /** A distant target takes several frames; see `PlayerState.seekTarget`. Follow a drag with `endSeek`. */
  seek(at: Micros, isDragging?: boolean): void;
  endSeek(): void;
}

interface NavigationControls {
  step(): void;
  stepBack(): void;
  rewind(): void;
}

interface SelectionControls {
  select(entryId: number | null): void;
  /** Moves the cursor to an entry and selects it. */
  goToEntry(id: number): void;
  /** The causal past and future of the selection. */
  causalCones(): CausalCones | null;
}

/** Methods that return `string | null` return the reason for a rejection, or null on success. */
interface CommandControls {
  /** Applies a command at the cursor. */
  dispatch(command: Command): string | null;
  validateCommand(command: Command): string | null;
  /** Applies one of the scenario's actions and starts playback. */
  runAction(action: Action): string | null;
  validateAction(action: Action): string | null;
  /** The user's commands on the current branch, in order, including those after the cursor. */
  userCommands(): readonly TimedCommand[];
  /** Goes back to the previous try. */
  undo(): void;
  redo(): void;
  /** Returns to the initial position and discards all commands. Keeps the knobs. */
  reset(): void;
}

interface KnobControls {
  /** @throws If the scenario has no such knob. */
  getKnob(id: string): Scalar;
  /**
   * Plays a new try with these values. In an endless run, they apply from the cursor on.
   * @returns The reason for a rejection, or null on success.
   */
  setKnobs(values: KnobValues): string | null;
  /** Discards all knob changes and commands. */
  restoreDefaults(): void;
}

/** Protocol-specific data for display, at the cursor. */
interface ProtocolDisplay {
  readonly statecharts: readonly Statechart[];
  /** The protocol's labels, with the scenario's own wording applied. */
  readonly labels: Labels;
  readonly clientRole: string | null;
  /** A short label such as "charge 10", or null to show only the message's kind. */
  messageLabel(message: { readonly kind: string; readonly body: Json }): string | null;
  /** True for background traffic, such as an empty heartbeat. */
  isRoutine(message: { readonly kind: string; readonly body: Json }): boolean;
}

/** What the stage needs. */
interface StageRun {
  readonly scene: Scene;
  /** Null if the run is endless. Otherwise commands keep those that follow, and a knob starts a new try. */
  readonly tries: Tries | null;
  readonly recording: Recording;
  sceneRun(layout: Layout): SceneRun;
  /** The entries from a time up to the cursor. */
  entriesSince(from: Micros): readonly Entry[];
  /** The times at which something happens on the stage. Empty without a lookahead. */
  activityTimes(): readonly Micros[];
  /** Plays on, unless the run has ended. With `setPrefersStills`, a try shows its end instead. */
  playAfterChange(): void;
  /** Set for reduced motion: the story jumps from stop to stop, and no change starts playback. */
  setPrefersStills(prefersStills: boolean): void;
}

/** Analyses whose code is loaded on demand. */
interface RunAnalyses {
  /** True if the protocol has load metrics. */
  readonly isMetered: boolean;
  /** The buckets completed at the cursor. Null until the metrics have loaded. */
  metrics(): Metrics | null;
  loadMetrics(): Promise<{ readonly computeMeasure: typeof computeMeasure }>;
  /** True if the protocol's operations form a history that can be checked. */
  readonly hasOperationHistory: boolean;
  /** Computes the failure table for the current knobs, in a worker. */
  computeFailures(options: FailureTableOptions): Promise<FailureTable>;
  loadTimestamps(): Promise<RunTimestamps>;
}

export interface Run
  extends RunData,
    RunClock,
    PlaybackControls,
    NavigationControls,
    NarrationControls,
    SelectionControls,
    CommandControls,
    KnobControls,
    ProtocolDisplay,
    StageRun,
    RunAnalyses {}

const RunContext = createContext<Run | null>(null);
export const RunProvider = RunContext.Provider;

/** @throws Outside a `RunProvider`. */
export function useRun(): Run {
  const run = useContext(RunContext);
  if (!run) throw new Error('useRun must be called inside a RunProvider.');
  return run;
}

/** Subscribes to part of the run's state. Does not re-render on every frame. */
export function useRunState<T>(selector: (state: PlayerState) => T): T {
  return useStateOfRun(useRun(), selector);
}

/** Like `useRunState`, for a run that doesn't come from the context. */
export function useStateOfRun<T>({ store }: RunData, selector: (state: PlayerState) => T): T {
  const getSnapshot = () => selector(store.getState());
  return useSyncExternalStore(store.subscribe, getSnapshot, getSnapshot);
}

/** False during hydration even if the metrics have already loaded, because the server renders without them. */
export function useHasMetrics(): boolean {
  const { store } = useRun();
  return useSyncExternalStore(
    store.subscribe,
    () => store.getState().hasMetrics,
    () => false,
  );
}

/** Returns the view at the cursor. Re-renders on each event, command or branch change, not on every frame. */
export function useView(): View {
  const run = useRun();
  useRunState((s) => s.index);
  useRunState((s) => s.branch);
  useRunState((s) => s.recordingId);
  return run.view();
}
