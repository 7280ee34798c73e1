import type { CommandEntry } from '#/cli/command';

export const commands: readonly CommandEntry[] = [
  ['exercise', 'list, set up and test the coding exercises', () => import('./exercise')],
];
