/**
 * Edits a run on the stage as a series of tries. A try is an ordinary run: knob values and timed commands. Each try
 * that is played to its end leaves a record.
 */

import { retimeCommands } from '#/engine/runs/retime-commands';
import { getActionCommands } from '#/engine/scenario/action-commands';
import { getFaultDefaults } from '#/engine/scenario/faults';
import { getInitialKnobValue } from '#/engine/scenario/knobs';
import type { Action } from '#/engine/scenario/schema/scenario';
import { type Command, canonicalJson, type Micros, type Pattern } from '#/engine/sim';
import type { Cursor } from './cursor';
import { addFault, getLinkDelay, isRepair } from './fault-schedule';
import type { Playback } from './playback';
import type { RunEditor } from './run-editor';
import type { RunNavigator } from './run-navigator';
import type { RunPreview } from './run-preview';
import type { RunReader } from './run-reader';
import type { KnobValues, Session } from './session';
import type { PlayedTry, PlayerStore, Try } from './store';

/** This try, and the one before. */
const MAX_PLAYED_TRIES = 2;
const MAX_SEARCH_EVENTS = 20_000;

/** Equal for tries that give the same run. */
export const getTryKey = ({ knobs, commands }: Try): string => canonicalJson({ knobs, commands });

/** What was on the stage before a change. */
interface UndoPoint {
  readonly shown: Try;
  /** Null before the first play. */
  readonly at: Micros | null;
  readonly wasPlaying: boolean;
  readonly hadEnded: boolean;
}

