import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import type { CommandEntry } from '#/cli/command';

const toolCommands = import.meta.glob<readonly CommandEntry[]>('/src/side-tools/*/cli/commands.ts', {
  eager: true,
  import: 'commands',
});

const toolCommandNames = Object.values(toolCommands).flatMap((commands) => commands.map(([name]) => name));

it.each(['explore', ...toolCommandNames])('launches lab %s', (name) => {
  const { status, stdout } = spawnSync(process.execPath, ['src/tooling/scripts/lab.mjs', name, '--help'], {
    encoding: 'utf8',
  });
  expect(status).toBe(0);
  expect(stdout).toContain(`Usage: lab ${name}`);
});
