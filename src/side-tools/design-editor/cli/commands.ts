import type { CommandEntry } from '#/cli/command';

export const commands: readonly CommandEntry[] = [
  ['design', 'find every way in which a design of cards fails', () => import('./design')],
];