export class Tries {
  private readonly undoStack: UndoPoint[] = [];
  /** The tries that were undone, each with the try that replaced it. */
  private readonly redoStack: { readonly undone: UndoPoint; readonly restoredKey: string }[] = [];

  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    protected readonly cursor: Cursor,
    private readonly reader: RunReader,
    private readonly runPreview: RunPreview,
    private readonly playback: Playback,
    private readonly navigator: RunNavigator,
    protected readonly editor: RunEditor,
  ) {
    if (session.options.recordsTries === false) return;
    let recordedRevision: number | null = null;
    store.api.subscribe(({ revision, hasStarted, hasEnded, mode, isPreviewing, simulationError }) => {
      if (!hasStarted || !hasEnded || mode === 'seeking' || isPreviewing || simulationError) return;
      if (recordedRevision === revision) return;
      recordedRevision = revision;
      this.record();
    });
  }

  /** The try on the stage. It includes commands that had no effect, because they may have one in the next. */
  get current(): Try {
    const { recording, knobs, scenario, options } = this.session;
    const commands = [...recording.plannedInputs(), ...recording.skipped]
      .map(({ at, command }) => ({ at, command }))
      .sort((a, b) => a.at - b.at);
    const isChanged = ([id, value]: [string, unknown]) =>
      scenario.knobs.some(
        (knob) => knob.id === id && getInitialKnobValue(knob, options.variant?.knobs) !== value,
      );
    return { knobs: Object.fromEntries(Object.entries(knobs).filter(isChanged)), commands };
  }

  /** The last try that was played to its end, other than the one on the stage. */
  get previous(): PlayedTry | undefined {
    const key = getTryKey(this.current);
    return this.store.state.tries.findLast((played) => getTryKey(played) !== key);
  }

  get canUndo(): boolean {
    return this.undoStack.length > 0;
  }

  /** Plays a new try from its start: the current one, with these changes. */
  play(changes: Partial<Try>): void {
    this.edit(changes, () => {
      this.playback.goToStart();
      this.playback.playAfterChange();
    });
  }

  /** Changes the try, and plays on from a time. */
  continueWith(changes: Partial<Try>, at = this.cursor.getPosition().at): void {
    this.edit(changes, () => this.playFrom(at));
  }

  /** Changes the try, and pauses at a time, or else at its end. */
  show(changes: Partial<Try>, at?: Micros): void {
    this.edit(changes, () => this.playback.seek(at ?? this.runPreview.end));
  }

  /** Shows the end of the try with a setting that is being dragged. Follow it with `play` or `cancelPreview`. */
  preview(changes: Partial<Try>): void {
    const { isPreviewing } = this.store.state;
    if (isPreviewing && getTryKey({ ...this.current, ...changes }) === getTryKey(this.current)) return;
    this.store.batch(() => {
      this.show(changes);
      this.store.update({ isPreviewing: true });
    });
  }

  cancelPreview(): void {
    if (this.store.state.isPreviewing) this.restore(this.undoStack.pop() as UndoPoint);
  }

  /** Lets the next undo come back to what the stage shows now. A drag counts as one change. */
  saveUndoPoint(): void {
    if (!this.store.state.isPreviewing) this.undoStack.push(this.createUndoPoint());
  }

  /** Goes back to the try and the moment before the last change. */
  undo(): void {
    const previous = this.undoStack.pop();
    if (!previous) return;
    this.redoStack.push({ undone: this.createUndoPoint(), restoredKey: getTryKey(previous.shown) });
    this.restore(previous);
  }

  /** Does nothing if the try has changed since the undo. */
  redo(): void {
    const last = this.redoStack.pop();
    if (last?.restoredKey !== getTryKey(this.current)) return;
    this.saveUndoPoint();
    this.restore(last.undone);
  }

  /** Applies a command at the cursor, and keeps those that follow it. Returns the reason for a rejection, or null. */
  add(command: Command): string | null {
    const before = this.createUndoPoint();
    const { commands } = before.shown;
    const { at } = this.cursor.getPosition();
    const isLast = this.session.recording.skipped.length === 0 && commands.every((c) => c.at <= at);
    let rejection: string | null = null;
    this.store.batch(() => {
      if (isLast || this.editor.validateCommand(command) !== null) rejection = this.editor.dispatch(command);
      else {
        this.load({ ...before.shown, commands: [...commands, { at, command }] });
        const { recording } = this.session;
        recording.advance(at);
        this.cursor.moveTo(recording.indexAt(at), at);
      }
      if (rejection === null) this.undoStack.push(before);
    });
    return rejection;
  }

  /** Injects a crash, cut, delay or similar fault, and plays on from its moment. */
  inject(command: Command): void {
    const before = this.getPointBeforePreview();
    const at = this.getFaultTime(command, before);
    const commands = addFault(before.shown.commands, { at, command });
    const key = canonicalJson(commands);
    if (isRepair(command) && key === canonicalJson(before.shown.commands)) return this.cancelPreview();
    // Playing from the start skips the time in which the scenario sets itself up.
    if (at === 0 && getLinkDelay(command) !== null) return this.play({ commands });
    // Recording a heavy run again would delay the next frame.
    const isAppended =
      !this.store.state.isPreviewing &&
      at === this.cursor.getPosition().at &&
      key === canonicalJson([...before.shown.commands, { at, command }]);
    if (!isAppended) this.continueWith({ commands }, at);
    else if (this.add(command) === null) this.playback.playAfterChange();
  }

  /** Shows the end of the try with a fault that is being dragged. Follow it with `inject` or `cancelPreview`. */
  previewFault(command: Command): void {
    const before = this.getPointBeforePreview();
    const at = this.getFaultTime(command, before);
    this.preview({ commands: addFault(before.shown.commands, { at, command }) });
  }

  setKnobs(values: KnobValues): string | null {
    const rejection = this.editor.validateKnobs(values);
    if (rejection !== null) return rejection;
    const knobs = { ...this.session.knobs, ...values };
    const keepsEvents = this.session.scenario.knobs.every((knob) => knob.keepsEvents || !(knob.id in values));
    if (keepsEvents && this.store.state.hasStarted) this.continueWith({ knobs });
    else this.play({ knobs });
    return null;
  }

  /**
   * Applies an action at the cursor, and plays on. After the end, one that names its event happens at that event,
   * and replaces the action's earlier uses.
   */
  runAction(action: Action): string | null {
    const { hasEnded } = this.store.state;
    const rejection = hasEnded ? null : this.editor.validateAction(action);
    if (rejection !== null) return this.editor.reject(rejection);
    if (action.setKnobs) this.setKnobs(action.setKnobs);
    const added = getActionCommands(action);
    if (added.length === 0) return null;
    const movedAt = this.store.state.hasEnded && action.at ? this.findEventTime(action.at) : null;
    const at = movedAt ?? this.cursor.getPosition().at;
    const addedKeys = added.map(({ command }) => canonicalJson(command));
    const kept = this.current.commands.filter(
      ({ command }) => movedAt === null || !addedKeys.includes(canonicalJson(command)),
    );
    const timed = added.map(({ afterUs, command }) => ({ at: at + afterUs, command }));
    this.continueWith({ commands: [...kept, ...timed] }, at);
    return null;
  }

  /** A preview stands at the end of its try, but its drag belongs to the moment at which it began. */
  private getPointBeforePreview(): UndoPoint {
    return this.store.state.isPreviewing ? (this.undoStack.at(-1) as UndoPoint) : this.createUndoPoint();
  }

  /**
   * A fault happens now. After the end, it happens at its suggested moment, in a new
   * try: the start for a delay, and otherwise the scenario's.
   */
  private getFaultTime(command: Command, { shown, at, hadEnded }: UndoPoint): Micros {
    if (getLinkDelay(command) !== null) return hadEnded || at === null ? 0 : at;
    // A try in which the user has repaired something goes on, because a new one would take that repair back.
    const isNewTry = hadEnded && !shown.commands.some((timed) => isRepair(timed.command));
    const now = this.cursor.getPosition().at;
    return isNewTry ? getFaultDefaults(this.session.scenario).atUs : now;
  }

  private findEventTime(pattern: Pattern): Micros | null {
    const { recording } = this.session;
    const match = recording.advanceToMatch(pattern, MAX_SEARCH_EVENTS);
    return match && recording.timeAt(match.event);
  }

  private createUndoPoint(): UndoPoint {
    const { hasStarted, hasEnded, mode } = this.store.state;
    const at = hasStarted ? this.cursor.getPosition().at : null;
    return { shown: this.current, at, wasPlaying: mode === 'playing', hadEnded: hasEnded };
  }

  private edit(changes: Partial<Try>, moveCursor: () => void): void {
    this.saveUndoPoint();
    this.replace({ ...this.current, ...changes }, moveCursor);
  }

  private restore({ shown, at, wasPlaying }: UndoPoint): void {
    this.replace(shown, () => {
      if (at === null) this.navigator.goToOpening();
      else if (wasPlaying) this.playFrom(at);
      else this.playback.seek(at);
    });
  }

  private replace(next: Try, moveCursor: () => void): void {
    this.store.batch(() => {
      this.playback.stop();
      this.store.update({ isPreviewing: false });
      this.load(next);
      moveCursor();
    });
  }

  private playFrom(at: Micros): void {
    // Playing would cancel a seek that takes several frames.
    this.session.recording.advance(at);
    this.playback.seek(at);
    this.playback.playAfterChange();
  }

  private load({ knobs, commands }: Try): void {
    const { session } = this;
    session.knobs = knobs;
    session.restart();
    const { recording } = session;
    recording.schedule(retimeCommands(recording.config, recording.protocol, commands));
  }

  private record(): void {
    const played: PlayedTry = {
      ...this.current,
      outcome: this.reader.result().text,
      limitUs: this.session.timeLimit(),
    };
    const others = this.store.state.tries.filter((other) => getTryKey(other) !== getTryKey(played));
    this.store.update({ tries: [...others, played].slice(-MAX_PLAYED_TRIES) });
  }
}
