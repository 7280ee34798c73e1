/** Removes faults from a list of timed commands, leaving the other commands as they are. */

import type { TimedCommand } from '#/engine/scenario/faults';
import type { Command, Micros } from '#/engine/sim';

/** Returns one key for each lasting setting that a command changes, such as one direction's loss rate. */
function getSettingKeys(command: Command): readonly string[] {
  switch (command.verb) {
    case 'cut':
    case 'heal':
      return command.links.map(({ from, to }) => `cut ${from}>${to}`);
    case 'rule':
      return command.links.flatMap(({ from, to }) =>
        Object.keys(command.rules).map((rule) => `${rule} ${from}>${to}`),
      );
    case 'crash':
    case 'restart':
    case 'disarm':
      return [`crash ${command.node}`];
    case 'pause':
    case 'resume':
      return [`pause ${command.node}`];
    case 'slow':
    case 'clock':
      return [`${command.verb} ${command.node}`];
    case 'hold':
    case 'release': {
      const { from, to, kind, nth, copy = 0 } = command.message;
      return [`hold ${from}>${to} ${kind} ${nth} ${copy}`];
    }
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'set':
    case 'invoke':
    case 'repair':
      return [];
  }
}

/** Returns the extra delay that a command gives its links, which is 0 for a repair. Null for any other command. */
export const getLinkDelay = (command: Command): Micros | null =>
  command.verb === 'rule' ? (command.rules.delayUs ?? null) : null;

/** True for a command that holds for a whole try, like a knob: a link's loss rate, or a node's clock or speed. */
export const isSetting = (command: Command): boolean =>
  ['rule', 'clock', 'slow'].includes(command.verb) && getLinkDelay(command) === null;

export const isRepair = (command: Command): boolean =>
  ['restart', 'resume', 'heal'].includes(command.verb) || getLinkDelay(command) === 0;

export function changesSameSetting(a: Command, b: Command): boolean {
  const keys = getSettingKeys(a);
  return getSettingKeys(b).some((key) => keys.includes(key));
}

/** Returns what is left of a command without its changes to these settings: the same object if it has none. */
function omitSettings(timed: TimedCommand, keys: readonly string[]): readonly TimedCommand[] {
  const { at, command } = timed;
  const isAffected = (part: Command) => getSettingKeys(part).some((key) => keys.includes(key));
  if (!isAffected(command)) return [timed];
  if (!('links' in command)) return [];
  const links = command.links.filter((link) => !isAffected({ ...command, links: [link] }));
  return links.length === 0 ? [] : [{ at, command: { ...command, links } }];
}

/** Drops all changes to the settings of `command`, from a time on. */
export function clearSettingsFrom(
  schedule: readonly TimedCommand[],
  at: Micros,
  command: Command,
): readonly TimedCommand[] {
  const keys = getSettingKeys(command);
  return schedule.flatMap((timed) => (timed.at < at ? [timed] : omitSettings(timed, keys)));
}

/**
 * Adds a fault in place of the later changes to the same thing, which would end it without being asked to. A delay of
 * 0 is added only if it ends an earlier delay.
 * @returns The commands in time order.
 */
export function addFault(schedule: readonly TimedCommand[], fault: TimedCommand): readonly TimedCommand[] {
  const kept = clearSettingsFrom(schedule, fault.at, fault.command);
  const previous = kept.findLast(({ command }) => changesSameSetting(command, fault.command));
  if (isRepair(fault.command) && (!previous || isRepair(previous.command))) return kept;
  return [...kept, fault].sort((a, b) => a.at - b.at);
}
