/** Puts commands into words, for the CLI, puzzles and the Lab. */

import type { Knob, Scenario } from '#/engine/scenario/schema/scenario';
import type { Command, Latency, LinkRules, MessageRef } from '#/engine/sim';
import { formatList, formatOrdinal, formatPercent, formatTime, formatValue } from '#/engine/text';
import { type FormatContext, formatMessageNumber, formatNode } from './labels';

type SetCommand = Extract<Command, { verb: 'set' }>;
type Link = { readonly from: string; readonly to: string };
type GetName = (node: string) => string;

/** Names the things that a command acts on. */
export interface CommandNames {
  readonly getName: GetName;
  /** Returns a phrase such as "receipt 1 from payment to browser". */
  readonly formatMessage: (message: MessageRef) => string;
  /** Returns the name of a message kind or a timer. */
  readonly formatKind: (kind: string) => string;
}

/** Both phrases are without a capital and a full stop. */
export interface CommandWording {
  /** An imperative: "pause payment". */
  readonly action: string;
  /** A statement: "payment pauses". */
  readonly effect: string;
  readonly isRepair: boolean;
}

const fault = (action: string, effect: string): CommandWording => ({ action, effect, isRepair: false });
const repair = (action: string, effect: string): CommandWording => ({ action, effect, isRepair: true });
const uncapitalize = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/**
 * Names some links in a `label`, such as "A–B" or "A→B", and in a `noun`, such as "the link from A to B".
 * If they are exactly the links between two groups of nodes, `sides` has the groups, the smaller one first.
 */
function nameLinks(links: readonly Link[], getName: GetName) {
  const indexOf = (from: string, to: string) => links.findIndex((l) => l.from === from && l.to === to);
  const pairs = links.flatMap(({ from, to }, i) => {
    const reverse = indexOf(to, from);
    const isRepeated = indexOf(from, to) < i || (reverse >= 0 && reverse < i);
    return isRepeated ? [] : { from, to, isBothWays: reverse >= 0 };
  });
  const label = formatList(pairs.map((p) => `${getName(p.from)}${p.isBothWays ? '–' : '→'}${getName(p.to)}`));
  const [first] = pairs;
  if (!first) return { label, noun: 'no link', be: 'is' };
  if (pairs.length === 1) {
    const [from, to] = [getName(first.from), getName(first.to)];
    const ends = first.isBothWays ? `between ${from} and ${to}` : `from ${from} to ${to}`;
    return { label, noun: `the link ${ends}`, be: 'is' };
  }
  const areLinked = (a: string, b: string) => indexOf(a, b) >= 0 && indexOf(b, a) >= 0;
  const nodes = [...new Set(pairs.flatMap(({ from, to }) => [from, to]))];
  const left = nodes.filter((node) => !areLinked(first.from, node));
  const right = nodes.filter((node) => areLinked(first.from, node));
  const isPartition =
    pairs.length === left.length * right.length && left.every((a) => right.every((b) => areLinked(a, b)));
  const sides = (left.length <= right.length ? [left, right] : [right, left]).map((side) =>
    formatList(side.map(getName)),
  );
  return { label, noun: `the links ${label}`, be: 'are', ...(isPartition && { sides }) };
}

/** Returns a short label such as "browser–payment", "browser→payment" or "A from B and C". */
export function formatLinks(scenario: Scenario, links: readonly Link[]): string {
  const { label, sides } = nameLinks(links, (id) => formatNode(scenario, id));
  return sides?.join(' from ') ?? label;
}

function formatLatencyRange(latency: Latency): string {
  if (latency.profile === 'constant') return formatTime(latency.us);
  if (latency.profile === 'uniform')
    return `between ${formatTime(latency.minUs)} and ${formatTime(latency.maxUs)}`;
  return `at least ${formatTime(latency.minUs)}`;
}

function describeLatency(latency: Latency): CommandWording {
  const time = formatLatencyRange(latency);
  return fault(`latency ${time}`, `take ${time}`);
}

