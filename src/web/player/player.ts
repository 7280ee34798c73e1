import type { StoreApi } from 'zustand/vanilla';
import type { ProtocolModule } from '#/engine/contracts';
import { getLabels } from '#/engine/presentation/labels';
import type { Layout } from '#/engine/presentation/scenes';
import type { Action } from '#/engine/scenario/schema/scenario';
import type { Command, Json, Micros, RunInput } from '#/engine/sim';
import { Cursor } from './cursor';
import { forgetOldEvents } from './forget-old-events';
import { Playback } from './playback';
import { RunEditor } from './run-editor';
import { RunNavigator } from './run-navigator';
import { RunPreview } from './run-preview';
import { RunReader } from './run-reader';
import { type KnobValues, type PlayerOptions, Session } from './session';
import { type Painter, type PlayerState, PlayerStore, SPEEDS } from './store';
import { Tries } from './tries';

/** In playback time. */
const STAGE_STEP_SECONDS = 0.4;

type RawMessage = { readonly kind: string; readonly body: Json };

/**
 * Plays one run of a scenario. A facade over the classes in this folder. Times are microseconds of virtual
 * time. The cursor is the position being shown, and the frontier is the last event simulated so far.
 */
export class Player {
  readonly store: StoreApi<PlayerState>;
  readonly module: ProtocolModule;
  readonly speeds = SPEEDS;
  /** True if the protocol's operations form a history that can be checked. */
  readonly hasOperationHistory: boolean;

  /** Edits the run as a series of tries. Null if the run is endless. */
  readonly tries: Tries | null;

  private readonly playerStore: PlayerStore;
  private readonly session: Session;
  private readonly preview: RunPreview;
  private readonly cursor: Cursor;
  private readonly reader: RunReader;
  private readonly playback: Playback;
  private readonly navigator: RunNavigator;
  private readonly editor: RunEditor;

  /**
   * @param createTries Lets a subclass change how the run is edited.
   * @throws If the variant is invalid or a step cannot be replayed.
   */
  constructor(
    readonly options: PlayerOptions,
    createTries = (...parts: ConstructorParameters<typeof Tries>) => new Tries(...parts),
  ) {
    const store = new PlayerStore();
    const session = new Session(options, store);
    const preview = new RunPreview(session);
    const cursor = new Cursor(store, session, preview);
    this.playerStore = store;
    this.session = session;
    this.preview = preview;
    this.cursor = cursor;
    this.reader = new RunReader(store, session, preview);
    this.playback = new Playback(store, session, preview, cursor);
    this.navigator = new RunNavigator(store, session, cursor, this.playback);
    this.editor = new RunEditor(store, session, cursor, this.reader, this.playback, this.navigator);
    this.tries = session.isEndless
      ? null
      : createTries(store, session, cursor, this.reader, preview, this.playback, this.navigator, this.editor);
    this.store = store.api;
    this.module = options.module;
    this.hasOperationHistory = options.module.history !== undefined;

    if (session.isEndless) store.api.subscribe(() => forgetOldEvents(store, session, cursor, this.reader));
    this.navigator.goToOpening();
  }

  /** What the protocol's model and the scenario leave out, as sentences. */
  get limitations() {
    return [...this.module.limitations, ...(this.scenario.limitations ?? [])];
  }
  get scenario() {
    return this.session.scenario;
  }

  /** An endless run has no lookahead, applies knobs from the cursor on, and forgets its distant past. */
  get isEndless(): boolean {
    return this.session.isEndless;
  }

  get scene() {
    return this.session.scene;
  }

  /** The variant from the options, with the user's knobs applied. */
  get variant() {
    return this.session.variant;
  }

  /** Replaced by a reset or a new try, so don't hold on to it. */
  get recording() {
    return this.session.recording;
  }

  // State at the cursor

