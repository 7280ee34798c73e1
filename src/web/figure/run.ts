/**
 * The interfaces through which views read and control a run, and the hooks that provide them. `Player`
 * implements them all. Times are microseconds of virtual time. The cursor is the position being shown, and
 * the frontier is the last event simulated so far.
 */

import { createContext, useContext, useSyncExternalStore } from 'react';
import type { Labels, RunChart, Scene, SceneRun, Statechart } from '#/engine/contracts';
import type { FailureTable } from '#/engine/scenario/failure-table';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { FullRun } from '#/engine/scenario/full-run';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Metrics } from '#/engine/scenario/metrics/buckets';
import type { computeMeasure } from '#/engine/scenario/metrics/totals';
import type { Result } from '#/engine/scenario/result';
import type { Layout } from '#/engine/scenario/scenes';
import type { Action, Knob, Scenario } from '#/engine/scenario/schema/scenario';
import type {
  Branch,
  Command,
  Divergence,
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
  CursorCards,
  FailureTableOptions,
  KnobValues,
  LiveChecker,
  Lookahead,
  NarrationStop,
  Painter,
  PlayerState,
  RunTimestamps,
  Selection,
  Speed,
  StopCondition,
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
  readonly narrationStops: readonly NarrationStop[];
  /** The time of each story step. Empty for a changed run, and for a long one until its narration starts. */
  storyStepTimes(): readonly (Micros | null)[];
  findStoryEntry(step: number): Entry | null;
  endNarration(): void;
  /** Discards all knob changes and commands, and narrates the run again. */
  replayNarration(): void;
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
  step(events?: number): void;
  stepBack(events?: number): void;
  rewind(): void;
  runUntil(condition: StopCondition): void;
}

interface SelectionControls {
  select(selection: Selection): void;
  /** Moves the cursor to an entry and selects it. */
  goToEntry(id: number): void;
  /** The causal past and future of the selection. For a node or link, uses its most recent entry. */
  causalCones(): CausalCones | null;
}

/** Methods that return `string | null` return the reason for a rejection, or null on success. */
interface CommandControls {
  /** Applies a command at the cursor. Before the frontier, this forks a new branch. */
  dispatch(command: Command): string | null;
  validateCommand(command: Command): string | null;
  /** Applies one of the scenario's actions and starts playback. */
  runAction(action: Action): string | null;
  validateAction(action: Action): string | null;
  /** The user's commands on the current branch, in order, including those after the cursor. */
  userCommands(): readonly TimedCommand[];
  /** True if the next fault replays the run: it has ended, and the user has not yet given a command. */
  wouldReplay(): boolean;
  /** Plays a run with only these faults. The current run is kept as a branch. */
  playFaults(faults: readonly TimedCommand[]): void;
  /** True if a fault is active at the end of the run, or at the cursor of an endless run. */
  canRepair(): boolean;
  /** Ends every fault and plays on. This is one undo step, and the next knob change discards it. */
  repair(): void;
  /** The time of the last repair before the cursor, or null. */
  repairedAt(): Micros | null;
  /** Reverts the last command or knob change. */
  undo(): void;
  redo(): void;
  /** Returns to the initial position and discards all commands. Keeps the knobs. */
  reset(): void;
}

interface KnobControls {
  /** @throws If the scenario has no such knob. */
  getKnob(id: string): Scalar;
  /**
   * Simulates the whole run again with new knob values. The calls of one drag form a single undo step.
   * @returns The reason for a rejection, or null on success.
   */
  setKnobs(values: KnobValues, isDragging?: boolean): string | null;
  /** Ends a drag that `setKnobs` doesn't end, because the slider is back at its first value. */
  endKnobDrag(): void;
  /** True if a repair has put the knob's healthy value in force at the cursor, in place of `getKnob`'s. */
  isResetByRepair(knob: Knob): boolean;
  /** True if `setKnobs` is cheap enough to call at every position of a dragged slider. */
  isFastToSimulate(): boolean;
  /** Discards all knob changes and commands. */
  restoreDefaults(): void;
}

interface BranchControls {
  readonly branches: readonly Branch[];
  showBranch(branch: number): void;
  createBranchView(branch: number): BranchView;
  /** Returns the first pair of entries that differ, up to the cursors of both runs. */
  findDivergence(other: RunData): Divergence | null;
}

/** Protocol-specific data for display, at the cursor. */
interface ProtocolDisplay {
  readonly statecharts: readonly Statechart[];
  /** The protocol's labels, with the scenario's own wording applied. */
  readonly labels: Labels;
  readonly clientRole: string | null;
  /** The chart that replaces the timeline's lanes, if the scenario's spec has one. */
  readonly runChart: RunChart | null;
  /** A short label such as "charge 10", or null to show only the message's kind. */
  messageLabel(message: { readonly kind: string; readonly body: Json }): string | null;
  isRefusal(message: { readonly kind: string; readonly body: Json }): boolean;
  /** True for background traffic, such as an empty heartbeat. */
  isRoutine(message: { readonly kind: string; readonly body: Json }): boolean;
  /**
   * The content of the cards.
   * @param now The cursor's time, for countdowns and clocks.
   * @param includeMetrics Pass false to match a server render, which has no metrics.
   */
  cards(now: Micros, includeMetrics?: boolean): CursorCards;
}

/** What the stage needs. */
interface StageRun {
  /** Null if the run is drawn as cards. */
  readonly scene: Scene | null;
  /** Null unless the run is played in tries. Commands then keep those that follow, and a knob starts a new try. */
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
  /** Null if the protocol's operations don't form a history that can be checked. */
  readonly loadChecker: (() => Promise<LiveChecker>) | null;
  /**
   * Until the returned function is called, a worker adds the reason to each final `result`. It also simulates
   * the repaired copy of a run that has no lookahead, whose result `isCheckingRecovery` meanwhile.
   */
  explainResults(): () => void;
  /** Computes the failure table for the current knobs, in a worker. */
  computeFailures(options: FailureTableOptions): Promise<FailureTable>;
  /** Simulates the current branch to its end, in a worker. Rejects if `signal` is aborted. */
  computeFullRun(signal: AbortSignal): Promise<FullRun>;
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
    BranchControls,
    ProtocolDisplay,
    StageRun,
    RunAnalyses {}

/** Another branch of a run's recording. Its cursor moves only when `follow` is called. */
export interface BranchView extends Run {
  follow(at: Micros): void;
  destroy(): void;
}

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
