/** What a press of an action does, as commands with the time each waits after the press. */

import type { Command, Micros } from '#/sim';
import type { Action } from './schema/scenario';

export interface Timed {
  readonly afterUs: Micros;
  readonly command: Command;
}

/** In the order in which they are given; none where the press only turns knobs. */
export const commandsOf = ({ command, later = [] }: Action): readonly Timed[] => [
  ...(command ? [{ afterUs: 0, command }] : []),
  ...later,
];