  /** The cursor's time. Changes every frame and is fractional during playback. */
  now = () => this.cursor.time;
  view = () => this.reader.view();
  /**
   * Returns the same array while the position is unchanged. A long run keeps only its latest entries, so look
   * them up with `getEntry`.
   */
  trace = () => this.reader.trace();
  /**
   * Returns the commands and node status changes, which outlive the trace. The array's identity changes only
   * when one is added.
   */
  pinnedEntries = () => this.reader.pinnedEntries();
  operations = () => this.reader.operations();
  /** The raw history. An endless run keeps only a summary of its distant past. */
  history = () => this.reader.history();
  /** Null before the end of the run, and after an error. */
  checkpoint = () => this.reader.checkpoint();
  /** Pass false to match a server render, which has no metrics. */
  result = (includeMetrics?: boolean) => this.reader.result(includeMetrics);
  /** The buckets completed at the cursor. Null until the metrics have loaded. */
  metrics = () => this.reader.metrics();
  /** The metrics of a complete run. Null until they have loaded. */
  finalMetrics = () => this.reader.finalMetrics();
  /** The causal past and future of the selection. */
  causalCones = () => this.reader.causalCones();

  sceneRun = (layout: Layout) => this.reader.sceneRun(layout);
  /** The entries from a time up to the cursor. */
  entriesSince = (from: Micros) => {
    const { index, mode } = this.playerStore.state;
    // The store lags behind a busy run that is playing.
    const latest = mode === 'playing' ? this.recording.indexAt(this.cursor.time) : index;
    return this.reader.entriesSince(from, latest);
  };

  // The complete run

  /** The whole run, or null if it is metered or too long. The same object for as long as the run is unchanged. */
  lookahead = () => this.preview.lookahead;
  /** The same object for as long as the run, or the window of an endless run, is unchanged. */
  timeScale = () => this.preview.timeScale;
  /** The time at which the run stops at the latest. A command near it moves it. */
  timeLimit = () => this.session.timeLimit();

  // Playback

  /** Plays from the cursor, or from the start if the run has ended. */
  play = () => {
    this.playback.isHeld = false;
    this.playback.play();
  };
  pause = () => this.playback.pause();
  /** Plays on, unless the run has ended or the user has paused it. With `setPrefersStills`, a try shows its end instead. */
  playAfterChange = () => this.playback.playAfterChange();
  /** Set for reduced motion: no change starts playback. */
  setPrefersStills = (prefersStills: boolean) => {
    this.playback.prefersStills = prefersStills;
  };
  /** The user's Play and Pause. Unlike `pause`, this pause outlasts a change to the run. */
  toggle = () => {
    const { mode, seekTarget } = this.playerStore.state;
    if (mode !== 'playing' && seekTarget === null) return this.play();
    this.playback.isHeld = true;
    this.pause();
  };
  /** @param speed An index into `speeds`. */
  setSpeed = (speed: number) => this.playback.setSpeed(speed);
  /** Speeds playback up, if the rest of the run would otherwise take longer than this. */
  limitDuration = (maxMs: number) => this.playback.limitDuration(maxMs);
  /** An invisible run requests no frames, and resumes where it was. */
  setVisible = (isVisible: boolean) => this.playback.setVisible(isVisible);
  /** A distant target takes several frames; see `PlayerState.seekTarget`. Follow a drag with `endSeek`. */
  seek = (at: Micros, isDragging?: boolean) => this.playback.seek(at, isDragging);
  endSeek = () => this.playback.endSeek();
  /** Pauses after a number of events, simulating as far as needed. */
  goTo = (index: number) => this.navigator.goToEvent(index);

  // Navigation

  step = () => this.stepBy(1);
  stepBack = () => this.stepBy(-1);
  rewind = () => this.navigator.rewind();
  /** Moves the cursor to an entry and selects it. */
  goToEntry = (id: number) => this.navigator.goToEntry(id);
  select = (selectedEntryId: number | null) => this.playerStore.update({ selectedEntryId });

  // Editing. A `string | null` is the reason for a rejection, or null on success.