/** Returns one wording per rule. Its `action` is a noun, and its `effect` a predicate of "messages". */
function describeRules(rules: Partial<LinkRules>): CommandWording[] {
  const { delayUs, loss, duplicate, reorder, latency, fifo, bandwidth } = rules;
  const describeChance = (chance: number | undefined, noun: string, participle: string) =>
    chance !== undefined &&
    (chance > 0
      ? fault(
          `${noun} ${formatPercent(chance, 2)}`,
          `are ${participle} ${formatPercent(chance, 2)} of the time`,
        )
      : repair(`no ${noun}`, `are no longer ${participle}`));
  return [
    delayUs !== undefined &&
      (delayUs > 0
        ? fault(`${formatTime(delayUs)} of extra delay`, `are delayed by ${formatTime(delayUs)}`)
        : repair('no extra delay', 'are no longer delayed')),
    describeChance(loss, 'loss', 'lost'),
    describeChance(duplicate, 'duplication', 'duplicated'),
    describeChance(reorder, 'reordering', 'reordered'),
    latency !== undefined && describeLatency(latency),
    fifo !== undefined &&
      (fifo ? repair('order kept', 'stay in order') : fault('order not kept', 'may overtake each other')),
    bandwidth !== undefined &&
      (bandwidth
        ? fault('limited bandwidth', 'have limited bandwidth')
        : repair('full bandwidth', 'have full bandwidth')),
  ].filter((wording) => wording !== false);
}

function describeClock(command: Extract<Command, { verb: 'clock' }>, name: string): CommandWording {
  const { offsetUs, stepUs, slewUs, driftPpm } = command;
  const clock = `the clock of ${name}`;
  if (!stepUs && !slewUs && !driftPpm) {
    if ((offsetUs ?? driftPpm) === undefined)
      return repair(`leave ${clock} alone`, `${clock} stays as it is`);
    if (offsetUs === undefined) return repair(`stop ${clock} drifting`, `${clock} runs at the right speed`);
    // A repair ends the drift, and its offset cancels the error that the drift has built up.
    if (offsetUs === 0 || driftPpm === 0) return repair(`correct ${clock}`, `${clock} is corrected`);
  }
  const formatShift = (us: number) => `${formatTime(Math.abs(us))} ${us < 0 ? 'back' : 'forward'}`;
  const offset = offsetUs && `${formatTime(Math.abs(offsetUs))} ${offsetUs < 0 ? 'slow' : 'fast'}`;
  const drift = driftPpm && `${Math.abs(driftPpm) / 10_000} % ${driftPpm < 0 ? 'slow' : 'fast'}`;
  const changes = [
    offset ? fault(`set ${clock} ${offset}`, `is now ${offset}`) : [],
    stepUs ? fault(`step ${clock} ${formatShift(stepUs)}`, `jumps ${formatShift(stepUs)}`) : [],
    slewUs ? fault(`slew ${clock} ${formatShift(slewUs)}`, `gradually moves ${formatShift(slewUs)}`) : [],
    drift ? fault(`make ${clock} run ${drift}`, `runs ${drift}`) : [],
  ].flat();
  return fault(
    formatList(changes.map(({ action }) => action)),
    `${clock} ${formatList(changes.map(({ effect }) => effect))}`,
  );
}

