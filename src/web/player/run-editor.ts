import { getActionCommands } from '#/engine/scenario/action-commands';
import type { TimedCommand } from '#/engine/scenario/faults';
import {
  createKnobCommand,
  getInitialKnobValue,
  readKnobValue,
  type Scalar,
  validateKnobValue,
} from '#/engine/scenario/knobs';
import { collapseRepairs, getRepairCommands, isPartOfRepair } from '#/engine/scenario/repair';
import type { Action, Knob } from '#/engine/scenario/schema/scenario';
import { getRecoveryPeriod } from '#/engine/scenario/time-limit';
import type { Command, Micros, Step, View } from '#/engine/sim';
import type { Cursor } from './cursor';
import { MAX_EVENTS_PER_SEEK, type Playback } from './playback';
import type { RunNavigator } from './run-navigator';
import type { Lookahead, RunPreview } from './run-preview';
import type { RunReader } from './run-reader';
import type { KnobValues, Session } from './session';
import type { PlayerStore } from './store';

/** A run with more entries is too slow to simulate at every position of a dragged slider. */
const MAX_LIVE_DRAG_ENTRIES = 4_000;

/**
 * Changes a run. A command applies at the cursor, and starts a new branch if later events are already
 * recorded. A knob applies to the whole run, which is simulated again with the user's commands at the same
 * times. In an endless run, a knob change is a command. Methods that return `string | null` return the reason for a rejection, or null on success.
 */
