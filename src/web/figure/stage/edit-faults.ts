/**
 * The three kinds of change by hand. A setting holds for the whole try, a fault happens now, and a repair continues
 * the run. In a steady run, all three act at once.
 */

import type { TimedCommand } from '#/engine/scenario/faults';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Knob } from '#/engine/scenario/schema/scenario';
import type { Command } from '#/engine/sim';
import { changesSameSetting, clearSettingsFrom, type KnobValues, type Try } from '#/web/player';
import type { Run } from '../run';

/** Applies a command at the cursor, and plays on. A repair after the end makes the run longer. */
export function applyNow(run: Run, command: Command): void {
  if (run.validateCommand(command) === null) run.dispatch(command);
  run.playAfterChange();
}

/** Injects a crash, cut, delay or pause. `Tries.inject` chooses the moment. */
export function inject(run: Run, command: Command): void {
  if (run.tries) run.tries.inject(command);
  else applyNow(run, command);
}

/** Adds a command for another moment than now. Plays a new try, so that the moment is seen. */
export function schedule(run: Run, timed: TimedCommand): void {
  run.tries?.play({ commands: [...run.tries.current.commands, timed] });
}

/** New values for some knobs, and a command for what has no knob. */
export interface Setting {
  readonly knobs?: KnobValues;
  readonly command?: Command;
}

/** True if the knob's healthy value removes the fault that this command would end. */
function isCausedBy(run: Run, { id, bind, healthy }: Knob, command: Command): boolean {
  if (healthy === undefined || run.getKnob(id) === healthy) return false;
  if ('rule' in bind)
    return changesSameSetting({ verb: 'rule', links: bind.links, rules: { [bind.rule]: 0 } }, command);
  return 'clock' in bind && changesSameSetting({ verb: 'clock', node: bind.node }, command);
}

/** Returns the setting that takes a loss or offset away. It moves the slider that causes it, if any. */
export function clearSetting(run: Run, command: Command): Setting {
  const knobs = run.scenario.knobs.filter((knob) => isCausedBy(run, knob, command));
  return { command, knobs: Object.fromEntries(knobs.map(({ id, healthy }) => [id, healthy as Scalar])) };
}

function isNeutral(command: Command): boolean {
  if (command.verb === 'rule') return Object.values(command.rules).every((value) => value === 0);
  return command.verb === 'slow' ? command.factor === 1 : command.verb === 'clock' && command.offsetUs === 0;
}

function addSetting({ knobs, commands }: Try, setting: Setting): Try {
  const { command } = setting;
  const others = command ? clearSettingsFrom(commands, 0, command) : commands;
  return {
    knobs: { ...knobs, ...setting.knobs },
    commands: command && !isNeutral(command) ? [...others, { at: 0, command }] : others,
  };
}

/** Shows the result of a setting that is being dragged. A steady run has no result to show. */
export function previewSetting({ tries }: Run, setting: Setting): void {
  tries?.preview(addSetting(tries.current, setting));
}

export function applySetting(run: Run, setting: Setting): void {
  const { tries } = run;
  const { knobs = {}, command } = setting;
  const hasKnobs = Object.keys(knobs).length > 0;
  // What the scenario's script has set is no setting of the learner's, so it can only be ended now.
  const endsScriptedFault =
    command &&
    isNeutral(command) &&
    !hasKnobs &&
    !run.store.getState().isPreviewing &&
    !tries?.current.commands.some((other) => changesSameSetting(other.command, command));
  if (tries && !endsScriptedFault) return tries.play(addSetting(tries.current, setting));
  if (hasKnobs) run.setKnobs(knobs);
  if (command) applyNow(run, command);
  else run.playAfterChange();
}
