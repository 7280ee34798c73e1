import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';

const BUNDLE = '.cache/lab/check.mjs';
const MANIFEST = '.cache/lab/check.json';

const folder = mkdtempSync(join(tmpdir(), 'lab-'));
afterAll(() => rmSync(folder, { recursive: true }));

const historyFile = join(folder, 'history.edn');
writeFileSync(
  historyFile,
  '[{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}]',
);

const runLab = (...args: string[]) =>
  spawnSync(process.execPath, ['src/tooling/scripts/lab.mjs', ...args], { encoding: 'utf8' });

function checkHistory(): void {
  const { status, stdout, stderr } = runLab('check', historyFile, '--json');
  expect([status, stderr]).toEqual([0, '']);
  expect(JSON.parse(stdout)).toMatchObject([{ results: { linearizable: { verdict: 'ok' } } }]);
}

const readManifest = (): Record<string, string> => JSON.parse(readFileSync(MANIFEST, 'utf8'));

describe('the launcher', () => {
  it('runs check without lessons, protocols, MDX or zod', () => {
    checkHistory();
    const modules = Object.keys(readManifest()).map((path) => relative('.', path).replaceAll('\\', '/'));
    expect(modules).toContain('src/side-tools/history-checker/cli/check.ts');
    const slowModule =
      /^(?:lessons|src\/(?:course(?!\/node\/course-error)|protocols|engine\/(?:scenario|search))|node_modules\/(?:zod|xstate|@mdx-js))\//;
    expect(modules.filter((path) => slowModule.test(path))).toEqual([]);
  });

  it('finds a file in the folder where npm was called', () => {
    const { status, stdout } = spawnSync(
      process.execPath,
      ['src/tooling/scripts/lab.mjs', 'check', 'history.edn'],
      {
        encoding: 'utf8',
        env: { ...process.env, INIT_CWD: folder, npm_lifecycle_event: 'lab' },
      },
    );
    expect(status).toBe(0);
    expect(stdout).toMatch(/^history\.edn: 1 operation/);
  });

  it('reuses the bundle until a source file changes', () => {
    checkHistory();
    const builtAtMs = statSync(BUNDLE).mtimeMs;
    checkHistory();
    expect(statSync(BUNDLE).mtimeMs).toBe(builtAtMs);

    writeFileSync(
      MANIFEST,
      JSON.stringify({ ...readManifest(), [resolve('src/cli/command.ts')]: 'outdated' }),
    );
    checkHistory();
    expect(statSync(BUNDLE).mtimeMs).not.toBe(builtAtMs);
  });
});
