import type { StoreApi } from 'zustand/vanilla';
import type { ProtocolModule } from '#/engine/contracts';
import type { TimedCommand } from '#/engine/scenario/faults';
import { getLabels } from '#/engine/scenario/labels';
import type { Layout } from '#/engine/scenario/scenes';
import type { Action } from '#/engine/scenario/schema/scenario';
import type { Command, Json, Micros, Pattern, Step } from '#/engine/sim';
import type { FailureTableOptions } from './compute-failures';
import { Cursor } from './cursor';
import { forgetOldEvents } from './forget-old-events';
import { Narrator } from './narrator';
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
 * Plays one run of a scenario. A facade over the classes in this folder; the interfaces in `figure/run.ts`
 * document its API. Times are microseconds of virtual time.
 */
export class Player {
  readonly store: StoreApi<PlayerState>;
  readonly module: ProtocolModule;
  readonly speeds = SPEEDS;
  /** True if the protocol's operations form a history that can be checked. */
  readonly hasOperationHistory: boolean;

  /** Null if the run is endless. */
  readonly tries: Tries | null;

  private readonly playerStore: PlayerStore;
  private readonly session: Session;
  private readonly preview: RunPreview;
  private readonly cursor: Cursor;
  private readonly reader: RunReader;
  private readonly playback: Playback;
  private readonly navigator: RunNavigator;
  private readonly narrator: Narrator;
  private readonly editor: RunEditor;

  /** @throws If the variant is invalid or a step cannot be replayed. */
  constructor(readonly options: PlayerOptions) {
    const store = new PlayerStore();
    const session = new Session(options, store);
    const preview = new RunPreview(store, session);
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
      : new Tries(store, session, cursor, this.reader, this.playback, this.editor);
    this.store = store.api;
    this.module = options.module;
    this.hasOperationHistory = options.module.history !== undefined;

    if (session.isEndless) store.api.subscribe(() => forgetOldEvents(store, session, cursor, this.reader));
    this.navigator.goToOpening();
    this.narrator = new Narrator(store, session, preview, this.playback, this.navigator);
  }

  get limitations() {
    return [...this.module.limitations, ...(this.scenario.limitations ?? [])];
  }
  get scenario() {
    return this.session.scenario;
  }

  get isEndless(): boolean {
    return this.session.isEndless;
  }

  get scene() {
    return this.session.scene;
  }

  get variant() {
    return this.session.variant;
  }

  get recording() {
    return this.session.recording;
  }

  get branches() {
    return this.session.recording.branches;
  }

  // State at the cursor
  now = () => this.cursor.time;
  playedMs = () => this.playback.playedMs;
  isAtEnd = () => this.cursor.isAtEnd();
  view = () => this.reader.view();
  trace = () => this.reader.trace();
  pinnedEntries = () => this.reader.pinnedEntries();
  operations = () => this.reader.operations();
  history = () => this.reader.history();
  checkpoint = () => this.reader.checkpoint();
  result = (includeMetrics?: boolean) => this.reader.result(includeMetrics);
  metrics = () => this.reader.metrics();
  finalMetrics = () => this.reader.finalMetrics();
  causalCones = () => this.reader.causalCones();

  sceneRun = (layout: Layout) => this.reader.sceneRun(layout);
  entriesSince = (from: Micros) => {
    const { branch, index, mode } = this.playerStore.state;
    // The store lags behind a busy run that is playing.
    const latest = mode === 'playing' ? this.recording.indexAt(branch, this.cursor.time) : index;
    return this.reader.entriesSince(from, latest);
  };

  // The complete run
  activityTimes = () => this.preview.activityTimes;
  lookahead = () => this.preview.lookahead;
  timeScale = () => this.preview.timeScale;
  timeLimit = () => this.session.timeLimit();

  // Narration
  goToNarrationStop = (stop: number) => this.narrator.goToStop(stop, 'waiting');
  endNarration = () => this.narrator.end();
  replayNarration = () => {
    this.editor.restoreDefaults();
    this.narrator.restart();
  };