export class RunEditor {
  /** True while the user holds a slider that redraws the run. */
  isKnobHeld = false;
  /** The ids of the knobs being dragged. A whole drag is one undo step. */
  private draggedKnobs: string | null = null;
  private lookaheadBeforeChange: Lookahead | null = null;
  private repairCache: { readonly view: View; readonly commands: readonly Command[] } | null = null;

  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    private readonly preview: RunPreview,
    private readonly cursor: Cursor,
    private readonly reader: RunReader,
    private readonly playback: Playback,
    private readonly navigator: RunNavigator,
  ) {}

  validateCommand(command: Command): string | null {
    const { branch, index } = this.store.state;
    return (
      this.session.recording.validateCommand(branch, index, command) ??
      explainNoOp(command, this.reader.view())
    );
  }

  dispatch(command: Command): string | null {
    const noOpReason = explainNoOp(command, this.reader.view());
    // A knob that had no effect may have one after this command.
    this.store.update({ noEffect: false, replayedFaultAt: null });
    if (noOpReason !== null) return this.reject(noOpReason);
    this.playback.cancelSeek();
    const { branch, index, at } = this.cursor.getPosition();
    const result = this.session.recording.applyCommand(branch, index, at, command);
    if (result.rejection !== null) return this.reject(result.rejection);
    this.session.redoStack = [];
    this.cursor.moveTo(result.branch, result.index, at);
    return null;
  }

  /** Reverts the last knob change or command, whichever is more recent. */
  undo(): void {
    const { knobHistory } = this.session;
    const change = knobHistory.at(-1);
    if (!change || change.commandCount < this.getCommands().length) return this.undoCommand();
    knobHistory.pop();
    this.store.batch(() => this.rerun(change.knobs));
  }

  redo(): void {
    const position = this.session.redoStack.pop();
    if (!position) return;
    this.playback.pause();
    this.cursor.moveTo(position.branch, position.index, position.at);
  }

  /** @throws If the scenario has no such knob. */
  getKnob(id: string): Scalar {
    const { scenario, options, knobs } = this.session;
    const knob = scenario.knobs.find((candidate) => candidate.id === id);
    if (!knob) throw new Error(`${scenario.title} has no knob called ${id}.`);
    if (this.session.isEndless) return readKnobValue(knob, this.reader.view());
    return getInitialKnobValue(knob, { ...options.variant?.knobs, ...knobs });
  }

  /** Simulates the run once with the new values, and notifies the store once. */
  setKnobs(values: KnobValues, isDragging = false): string | null {
    const { session, store } = this;
    for (const [id, value] of Object.entries(values)) {
      const knob = session.scenario.knobs.find((candidate) => candidate.id === id);
      const rejection = knob ? validateKnobValue(knob, value) : `There is no knob called ${id}.`;
      if (rejection !== null) return this.reject(rejection);
    }

    if (session.isEndless) return this.dispatchKnobs(values);

    const ids = Object.keys(values).join(' ');
    const isSameDrag = this.draggedKnobs === ids;
    this.draggedKnobs = isDragging ? ids : null;
    this.isKnobHeld = isDragging;
    // Releasing a slider repeats its last value.
    if (isSameDrag && Object.entries(values).every(([id, value]) => session.knobs[id] === value)) return null;

    store.batch(() => {
      if (!isSameDrag) this.beginKnobChange();
      this.rerun({ ...session.knobs, ...values });
      store.update({ noEffect: this.isRunUnchanged() });
    });
    return null;
  }

  isFastToSimulate(): boolean {
    const { lookahead } = this.preview;
    return lookahead !== null && lookahead.trace.length <= MAX_LIVE_DRAG_ENTRIES;
  }

  validateAction(action: Action): string | null {
    return (
      this.explainRedundantAction(action) ?? (action.command ? this.validateCommand(action.command) : null)
    );
  }

  /** Only the first fault may replay a run that has ended. Later ones would change what the user has seen. */
  wouldReplay(): boolean {
    return !this.session.isEndless && this.store.state.hasEnded && this.getCommands().length === 0;
  }

  /**
   * Applies one of the scenario's actions and starts playback. If `wouldReplay`, first seeks back to the event
   * named by `action.at`, or to the initial position.
   */
  runAction(action: Action): string | null {
    const redundancyReason = this.wouldReplay() ? null : this.explainRedundantAction(action);
    if (redundancyReason !== null) return this.reject(redundancyReason);
    if (action.setKnobs) {
      const rejection = this.setKnobs(action.setKnobs);
      if (rejection !== null) return rejection;
      this.navigator.goToOpening();
    }
    const commands = getActionCommands(action);
    const isReplay = commands.length > 0 && this.wouldReplay();
    if (isReplay) {
      const hasReachedEvent = action.at && this.navigator.runTo(action.at);
      if (!hasReachedEvent) this.navigator.goToOpening();
    }
    const now = Math.round(this.cursor.time);
    for (const { afterUs, command } of commands) {
      const rejection = afterUs === 0 ? this.dispatch(command) : this.dispatchAt(now + afterUs, command);
      if (rejection !== null) return rejection;
    }
    // Follow-ups lengthen the run.
    this.cursor.republish();
    if (isReplay) this.store.update({ replayedFaultAt: now });
    // If nothing follows the command, playing would start the run again.
    if (commands.length === 0 || !this.store.state.hasEnded) this.playback.play();
    return null;
  }

  /** Plays a run with only these faults, from its initial position. The current run is kept as a branch, unless it is endless. */
  playFaults(faults: readonly TimedCommand[]): void {
    if (this.session.isEndless) this.reset();
    const { recording, scenario } = this.session;
    const replayedFaultAt = this.wouldReplay() ? (faults[0]?.at ?? null) : null;
    let branch = recording.getBranchWithoutCommands(this.store.state.branch);
    for (const { at, command } of faults) {
      recording.advance(branch, at);
      branch = recording.applyCommand(branch, recording.indexAt(branch, at), at, command).branch;
    }
    const openingUs = scenario.opening && 'atUs' in scenario.opening ? scenario.opening.atUs : 0;
    const at = Math.min(openingUs, faults[0]?.at ?? 0);
    this.store.batch(() => {
      this.playback.stop();
      this.session.redoStack = [];
      this.store.update({ noEffect: false, previousResult: null, selection: null, replayedFaultAt });
      this.cursor.moveTo(branch, recording.indexAt(branch, at), at);
      this.playback.play();
    });
  }

  canRepair(): boolean {
    return this.getRepairCommands().length > 0;
  }

  /** Ends every fault and plays on. After the end of a run, this is the continuation that its result judged. */
  repair(): void {
    const commands = this.getRepairCommands();
    if (commands.length === 0) return;
    const { recording, isEndless } = this.session;
    this.store.batch(() => {
      this.playback.stop();
      let { branch, index, at } = this.cursor.getPosition();
      if (!isEndless) {
        // Playback may have stopped before the last routine events.
        index = recording.advance(branch);
        at = recording.frontierTime(branch);
      }
      for (const command of commands)
        ({ branch, index } = recording.applyCommand(branch, index, at, command));
      this.session.redoStack = [];
      this.store.update({ noEffect: false, previousResult: null, replayedFaultAt: null });
      this.cursor.moveTo(branch, index, at);
      if (!this.store.state.hasEnded) this.playback.play();
    });
  }

  /** True if a repair has put a failure knob's healthy value in force, in place of the value that it shows. */
  isResetByRepair(knob: Knob): boolean {
    const { id, healthy, bind } = knob;
    if (healthy === undefined || 'scripted' in bind || this.reader.repairedAt() === null) return false;
    return this.getKnob(id) !== healthy && readKnobValue(knob, this.reader.view()) === healthy;
  }

  /** Returns the user's commands on the current branch, in order. */
  getCommands() {
    return this.session.recording.commandSteps(this.store.state.branch);
  }

  isModified(): boolean {
    return Object.keys(this.session.knobs).length > 0 || this.getCommands().length > 0;
  }

  /** Restarts at the initial position with the current knobs, and with `steps` as the only commands. */
  reset(steps?: readonly Step[]): void {
    this.store.batch(() => {
      this.playback.stop();
      this.session.restart(steps);
      this.navigator.goToOpening();
    });
  }

  /** @throws If the knobs or steps don't apply to the scenario. */
  load(steps: readonly Step[], knobs: KnobValues): void {
    this.session.knobs = knobs;
    this.session.knobHistory = [];
    this.reset(steps);
  }

  restoreDefaults(): void {
    this.store.batch(() => {
      this.store.update({ previousResult: null, skippedCommands: 0, noEffect: false });
      this.load([], {});
    });
  }

  private dispatchKnobs(values: KnobValues): string | null {
    for (const knob of this.session.scenario.knobs) {
      const value = values[knob.id];
      if (value === undefined || value === this.getKnob(knob.id)) continue;
      const rejection = this.dispatch(createKnobCommand(knob, value, this.reader.view()));
      if (rejection !== null) return rejection;
    }
    return null;
  }

  /** Returns the commands that `repair` applies. Challenges have a fixed length, and exercises can't go on. */
  private getRepairCommands(): readonly Command[] {
    const { options, isEndless } = this.session;
    const { scenario } = options;
    const { hasEnded, simulationError } = this.store.state;
    const canGoOn = scenario.runLength !== 'fixed' && getRecoveryPeriod(scenario) > 0 && !simulationError;
    if (!canGoOn || !(hasEnded || isEndless)) return [];
    const { lookahead } = this.preview;
    const view = lookahead?.view ?? this.reader.view();
    if (this.repairCache?.view !== view) {
      const history = lookahead?.history ?? this.reader.history();
      this.repairCache = { view, commands: getRepairCommands(scenario, view, history) };
    }
    return this.repairCache.commands;
  }

  /** A repair is made for the faults of one run, and would override the knobs in the next. */
  private getCommandsWithoutRepairs() {
    const commands = collapseRepairs(this.getCommands(), this.session.scenario);
    return commands.filter(({ command }) => command.verb !== 'repair');
  }

  private beginKnobChange(): void {
    const { hasStarted, hasEnded } = this.store.state;
    this.lookaheadBeforeChange = this.preview.lookahead;
    this.session.knobHistory.push({
      knobs: this.session.knobs,
      commandCount: this.getCommandsWithoutRepairs().length,
    });
    this.store.update({
      previousResult: hasStarted && hasEnded ? this.reader.result().text : null,
    });
  }

  /**
   * Simulates the run again with new knob values. The cursor stays at the initial position or the end if it
   * was there, and otherwise keeps its time.
   */
  private rerun(knobs: KnobValues): void {
    const { session } = this;
    const { hasStarted, hasEnded, at } = this.store.state;
    const commands = this.getCommandsWithoutRepairs();
    this.playback.stop();
    session.knobs = knobs;
    session.restart();
    session.recording.schedule(commands);
    this.store.update({ skippedCommands: session.recording.skipped.length });
    if (!hasStarted) return this.navigator.goToOpening();
    const target = hasEnded ? session.timeLimit() : at;
    this.preview.recordTowardsEnd(target, MAX_EVENTS_PER_SEEK);
    this.playback.seek(Math.min(target, this.preview.timeScale.end));
  }

  /** Switches to a branch without the last command, or without all of a repair. The current branch is kept for redo. */
  private undoCommand(): void {
    const { recording, redoStack } = this.session;
    const position = this.cursor.getPosition();
    const undone = this.getCommands().findLast(
      ({ index }, i, steps) => index < position.index && !isPartOfRepair(steps, i, this.session.scenario),
    );
    const target = undone && recording.undoLastCommand(position.branch, undone.index + 1);
    if (!target) return;
    this.playback.pause();
    redoStack.push(position);
    this.store.update({ replayedFaultAt: null });
    this.store.batch(() => {
      this.cursor.moveTo(target.branch, target.index, undone.at);
      if (undone.command.verb === 'repair' && !this.session.isEndless)
        this.playback.seek(this.preview.timeScale.end);
    });
  }

  private dispatchAt(at: Micros, command: Command): string | null {
    const { recording } = this.session;
    const { branch } = this.store.state;
    return recording.applyCommand(branch, recording.advance(branch, at), at, command).rejection;
  }

  /**
   * False for a run that is too long to simulate ahead. Also compares the result text, which may depend on
   * what the trace doesn't show, such as cost or what happens after a repair.
   */
  private isRunUnchanged(): boolean {
    const [before, after] = [this.lookaheadBeforeChange, this.preview.lookahead];
    if (!before || !after) return false;
    return before.view.digest === after.view.digest && before.result.text === after.result.text;
  }

  private explainRedundantAction({ setKnobs = {}, command, followUps }: Action): string | null {
    const areKnobsSet = Object.entries(setKnobs).every(([id, value]) => this.getKnob(id) === value);
    const isParamSet =
      !command || (command.verb === 'set' && this.reader.view().params[command.param] === command.value);
    return areKnobsSet && isParamSet && !followUps ? 'That is set already.' : null;
  }

  private reject(rejection: string): string {
    this.store.update({ rejection });
    return rejection;
  }
}

/** Explains why a command that the simulator accepts would change nothing. Returns null if it has an effect. */
function explainNoOp(command: Command, { links, nodes }: View): string | null {
  const { verb } = command;
  if (verb === 'slow') {
    const isSameSpeed = nodes.some((node) => node.id === command.node && node.slowdown === command.factor);
    return isSameSpeed ? `${command.node} has that speed already.` : null;
  }
  if (verb !== 'cut' && verb !== 'heal') return null;
  const changesLink = links.some(
    ({ from, to, cut }) =>
      cut !== (verb === 'cut') && command.links.some((link) => link.from === from && link.to === to),
  );
  if (changesLink) return null;
  return verb === 'cut' ? 'That is cut already.' : 'Nothing is cut there.';
}
