import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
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

it('takes paths from where npm was called, and prints them as they were typed', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lab-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'saved'));
  const env = { ...process.env, INIT_CWD: folder, npm_lifecycle_event: 'lab' };
  const { stderr } = spawnSync(process.execPath, ['src/tooling/scripts/lab.mjs', 'system', 'saved'], {
    encoding: 'utf8',
    env,
  });
  expect(stderr).toMatch(/^saved is a folder, not a file/);
});