  /** Applies a command at the cursor. */
  dispatch = (command: Command) => (this.tries ? this.tries.add(command) : this.editor.dispatch(command));
  validateCommand = (command: Command) => this.editor.validateCommand(command);
  /** Applies one of the scenario's actions and starts playback. */
  runAction = (action: Action) => (this.tries ?? this.editor).runAction(action);
  validateAction = (action: Action) => this.editor.validateAction(action);
  /** The user's commands, in order, including those after the cursor. */
  userCommands = (): readonly RunInput[] => [...this.recording.steps];
  /** @throws If the scenario has no such knob. */
  getKnob = (id: string) => this.editor.getKnob(id);
  /**
   * Plays a new try with these values. In an endless run, they apply from the cursor on.
   * @returns The reason for a rejection, or null on success.
   */
  setKnobs = (values: KnobValues) => (this.tries ?? this.editor).setKnobs(values);
  /** Shows what these values lead to, while a slider is dragged. Follow it with `setKnobs`. */
  previewKnobs = (values: KnobValues) => {
    if (this.tries) this.tries.preview({ knobs: { ...this.session.knobs, ...values } });
    else this.editor.setKnobs(values);
  };
  /** Takes back the last change, and goes back to the moment before it. */
  undo = () => (this.tries ?? this.editor).undo();
  canUndo = () => (this.tries ?? this.editor).canUndo;
  /** The knobs that the user has set. The same object until the run is recorded again. */
  knobOverrides = () => this.session.knobs;
  /** True if the run has any knob change or command. */
  isModified = () => this.editor.isModified();
  /** True if the run is the one that the options describe, including their `steps`. */
  isOriginal = () => this.editor.isOriginal();
  /** Returns to the initial position and discards all commands. Keeps the knobs. */
  reset = () => this.editor.reset();
  /** Like `reset`, but with these commands and knobs. Throws if they don't apply to the scenario. */
  load = (steps: readonly RunInput[], knobs: KnobValues) => this.editor.load(steps, knobs);
  /** Discards all knob changes and commands, and returns to the initial position. In a try, that can be undone. */
  restoreDefaults = () => {
    this.playback.isHeld = false;
    if (this.isModified()) this.tries?.saveUndoPoint();
    this.editor.restoreDefaults();
  };

  // Protocol-specific display data

  /** True for background traffic, such as an empty heartbeat. */
  isRoutine = (message: RawMessage) => this.module.isRoutine?.(message) ?? false;

  get statecharts() {
    return this.module.statecharts ?? [];
  }

  /** The protocol's labels, with the scenario's own wording applied. */
  get labels() {
    return getLabels(this.scenario, this.module);
  }

  get clientRole() {
    return this.module.clientRole ?? null;
  }

  /** True if the protocol has load metrics. */
  get isMetered(): boolean {
    return this.session.isMetered;
  }

  // Analyses that are loaded on demand

  loadTimestamps = loadOnce(() =>
    import('./run-timestamps').then(({ RunTimestamps }) => new RunTimestamps(this)),
  );
  loadMetrics = async () => {
    await this.session.metricsLoaded;
    return import('./attach-metrics');
  };

  /** Goes to the next moment at which something visible happens, or else a little further. */
  private stepBy(direction: 1 | -1): void {
    this.moveByStep(direction);
    this.playback.isHeld = !this.playerStore.state.hasEnded;
  }

  private moveByStep(direction: 1 | -1): void {
    const now = Math.round(this.cursor.time);
    const { activityTimes, end } = this.preview;
    const strideUs = direction * STAGE_STEP_SECONDS * this.scenario.playbackUsPerSecond;
    if (activityTimes.length === 0) return this.playback.seek(Math.min(end, now + strideUs));
    const next =
      direction > 0
        ? (activityTimes.find((at) => at > now) ?? end)
        : activityTimes.findLast((at) => at < now);
    this.playback.seek(Math.min(end, next ?? 0));
  }

  /** Calls `painter` now, on every frame of playback and after every jump. Returns an unsubscribe function. */
  onPaint(painter: Painter): () => void {
    const remove = this.playerStore.addPainter(painter);
    painter(this.cursor.time);
    return remove;
  }

  destroy(): void {
    this.playback.suspend();
    this.playerStore.removePainters();
  }
}

/** Caches the result of `load`. A failure, such as a network error, is retried on the next call. */
function loadOnce<T>(load: () => Promise<T>): () => Promise<T> {
  let promise: Promise<T> | null = null;
  return () => {
    promise ??= load();
    promise.catch(() => {
      promise = null;
    });
    return promise;
  };
}
