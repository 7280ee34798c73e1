/**
 * Tracks the lasting faults that the user has injected, so that a scenario's script never undoes one. For
 * example, a scripted partition that ends after 5 s leaves a link cut if the user has cut it too.
 */

import type { Command, LinkRef, LinkRules, MessageRef } from '../faults/command';
import type { NodeId } from '../values';

/** One key per setting that the user's faults control. Immutable, so that copies of a state can share it. */
export type UserFaults = readonly string[];

const REPAIRED_KEY = 'repaired';
const getStatusKey = (node: NodeId) => `status ${node}`;
const getCutKey = ({ from, to }: LinkRef) => `cut ${from}>${to}`;
const getRuleKey = ({ from, to }: LinkRef, rule: string) => `${rule} ${from}>${to}`;
const getHoldKey = ({ from, to, kind, nth, copy = 0 }: MessageRef) =>
  `hold ${from}>${to} ${kind} ${nth} ${copy}`;

/** Whether the user has crashed or paused a node. */
export const isStoppedByUser = (faults: UserFaults, node: NodeId): boolean =>
  faults.includes(getStatusKey(node));

/** Returns the user's faults after one of the user's commands was applied. */
export function updateUserFaults(faults: UserFaults, command: Command): UserFaults {
  const update = (current: UserFaults, keys: readonly string[], isFault: boolean): UserFaults => [
    ...current.filter((key) => !keys.includes(key)),
    ...(isFault ? keys : []),
  ];
  switch (command.verb) {
    case 'cut':
    case 'heal':
      return update(faults, command.links.map(getCutKey), command.verb === 'cut');
    case 'rule':
      return Object.entries(command.rules).reduce((current, [rule, value]) => {
        const keys = command.links.map((link) => getRuleKey(link, rule));
        return update(current, keys, Boolean(value));
      }, faults);
    case 'hold':
    case 'release':
      return update(faults, [getHoldKey(command.message)], command.verb === 'hold');
    case 'crash':
      // An armed crash may never strike, so the script goes on, and its restart also ends this crash.
      return command.afterEffect === undefined ? update(faults, [getStatusKey(command.node)], true) : faults;
    case 'pause':
      return update(faults, [getStatusKey(command.node)], true);
    case 'restart':
    case 'resume':
    case 'disarm':
      return update(faults, [getStatusKey(command.node)], false);
    case 'slow':
      return update(faults, [`slow ${command.node}`], command.factor > 1);
    case 'repair':
      return update(faults, [REPAIRED_KEY], true);
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'clock':
    case 'set':
    case 'invoke':
      return faults;
  }
}

/** Returns the parts of a scripted command that leave the user's faults as they are. */
export function excludeUserFaults(command: Command, faults: UserFaults): readonly Command[] {
  if (faults.length === 0) return [command];
  if (faults.includes(REPAIRED_KEY)) return command.verb === 'invoke' ? [command] : [];
  const unless = (key: string) => (faults.includes(key) ? [] : [command]);
  switch (command.verb) {
    case 'heal': {
      const links = command.links.filter((link) => !faults.includes(getCutKey(link)));
      return links.length === 0 ? [] : [{ ...command, links }];
    }
    case 'rule': {
      const entries = Object.entries(command.rules);
      const getFreeRules = (link: LinkRef) =>
        entries.filter(([rule]) => !faults.includes(getRuleKey(link, rule)));
      if (command.links.every((link) => getFreeRules(link).length === entries.length)) return [command];
      return command.links.flatMap((link) => {
        const rules: Partial<LinkRules> = Object.fromEntries(getFreeRules(link));
        return Object.keys(rules).length === 0 ? [] : [{ verb: 'rule' as const, links: [link], rules }];
      });
    }
    case 'release':
      return unless(getHoldKey(command.message));
    case 'crash':
    case 'pause':
    case 'restart':
    case 'resume':
    case 'disarm':
      return unless(getStatusKey(command.node));
    case 'slow':
      return unless(`slow ${command.node}`);
    case 'cut':
    case 'hold':
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'clock':
    case 'set':
    case 'invoke':
    case 'repair':
      return [command];
  }
}
