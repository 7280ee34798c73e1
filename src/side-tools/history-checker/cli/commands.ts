import type { CommandEntry } from '#/cli/command';

export const commands: readonly CommandEntry[] = [
  ['check', 'check recorded histories against consistency models', () => import('./check')],
];