/** Words a fault or a repair. Settings and calls need their scenario's labels: see `formatCommand`. */
export function describeCommand(
  command: Exclude<Command, { verb: 'set' | 'invoke' }>,
  { getName, formatMessage, formatKind }: CommandNames,
): CommandWording {
  const node = 'node' in command ? getName(command.node) : '';
  const message = 'message' in command ? formatMessage(command.message) : '';
  switch (command.verb) {
    case 'drop':
      return fault(`drop ${message}`, `${message} is lost`);
    case 'hold':
      return fault(`hold ${message}`, `${message} is held`);
    case 'release':
      return repair(`release ${message}`, `${message} is released`);
    case 'duplicate':
      return fault(`duplicate ${message}`, `${message} is duplicated`);
    case 'delay': {
      const time = formatTime(command.byUs);
      return fault(`delay ${message} by ${time}`, `${message} is delayed by ${time}`);
    }
    case 'cut':
    case 'heal': {
      const { label, noun, be, sides } = nameLinks(command.links, getName);
      const subject = sides ? `the links from ${sides.join(' to ')} are` : `${noun} ${be}`;
      return command.verb === 'cut'
        ? fault(`cut ${sides?.join(' from ') ?? label}`, `${subject} cut`)
        : repair(sides ? `reconnect ${sides.join(' to ')}` : `repair ${label}`, `${subject} repaired`);
    }
    case 'rule': {
      const { label, noun } = nameLinks(command.links, getName);
      const rules = describeRules(command.rules);
      const action = `${rules.map((rule) => rule.action).join(', ') || 'no change'} on ${label}`;
      const faults = rules.filter(({ isRepair }) => !isRepair).map(({ effect }) => effect);
      return faults.length > 0
        ? fault(action, `messages on ${noun} ${formatList(faults)}`)
        : repair(
            action,
            `messages on ${noun} ${rules.length === 1 ? rules[0]?.effect : 'travel normally again'}`,
          );
    }
    case 'crash': {
      const { afterEffect, on, disk } = command;
      const diskNote = disk === 'lost' ? ', disk lost' : '';
      if (afterEffect === undefined) return fault(`crash ${node}${diskNote}`, `${node} crashes${diskNote}`);
      const effect =
        afterEffect === 0 ? 'before its next effect' : `after its ${formatOrdinal(afterEffect)} effect`;
      const timing = `${effect}${on === undefined ? '' : ` on the next ${formatKind(on)}`}${diskNote}`;
      return fault(`crash ${node} ${timing}`, `${node} will crash ${timing}`);
    }
    case 'disarm':
      return repair(`call off the crash of ${node}`, `the crash of ${node} is called off`);
    case 'restart':
      return repair(`restart ${node}`, `${node} is running again`);
    case 'pause':
      return fault(`pause ${node}`, `${node} pauses`);
    case 'resume':
      return repair(`resume ${node}`, `${node} resumes`);
    case 'slow':
      return command.factor > 1
        ? fault(`make ${node} ${command.factor}× slower`, `${node} becomes ${command.factor}× slower`)
        : repair(`run ${node} at full speed`, `${node} runs at full speed again`);
    case 'clock':
      return describeClock(command, node);
    case 'repair':
      return repair('repair everything', 'everything is repaired');
  }
}

/** Returns the names in a scenario. An imported command may have any kind, which is shown as it was typed. */
export function getCommandNames({ scenario, labels }: FormatContext): CommandNames {
  const getName = (id: string) => formatNode(scenario, id);
  const formatKind = (kind: string) =>
    labels.messageKinds.includes(kind) ? labels.getMessage(kind).noun : kind;
  const formatMessage = (message: MessageRef) =>
    `${formatKind(message.kind)} ${formatMessageNumber(message)} from ${getName(message.from)} to ${getName(message.to)}`;
  return { getName, formatKind, formatMessage };
}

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

/** Returns an imperative without a full stop, such as "cut browser–payment" or "set timeout to 90 ms". */
export function formatCommand(command: Command, context: FormatContext): string {
  if (command.verb !== 'set' && command.verb !== 'invoke')
    return describeCommand(command, getCommandNames(context)).action;
  const { scenario } = context;
  const knob = command.verb === 'set' && findParamKnob(scenario, command.param);
  if (knob) return formatKnobChange(knob, command.value);
  const action = scenario.actions.find((a) => JSON.stringify(a.command) === JSON.stringify(command));
  if (action) return uncapitalize(action.label);
  if (command.verb === 'set') return formatScriptedSetting(command, scenario);
  const { f, value } = command.op;
  return `${f}${value === undefined ? '' : ` ${formatValue(value)}`} at ${formatNode(scenario, command.node)}`;
}
