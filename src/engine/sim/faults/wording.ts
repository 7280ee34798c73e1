/** The longer wordings of the fault table, and the names of what a command acts on. */

import { formatList, formatOrdinal, formatPercent, formatTime } from '#/engine/text';
import type { Command, CommandOf, LinkRef, LinkRules, MessageRef } from './command';
import type { Latency } from './latency';

/** Names the things that a command acts on. The simulator knows only their ids. */
export interface CommandNames {
  readonly getName: (node: string) => string;
  /** Returns a phrase such as "receipt 1 from payment to browser". */
  readonly formatMessage: (message: MessageRef) => string;
  /** Returns the name of a message kind or a timer. */
  readonly formatKind: (kind: string) => string;
  /** Returns an imperative such as "set timeout to 90 ms". */
  readonly formatInput: (command: CommandOf<'set' | 'invoke'>) => string;
}

/** Both phrases are without a capital and a full stop. */
export interface CommandWording {
  /** An imperative: "pause payment". */
  readonly action: string;
  /** A statement: "payment pauses". */
  readonly effect: string;
}

/**
 * Names some links in a `label`, such as "A–B" or "A→B", and in a `noun`, such as "the link from A to B".
 * If they are exactly the links between two groups of nodes, `sides` has the groups, the smaller one first.
 */
function nameLinks(links: readonly LinkRef[], { getName }: CommandNames) {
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

/** Names what a command acts on: "payment", "browser→payment", "A from B and C" or a message. Empty if nothing. */
export function formatTarget(command: Command, names: CommandNames): string {
  if ('node' in command) return names.getName(command.node);
  if ('message' in command) return names.formatMessage(command.message);
  if (!('links' in command)) return '';
  const { label, sides } = nameLinks(command.links, names);
  return sides?.join(' from ') ?? label;
}

export function describeCut(
  target: string,
  { verb, links }: CommandOf<'cut' | 'heal'>,
  names: CommandNames,
): CommandWording {
  const { noun, be, sides } = nameLinks(links, names);
  const subject = sides ? `the links from ${sides.join(' to ')} are` : `${noun} ${be}`;
  if (verb === 'cut') return { action: `cut ${target}`, effect: `${subject} cut` };
  return {
    action: sides ? `reconnect ${sides.join(' to ')}` : `repair ${target}`,
    effect: `${subject} repaired`,
  };
}

/** Its `action` is a noun, and its `effect` a predicate of "messages". */
interface RuleWording extends CommandWording {
  readonly isRepair: boolean;
}

const fault = (action: string, effect: string): RuleWording => ({ action, effect, isRepair: false });
const repair = (action: string, effect: string): RuleWording => ({ action, effect, isRepair: true });

function formatLatencyRange(latency: Latency): string {
  if (latency.profile === 'constant') return formatTime(latency.us);
  if (latency.profile === 'uniform')
    return `between ${formatTime(latency.minUs)} and ${formatTime(latency.maxUs)}`;
  return `at least ${formatTime(latency.minUs)}`;
}

function describeLatency(latency: Latency): RuleWording {
  const time = formatLatencyRange(latency);
  return fault(`latency ${time}`, `take ${time}`);
}

export function describeRules(rules: Partial<LinkRules>): RuleWording[] {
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

export function describeRuleChange(
  _: string,
  command: CommandOf<'rule'>,
  names: CommandNames,
): CommandWording {
  const { label, noun } = nameLinks(command.links, names);
  const rules = describeRules(command.rules);
  const faults = rules.filter(({ isRepair }) => !isRepair).map(({ effect }) => effect);
  const repaired = rules.length === 1 ? rules[0]?.effect : 'travel normally again';
  return {
    action: `${rules.map(({ action }) => action).join(', ') || 'no change'} on ${label}`,
    effect: `messages on ${noun} ${faults.length > 0 ? formatList(faults) : repaired}`,
  };
}

export const formatDiskLoss = ({ disk }: CommandOf<'crash'>): string =>
  disk === 'lost' ? ', disk lost' : '';

export function describeCrash(
  node: string,
  command: CommandOf<'crash'>,
  names: CommandNames,
): CommandWording {
  const { afterEffect, on } = command;
  const diskLoss = formatDiskLoss(command);
  if (afterEffect === undefined)
    return { action: `crash ${node}${diskLoss}`, effect: `${node} crashes${diskLoss}` };
  const point =
    afterEffect === 0 ? 'before its next effect' : `after its ${formatOrdinal(afterEffect)} effect`;
  const timing = `${point}${on === undefined ? '' : ` on the next ${names.formatKind(on)}`}${diskLoss}`;
  return { action: `crash ${node} ${timing}`, effect: `${node} will crash ${timing}` };
}

/** A repair ends the drift, and its offset cancels the error that the drift has built up. */
export const isClockRepair = ({ offsetUs, stepUs, slewUs, driftPpm }: CommandOf<'clock'>): boolean =>
  !stepUs && !slewUs && !driftPpm && (!offsetUs || driftPpm === 0);

export function describeClock(node: string, command: CommandOf<'clock'>): CommandWording {
  const { offsetUs, stepUs, slewUs, driftPpm } = command;
  const clock = `the clock of ${node}`;
  if (isClockRepair(command)) {
    if (offsetUs !== undefined) return { action: `correct ${clock}`, effect: `${clock} is corrected` };
    return driftPpm === undefined
      ? { action: `leave ${clock} alone`, effect: `${clock} stays as it is` }
      : { action: `stop ${clock} drifting`, effect: `${clock} runs at the right speed` };
  }
  const formatShift = (us: number) => `${formatTime(Math.abs(us))} ${us < 0 ? 'back' : 'forward'}`;
  const offset = offsetUs && `${formatTime(Math.abs(offsetUs))} ${offsetUs < 0 ? 'slow' : 'fast'}`;
  const drift = driftPpm && `${Math.abs(driftPpm) / 10_000} % ${driftPpm < 0 ? 'slow' : 'fast'}`;
  const changes = [
    offset ? { action: `set ${clock} ${offset}`, effect: `is now ${offset}` } : [],
    stepUs ? { action: `step ${clock} ${formatShift(stepUs)}`, effect: `jumps ${formatShift(stepUs)}` } : [],
    slewUs
      ? { action: `slew ${clock} ${formatShift(slewUs)}`, effect: `gradually moves ${formatShift(slewUs)}` }
      : [],
    drift ? { action: `make ${clock} run ${drift}`, effect: `runs ${drift}` } : [],
  ].flat();
  return {
    action: formatList(changes.map(({ action }) => action)),
    effect: `${clock} ${formatList(changes.map(({ effect }) => effect))}`,
  };
}

export function describeInput(
  _: string,
  command: CommandOf<'set' | 'invoke'>,
  names: CommandNames,
): CommandWording {
  const action = names.formatInput(command);
  return { action, effect: action };
}
