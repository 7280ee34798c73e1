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

/** True for a command that holds for a whole try, like a knob: a link's rules, or a node's clock or speed. */
export const isSetting = ({ verb }: Command): boolean =>
  verb === 'rule' || verb === 'clock' || verb === 'slow';

export const isRepair = ({ verb }: Command): boolean =>
  verb === 'restart' || verb === 'resume' || verb === 'heal';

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
