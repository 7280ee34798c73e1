/**
 * Edits a run on the stage as a series of tries. A try is an ordinary run: knob values and timed commands. Every
 * change keeps the other commands, and each try that is played to its end leaves a record.
 */

import { getActionCommands } from '#/engine/scenario/action-commands';
import { getInitialKnobValue } from '#/engine/scenario/knobs';
import { getDisplayStatus } from '#/engine/scenario/result';
import { retimeCommands } from '#/engine/scenario/retime-commands';
import type { Action } from '#/engine/scenario/schema/scenario';
import { formatTile } from '#/engine/scenario/stage-result';
import { type Command, canonicalJson, type Micros, type Pattern } from '#/engine/sim';
import { findStepBeforeCrash } from './crash-steps';
import type { Cursor } from './cursor';
import type { Playback } from './playback';
import type { RunEditor } from './run-editor';
import type { RunReader } from './run-reader';
import type { KnobValues, Session } from './session';
import type { PlayedTry, PlayerStore, Try } from './store';

const MAX_PLAYED_TRIES = 12;
const MAX_SEARCH_EVENTS = 20_000;

/** Equal for tries that give the same run. */
export const getTryKey = ({ knobs, commands }: Try): string => canonicalJson({ knobs, commands });

export class Tries {
  private readonly undoStack: Try[] = [];
  /** The tries that were undone, each with the try that replaced it. */
  private readonly redoStack: { readonly undone: Try; readonly restoredKey: string }[] = [];

  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    private readonly cursor: Cursor,
    private readonly reader: RunReader,
    private readonly playback: Playback,
    private readonly editor: RunEditor,
  ) {
    let recordedRevision: number | null = null;
    store.api.subscribe(({ revision, hasStarted, hasEnded, mode, simulationError }) => {
      if (!hasStarted || !hasEnded || mode === 'seeking' || simulationError) return;
      if (recordedRevision === revision) return;
      recordedRevision = revision;
      this.record();
    });
  }

  /** The try on the stage. It includes commands that had no effect, because they may have one in the next. */
  get current(): Try {
    const { recording, knobs, scenario, options } = this.session;
    const commands = [...recording.plannedSteps(), ...recording.skipped]
      .map(({ at, command }) => ({ at, command }))
      .sort((a, b) => a.at - b.at);
    const isChanged = ([id, value]: [string, unknown]) =>
      scenario.knobs.some(
        (knob) => knob.id === id && getInitialKnobValue(knob, options.variant?.knobs) !== value,
      );
    return { knobs: Object.fromEntries(Object.entries(knobs).filter(isChanged)), commands };
  }

  /** Plays a new try from its start: the current one, with these changes. */
  play(changes: Partial<Try>): void {
    this.undoStack.push(this.current);
    this.start({ ...this.current, ...changes });
  }

  undo(): void {
    const previous = this.undoStack.pop();
    if (!previous) return;
    this.redoStack.push({ undone: this.current, restoredKey: getTryKey(previous) });
    this.start(previous);
  }

  /** Does nothing if the try has changed since the undo. */
  redo(): void {
    const last = this.redoStack.pop();
    if (last?.restoredKey === getTryKey(this.current)) this.play(last.undone);
  }

  /** Applies a command at the cursor, and keeps those that follow it. Returns the reason for a rejection, or null. */
  add(command: Command): string | null {
    const before = this.current;
    const { at } = this.cursor.getPosition();
    const isLast = this.session.recording.skipped.length === 0 && before.commands.every((c) => c.at <= at);
    if (isLast || this.editor.validateCommand(command) !== null) {
      const rejection = this.editor.dispatch(command);
      if (rejection === null) this.undoStack.push(before);
      return rejection;
    }
    this.undoStack.push(before);
    this.store.batch(() => {
      this.load({ ...before, commands: [...before.commands, { at, command }] });
      const { recording } = this.session;
      recording.advance(at);
      this.cursor.moveTo(recording.indexAt(at), at);
    });
    return null;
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
   * Applies an action at the cursor, and plays on. After the end, an action that names its event waits for that
   * event in a new try, in place of its earlier uses.
   */
  runAction(action: Action): string | null {
    const rejection = this.store.state.hasEnded ? null : this.editor.validateAction(action);
    if (rejection !== null) return this.editor.reject(rejection);
    if (action.setKnobs) this.setKnobs(action.setKnobs);
    const added = getActionCommands(action);
    if (added.length === 0) return null;
    const startAt = (at: Micros) => added.map(({ afterUs, command }) => ({ at: at + afterUs, command }));
    const { commands } = this.current;
    const eventAt = this.store.state.hasEnded && action.at ? this.findEventTime(action.at) : null;
    if (eventAt === null) {
      this.continueWith({ commands: [...commands, ...startAt(this.cursor.getPosition().at)] });
      return null;
    }
    const addedKeys = added.map(({ command }) => canonicalJson(command));
    const others = commands.filter(({ command }) => !addedKeys.includes(canonicalJson(command)));
    this.play({ commands: [...others, ...startAt(eventAt)] });
    return null;
  }

  private findEventTime(pattern: Pattern): Micros | null {
    const { recording } = this.session;
    const match = recording.advanceToMatch(pattern, MAX_SEARCH_EVENTS);
    return match && recording.timeAt(match.event);
  }

  /** Changes the try, and plays on from a time. */
  continueWith(changes: Partial<Try>, at = this.cursor.getPosition().at): void {
    const before = this.current;
    this.undoStack.push(before);
    this.store.batch(() => {
      this.load({ ...before, ...changes });
      this.playback.seek(at);
      this.playback.playAfterChange();
    });
  }

  private start(next: Try): void {
    this.store.batch(() => {
      this.playback.stop();
      this.load(next);
      this.playback.goToStart();
      this.playback.playAfterChange();
    });
  }

  private load({ knobs, commands }: Try): void {
    const { session } = this;
    session.knobs = knobs;
    session.restart();
    const { recording } = session;
    recording.schedule(retimeCommands(recording.config, recording.protocol, commands));
  }

  private record(): void {
    const result = this.reader.result();
    const applied = [...this.session.recording.steps];
    const played: PlayedTry = {
      ...this.current,
      applied,
      status: getDisplayStatus(result),
      outcome: formatTile(this.session.scene.summarize(this.reader.sceneRun('wide')), result),
      crashSteps: applied.map((timed) => findStepBeforeCrash(this.reader.trace(), timed)),
    };
    const { tries } = this.store.state;
    if (tries.some((other) => getTryKey(other) === getTryKey(played))) return;
    this.store.update({ tries: [...tries, played].slice(-MAX_PLAYED_TRIES) });
  }
}
