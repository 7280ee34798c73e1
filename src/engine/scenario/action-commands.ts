import type { Command, Micros } from '#/engine/sim';
import type { Action } from './schema/scenario';

export interface DelayedCommand {
  readonly afterUs: Micros;
  readonly command: Command;
}

/** Returns an action's commands in order, with their delays. */
export const getActionCommands = ({ command, followUps = [] }: Action): readonly DelayedCommand[] => [
  { afterUs: 0, command },
  ...followUps,
];