  stepBackInStory = () => {
    const canResume = this.playerStore.state.narration === 'off' && !this.isModified();
    if (!canResume || !this.narrator.hasPassedLastStop()) return this.stepBack();
    // An endless run may have forgotten the story's events.
    if (this.isEndless) this.editor.restoreDefaults();
    this.narrator.resumeAt(this.narrator.stops.length - 1);
  };

  get narrationStops() {
    return this.narrator.stops;
  }

  // Playback
  play = () => (this.playerStore.state.narration === 'off' ? this.playback.play() : this.narrator.play());
  pause = () => this.narrator.pause();
  playAfterChange = () => this.playback.playAfterChange();
  setPrefersStills = (prefersStills: boolean) => {
    this.playback.prefersStills = prefersStills;
  };
  animateOpening = () => this.playback.animateOpening();
  finishOpening = () => this.playback.opening.finish();
  toggle = () => {
    const { mode, seekTarget } = this.playerStore.state;
    if (mode === 'playing' || seekTarget !== null) this.pause();
    else this.play();
  };
  setSpeed = (speed: number) => this.playback.setSpeed(speed);
  setVisible = (isVisible: boolean) => this.playback.setVisible(isVisible);
  seek = (at: Micros, isDragging?: boolean) => this.playback.seek(at, isDragging);
  endSeek = () => this.playback.endSeek();
  goTo = (branch: number, index: number) => this.playback.goTo(branch, index);

  // Navigation
  step = () => this.stepBy(1);
  stepBack = () => this.stepBy(-1);
  rewind = () => this.navigator.rewind();
  runTo = (pattern: Pattern) => this.navigator.runTo(pattern);
  goToEntry = (id: number) => this.navigator.goToEntry(id);
  select = (selectedEntryId: number | null) => this.playerStore.update({ selectedEntryId });

  // Editing
  dispatch = (command: Command) => (this.tries ? this.tries.add(command) : this.editor.dispatch(command));
  validateCommand = (command: Command) => this.editor.validateCommand(command);
  runAction = (action: Action) => (this.tries ?? this.editor).runAction(action);
  validateAction = (action: Action) => this.editor.validateAction(action);
  userCommands = (): readonly TimedCommand[] => this.editor.getCommands();
  getKnob = (id: string) => this.editor.getKnob(id);
  setKnobs = (values: KnobValues) => (this.tries ?? this.editor).setKnobs(values);
  knobOverrides = () => this.session.knobs;
  isModified = () => this.editor.isModified();
  undo = () => this.tries?.undo();
  redo = () => this.tries?.redo();
  reset = (steps?: readonly Step[]) => this.editor.reset(steps);
  load = (steps: readonly Step[], knobs: KnobValues) => this.editor.load(steps, knobs);
  restoreDefaults = () => this.editor.restoreDefaults();

  // Protocol-specific display data
  messageLabel = (message: RawMessage) => this.reader.messageLabel(message);
  isRoutine = (message: RawMessage) => this.module.isRoutine?.(message) ?? false;

  get statecharts() {
    return this.module.statecharts ?? [];
  }

  get labels() {
    return getLabels(this.scenario, this.module);
  }

  get clientRole() {
    return this.module.clientRole ?? null;
  }

  get isMetered(): boolean {
    return this.session.isMetered;
  }

  // Analyses that are loaded on demand
  loadTimestamps = loadOnce(() =>
    import('./run-timestamps').then(({ RunTimestamps }) => new RunTimestamps(this)),
  );
  computeFailures = async (options: FailureTableOptions) =>
    (await import('./compute-failures')).computeFailures(this.options.scenario, this.variant, options);
  loadMetrics = async () => {
    await this.session.metricsLoaded;
    return import('./attach-metrics');
  };

  /** Goes to the story's next stop, or the next moment at which something visible happens, or else a little further. */
  private stepBy(direction: 1 | -1): void {
    if (this.narrator.hasStarted) return this.narrator.step(direction);
    this.playback.opening.finish();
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
