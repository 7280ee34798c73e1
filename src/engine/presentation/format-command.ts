/** Gives the fault table's wording a scenario's names, for the CLI, puzzles and the Lab. */

import type { Knob, Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, type CommandNames, type CommandOf, describeCommand } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { type FormatContext, formatMessageNumber, formatNode } from './labels';

type SetCommand = CommandOf<'set'>;

const uncapitalize = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

const findParamKnob = ({ knobs }: Scenario, param: string) =>
  knobs.find(({ bind }) => 'param' in bind && bind.param === param);

/** Finds the timed fault that sets the command's parameter, and whether the command ends it. */
function findTimedFault({ script = [] }: Scenario, { param, value }: SetCommand) {
  for (const item of script) {
    if ('endCommand' in item && item.endCommand.verb === 'set' && item.endCommand.param === param)
      return { id: item.id, label: item.label, isEnd: item.endCommand.value === value };
  }
  return null;
}

function formatKnobChange({ label, kind, bind }: Knob, value: SetCommand['value']): string {
  const name = uncapitalize(label);
  if (kind === 'switch') return `turn ${name} ${value ? 'on' : 'off'}`;
  if (Array.isArray(kind)) return `set ${name} to ${kind.find((k) => k.value === value)?.label ?? value}`;
  const scaled = typeof value === 'number' ? value / (('scale' in bind && bind.scale) || 1) : value;
  return `set ${name} to ${scaled} ${kind.unit}`.trim().replace(' ×', '×');
}

/** Names a setting that has no knob or button of its own. Learners never see a parameter's name. */
function formatScriptedSetting(command: SetCommand, scenario: Scenario): string {
  const timedFault = findTimedFault(scenario, command);
  const knobs = scenario.knobs.filter(({ bind }) => 'scripted' in bind && bind.scripted === timedFault?.id);
  const valueKnob = knobs.find(({ bind }) => 'adjusts' in bind && bind.adjusts === 'value');
  if (valueKnob && !timedFault?.isEnd) return formatKnobChange(valueKnob, command.value);
  // A knob that adjusts several faults names none of them.
  const namesakes = scenario.script?.filter((item) => 'id' in item && item.id === timedFault?.id) ?? [];
  const knob = namesakes.length > 1 ? undefined : (valueKnob ?? knobs[0]);
  const label = knob?.label ?? timedFault?.label;
  if (label) return `${timedFault?.isEnd ? 'end' : 'start'} “${label}”`;
  const action = scenario.actions.find(({ followUps }) =>
    followUps?.some((followUp) => JSON.stringify(followUp.command) === JSON.stringify(command)),
  );
  return action ? `end “${action.label}”` : 'change a setting';
}

function formatInput(command: CommandOf<'set' | 'invoke'>, scenario: Scenario): string {
  const knob = command.verb === 'set' && findParamKnob(scenario, command.param);
  if (knob) return formatKnobChange(knob, command.value);
  const action = scenario.actions.find((a) => JSON.stringify(a.command) === JSON.stringify(command));
  if (action) return uncapitalize(action.label);
  if (command.verb === 'set') return formatScriptedSetting(command, scenario);
  const { f, value } = command.op;
  return `${f}${value === undefined ? '' : ` ${formatValue(value)}`} at ${formatNode(scenario, command.node)}`;
}

/** Returns the names in a scenario. An imported command may have any kind, which is shown as it was typed. */
export function getCommandNames({ scenario, labels }: FormatContext): CommandNames {
  const getName = (id: string) => formatNode(scenario, id);
  const formatKind = (kind: string) =>
    labels.messageKinds.includes(kind) ? labels.getMessage(kind).noun : kind;
  return {
    getName,
    formatKind,
    formatMessage: (message) =>
      `${formatKind(message.kind)} ${formatMessageNumber(message)} from ${getName(message.from)} to ${getName(message.to)}`,
    formatInput: (command) => formatInput(command, scenario),
  };
}

/** Returns an imperative without a full stop, such as "cut browser–payment" or "set timeout to 90 ms". */
export const formatCommand = (command: Command, context: FormatContext): string =>
  describeCommand(command, getCommandNames(context)).action;
