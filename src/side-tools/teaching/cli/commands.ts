import type { CommandEntry } from '#/cli/command';

export const commands: readonly CommandEntry[] = [
  ['grade', 'grade the files of an assignment, and write a CSV file', () => import('./grade')],
];
