import { getActionCommands } from '#/engine/scenario/action-commands';
import {
  createKnobCommand,
  getInitialKnobValue,
  readKnobValue,
  type Scalar,
  validateKnobValue,
} from '#/engine/scenario/knobs';
import type { Action } from '#/engine/scenario/schema/scenario';
import type { Command, Micros, RunInput, View } from '#/engine/sim';
import { replaces } from './coalesce-inputs';
import type { Cursor } from './cursor';
import type { Playback } from './playback';
import type { RunNavigator } from './run-navigator';
import type { RunReader } from './run-reader';
import type { KnobValues, Session } from './session';
import type { PlayerStore } from './store';

/** Replaces the simulator's reasons, which are written for authors, with ids and microseconds. */
const NOT_POSSIBLE = 'That isn’t possible at this moment of the run, so nothing has changed.';

/**
 * Changes a run at the cursor, and discards what was recorded after it. `Tries` builds on this for a run that has an
 * end. Methods that return `string | null` return the reason for a rejection, or null on success.
 */
export class RunEditor {
  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    private readonly cursor: Cursor,
    private readonly reader: RunReader,
    private readonly playback: Playback,
    private readonly navigator: RunNavigator,
  ) {}

  validateCommand(command: Command): string | null {
    const { index } = this.store.state;
    if (this.session.recording.validateCommand(index, command) !== null) return NOT_POSSIBLE;
    return explainNoOp(command, this.reader.view());
  }

  dispatch(command: Command): string | null {
    const noOpReason = explainNoOp(command, this.reader.view());
    if (noOpReason !== null) return this.reject(noOpReason);
    this.playback.cancelSeek();
    const { index, at } = this.cursor.getPosition();
    const rejection = this.session.recording.applyCommand(index, at, command);
    if (rejection !== null) return this.reject(NOT_POSSIBLE);
    this.cursor.moveTo(index + 1, at);
    return null;
  }

  /** @throws If the scenario has no such knob. */
  getKnob(id: string): Scalar {
    const { scenario, options, knobs } = this.session;
    const knob = scenario.knobs.find((candidate) => candidate.id === id);
    if (!knob) throw new Error(`${scenario.title} has no knob called ${id}.`);
    if (this.session.isEndless) return readKnobValue(knob, this.reader.view());
    return getInitialKnobValue(knob, { ...options.variant?.knobs, ...knobs });
  }

  validateAction(action: Action): string | null {
    return (
      this.explainRedundantAction(action) ?? (action.command ? this.validateCommand(action.command) : null)
    );
  }

  /** Applies one of the scenario's actions and starts playback. */
  runAction(action: Action): string | null {
    const redundancyReason = this.explainRedundantAction(action);
    if (redundancyReason !== null) return this.reject(redundancyReason);
    const knobRejection = this.setKnobs(action.setKnobs ?? {});
    if (knobRejection !== null) return knobRejection;
    const now = Math.round(this.cursor.time);
    for (const { afterUs, command } of getActionCommands(action)) {
      const rejection = afterUs === 0 ? this.dispatch(command) : this.dispatchAt(now + afterUs, command);
      if (rejection !== null) return rejection;
    }
    this.cursor.republish();
    if (!this.playback.isHeld) this.playback.play();
    return null;
  }

  validateKnobs(values: KnobValues): string | null {
    for (const [id, value] of Object.entries(values)) {
      const knob = this.session.scenario.knobs.find((candidate) => candidate.id === id);
      const rejection = knob ? validateKnobValue(knob, value) : `There is no knob called ${id}.`;
      if (rejection !== null) return this.reject(rejection);
    }
    return null;
  }

  /** Turns knob changes into commands, as an endless run needs them. */
  setKnobs(values: KnobValues): string | null {
    return this.validateKnobs(values) ?? this.dispatchKnobs(values);
  }

  get canUndo(): boolean {
    return this.findLastChange() !== null;
  }

  /** Rewinds an endless run to the moment before its last change, and plays on without that change. */
  undo(): void {
    const input = this.findLastChange();
    if (!input) return;
    this.store.batch(() => {
      this.playback.stop();
      this.session.recording.discardAfter(input.index);
      this.cursor.moveTo(input.index, input.at);
      this.playback.playAfterChange();
    });
  }

  isModified(): boolean {
    return Object.keys(this.session.knobs).length > 0 || this.session.recording.steps.length > 0;
  }

  isOriginal(): boolean {
    const { knobs, recording, options } = this.session;
    const original = options.steps ?? [];
    const planned = recording.plannedInputs();
    return (
      Object.keys(knobs).length === 0 &&
      planned.length === original.length &&
      planned.every(({ at, command }, i) => at === original[i]?.at && command === original[i].command)
    );
  }

  /** Restarts at the initial position with the current knobs, and with `steps` as the only commands. */
  reset(steps?: readonly RunInput[]): void {
    this.store.batch(() => {
      this.playback.stop();
      this.session.restart(steps);
      this.navigator.goToOpening();
    });
  }

  /** @throws If the knobs or inputs don't apply to the scenario. */
  load(steps: readonly RunInput[], knobs: KnobValues): void {
    this.session.knobs = knobs;
    this.reset(steps);
  }

  restoreDefaults(): void {
    this.load([], {});
  }

  /**
   * Returns the first input of the last gesture: commands of one instant, or the drag of one slider. Null if the run
   * has forgotten it.
   */
  private findLastChange(): RunInput | null {
    const { recording, scenario } = this.session;
    const { steps } = recording;
    const first = steps.findLast((input, i) => {
      const previous = steps[i - 1];
      if (!previous) return true;
      const isSameDrag =
        input.at - previous.at < scenario.playbackUsPerSecond &&
        replaces(input.command, previous.command, true);
      return input.at !== previous.at && !isSameDrag;
    });
    return first && first.index >= recording.earliestIndex() ? first : null;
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

  private dispatchAt(at: Micros, command: Command): string | null {
    const { recording } = this.session;
    return recording.applyCommand(recording.advance(at), at, command) === null ? null : NOT_POSSIBLE;
  }

  private explainRedundantAction({ setKnobs = {}, command, followUps }: Action): string | null {
    const areKnobsSet = Object.entries(setKnobs).every(([id, value]) => this.getKnob(id) === value);
    const isParamSet =
      !command || (command.verb === 'set' && this.reader.view().params[command.param] === command.value);
    return areKnobsSet && isParamSet && !followUps ? 'That is set already.' : null;
  }

  reject(rejection: string): string {
    this.store.update({ rejection });
    return rejection;
  }
}

/** Explains why a command that the simulator accepts would change nothing. Returns null if it has an effect. */
function explainNoOp(command: Command, { links, nodes }: View): string | null {
  const { verb } = command;
  if (verb === 'slow') {
    const isSameSpeed = nodes.some((node) => node.id === command.node && node.slowdown === command.factor);
    return isSameSpeed ? 'That node has that speed already.' : null;
  }
  if (verb !== 'cut' && verb !== 'heal') return null;
  const changesLink = links.some(
    ({ from, to, cut }) =>
      cut !== (verb === 'cut') && command.links.some((link) => link.from === from && link.to === to),
  );
  if (changesLink) return null;
  return verb === 'cut' ? 'That is cut already.' : 'Nothing is cut there.';
}
