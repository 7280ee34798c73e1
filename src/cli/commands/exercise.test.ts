import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { getExercise } from '#/course/exercises/exercises.fixture';
import { decodeSharedCode } from '#/course/exercises/link';
import { outputSchemas } from '../output-schemas';
import { runCli } from '../run-cli';

const root = mkdtempSync(join(tmpdir(), 'faultline exercise '));
afterAll(() => rmSync(root, { recursive: true }));

const { starter, right } = getExercise('neither');

function write(name: string, text = ''): string {
  writeFileSync(join(root, name), text);
  return join(root, name);
}

async function runJson(...args: string[]) {
  const { stdout, exitCode } = await runCli(['exercise', ...args, '--json']);
  return { ...outputSchemas.exercise.parse(JSON.parse(stdout)), exitCode };
}

it('lists the exercises by their lessons’ slugs', async () => {
  expect(await runJson('list')).toMatchObject({
    exercises: expect.arrayContaining([expect.objectContaining({ name: 'idempotency-keys' })]),
  });
});

it('suggests a name for an unknown exercise', async () => {
  expect(await runCli(['exercise', 'init', 'outbx'])).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('outbox'),
  });
});

it('creates declarations that accept the API and reject its misuse, and never overwrites a file', async () => {
  const folder = join(root, 'outbox');
  expect(await runJson('init', 'outbox', folder)).toMatchObject({ exitCode: 0 });
  expect(readFileSync(join(folder, 'solution.js'), 'utf8')).toBe(getExercise('outbox').starter.source);
  write(
    'outbox/typed.ts',
    'await sleep(1);\nnode.transaction(() => payments.record({ order: node.id }));\npayments.record(1);\n',
  );
  const { stdout } = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', '-p', folder], {
    encoding: 'utf8',
  });
  expect(stdout.match(/\w+(\.d)?\.\w+\(\d+/g)).toEqual(['typed.ts(3']);

  write('outbox/solution.js', 'mine');
  expect(await runCli(['exercise', 'init', 'outbox', folder])).toMatchObject({ exitCode: 2 });
  expect(readFileSync(join(folder, 'solution.js'), 'utf8')).toBe('mine');
});

it('exits with 0 for a right solution, and compares its cost with the reference’s', async () => {
  const source = right[0]?.source.replace(
    'try {',
    "try { await node.call('bank', 'status', { order }).catch(() => {});",
  );
  expect(await runJson('test', 'neither', write('right.ts', source))).toMatchObject({
    exitCode: 0,
    results: [
      { verdict: 'passed', cost: { own: { messagesPerCall: 4 }, reference: { messagesPerCall: 2 } } },
    ],
  });
});

it('exits with 1 for a wrong solution, and links to its failing run', async () => {
  const { stdout, exitCode } = await runCli([
    'exercise',
    'test',
    'neither',
    write('wrong.js', starter.source),
    '--site',
    'https://example.org/lab',
  ]);
  expect(exitCode).toBe(1);
  expect(stdout).toContain('The shop said “failed”, but the pizza was charged.');
  const fragment = /https:\/\/example\.org\/lab\/exercises\/neither\/(#\S+)/.exec(stdout)?.[1] ?? '';
  expect(decodeSharedCode(fragment)).toMatchObject({
    source: starter.source,
    run: { steps: [expect.anything()] },
  });
});

it('tests the other files of a batch after a missing one', async () => {
  expect(await runJson('test', 'neither', join(root, 'missing.js'), write('syntax.js', '\n)'))).toMatchObject(
    {
      exitCode: 2,
      results: [{ verdict: 'unreadable' }, { verdict: 'error', line: 2 }],
    },
  );
});
