/** Reads the commands of a link as moves with spans, so that its faults can be moved like the learner's own. */

import { getFaultDefaults, LINK_LOSS, MAX_DELAY_FACTOR, type TimedCommand } from '#/engine/scenario/faults';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, canonicalJson, type LinkRef } from '#/engine/sim';
import { isInstant } from '../puzzles/fault-spans';
import { getMaxDelayUs } from '../puzzles/live';
import {
  type Fault,
  type FaultSpan,
  getMessageId,
  getTargetKey,
  type LastingFault,
  toCommands,
} from '../puzzles/live-moves';

type CommandFault = Exclude<LastingFault, { type: 'action' }>;

const isReverse = (a: LinkRef, b: LinkRef) => a.from === b.to && a.to === b.from;

/** Returns one command for each link that a cut, a repair, a delay or a loss acts on. */
function splitByLink(command: Command): Command[] {
  if (!('links' in command)) return [command];
  if (command.verb === 'rule' && !['delayUs', 'loss'].includes(Object.keys(command.rules).join()))
    return [command];
  const { links } = command;
  return links
    .filter((link, i) => !links.slice(0, i).some((earlier) => isReverse(link, earlier)))
    .map((link) => ({ ...command, links: [link, ...links.filter((other) => isReverse(link, other))] }));
}

/** Returns the move that a tool would make for the command, or else the command itself as a move. */
function toFault(scenario: Scenario, command: Command): CommandFault {
  if (command.verb === 'crash' && command.disk === 'kept' && command.afterEffect === undefined)
    return { type: 'crash', node: command.node };
  const [forth, back] = 'links' in command ? command.links : [];
  if (!forth || !back) return { type: 'command', command };
  const ends = { a: forth.from, b: forth.to };
  if (command.verb === 'cut') return { type: 'cut', ...ends };
  const { loss, delayUs = 0 } =
    command.verb === 'rule' && Object.keys(command.rules).length === 1 ? command.rules : {};
  if (loss === LINK_LOSS) return { type: 'lose', ...ends };
  const isOffered =
    delayUs > 0 && delayUs % 1000 === 0 && delayUs <= MAX_DELAY_FACTOR * getFaultDefaults(scenario).delayUs;
  return isOffered ? { type: 'delay', ...ends, delayUs } : { type: 'command', command };
}

/** A delay from the Lab's menu names a copy, even the original, and keeps the time at which it was picked. */
const isLate = (command: Command): command is Extract<Command, { verb: 'delay' }> =>
  command.verb === 'delay' && command.message.copy === undefined;

/** Returns the move that the timeline would make for a command on a message, if there is one. */
function toMessageFault(scenario: Scenario, command: Command, all: readonly TimedCommand[]): Fault | null {
  if (!('message' in command) || command.message.copy) return null;
  const { message } = command;
  if (command.verb === 'drop') return { type: 'drop', message };
  if (!isLate(command)) return null;
  const delayUs = command.byUs;
  // A message has only one such move.
  const isAlone = all.every(
    ({ command: other }) =>
      other === command ||
      !(other.verb === 'drop' || isLate(other)) ||
      getMessageId(other.message) !== getMessageId(message),
  );
  const isOffered = delayUs > 0 && delayUs % 1000 === 0 && delayUs <= getMaxDelayUs({ scenario }, 'late');
  return isAlone && isOffered ? { type: 'late', message, delayUs } : null;
}

/** True if a command does all that the end of a fault does. */
export function endsFault(command: Command, fault: LastingFault): boolean {
  const [, end] = fault.type === 'action' ? [] : toCommands(fault);
  if (!end) return false;
  if (!('links' in end && 'links' in command)) return canonicalJson(end) === canonicalJson(command);
  return (
    canonicalJson({ ...end, links: [] }) === canonicalJson({ ...command, links: [] }) &&
    end.links.every(({ from, to }) => command.links.some((link) => link.from === from && link.to === to))
  );
}

/**
 * Pairs each fault with the command that ends it. Two spans of one target can't touch, so an edge may move by a
 * microsecond.
 * @param commands In time order.
 */
export function readMoves(scenario: Scenario, commands: readonly TimedCommand[]): Fault[] {
  const messageFaults: Fault[] = [];
  const faults: (CommandFault & { span: FaultSpan })[] = [];
  for (const { at, command: whole } of commands) {
    const messageFault = toMessageFault(scenario, whole, commands);
    if (messageFault) {
      messageFaults.push(messageFault);
      continue;
    }
    const parts = splitByLink(whole);
    const open = faults.filter(({ span }) => span.toUs === null);
    const isPlain = parts.every(
      (part) => isInstant(toFault(scenario, part)) && !open.some((one) => endsFault(part, one)),
    );
    for (const command of isPlain ? [whole] : parts) {
      const fault: CommandFault = isPlain ? { type: 'command', command } : toFault(scenario, command);
      const previous = faults.findLast((other) => getTargetKey(other) === getTargetKey(fault));
      const ended = open.filter((other) => endsFault(command, other));
      for (const other of open.filter((one) => ended.includes(one) || one === previous))
        other.span = { ...other.span, toUs: Math.max(at, other.span.fromUs + 1) };
      if (ended.length > 0) continue;
      const fromUs = Math.max(at, (previous?.span.toUs ?? -1) + 1);
      faults.push({ ...fault, span: { fromUs, toUs: isInstant(fault) ? fromUs : null } });
    }
  }
  return [...faults, ...messageFaults];
}
