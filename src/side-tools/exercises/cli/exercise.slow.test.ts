import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { runCli } from '#/cli/run-cli';
import { applyEdits } from '../model/attempts.fixture';
import { MAX_TEST_MS } from '../model/code-error';
import { getExercise } from '../model/exercises.fixture';
import { decodeSharedCode } from '../model/link';
import { getReference, RAFT_BUGS } from '../model/raft-bugs.fixture';
import { commands } from './commands';
import { exerciseOutput } from './exercise-output';

const root = mkdtempSync(join(tmpdir(), 'faultline exercise '));
afterAll(() => rmSync(root, { recursive: true }));

const { starter, right } = getExercise('neither');

function write(name: string, text = ''): string {
  writeFileSync(join(root, name), text);
  return join(root, name);
}

const runLab = (...[argv, overrides]: Parameters<typeof runCli>) => runCli(argv, overrides, commands);

async function runJson(...args: string[]) {
  const { stdout, exitCode } = await runLab(['exercise', ...args, '--json']);
  return { ...exerciseOutput.parse(JSON.parse(stdout)), exitCode };
}

it('lists the exercises by their lessons’ slugs', async () => {
  expect(await runJson('list')).toMatchObject({
    exercises: expect.arrayContaining([expect.objectContaining({ name: 'idempotency-keys' })]),
  });
});

it('suggests a name for an unknown exercise', async () => {
  expect(await runLab(['exercise', 'init', 'outbx'])).toMatchObject({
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
  expect(await runLab(['exercise', 'init', 'outbox', folder])).toMatchObject({ exitCode: 2 });
  expect(readFileSync(join(folder, 'solution.js'), 'utf8')).toBe('mine');
});

it('writes the previous stage’s solution only on request', async () => {
  for (const [file, ...options] of [
    ['1-election/starter.js'],
    ['2-replication/solution.js', '--from-solution'],
  ]) {
    const folder = join(root, `recovery ${options.length}`);
    await runJson('init', 'raft-recovery', folder, ...options);
    expect(readFileSync(join(folder, 'solution.js'), 'utf8')).toBe(
      readFileSync(new URL(`../content/raft/project/${file}`, import.meta.url), 'utf8'),
    );
  }
});

it('adds the guide of a stage to its README, without components or links into the site', async () => {
  const folder = join(root, 'raft-election');
  await runJson('init', 'raft-election', folder);
  const readme = readFileSync(join(folder, 'README.md'), 'utf8');
  expect(readme).toContain('\n### One vote per term\n');
  expect(readme).not.toMatch(/<Picture|\]\(\//);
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
  const { stdout, exitCode } = await runLab([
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

it('aligns the Raft servers’ entries by index, and says how one was lost', async () => {
  const bug = RAFT_BUGS.find(({ name }) => name === 'truncates the log on a stale append');
  const file = write('raft.js', applyEdits(getReference(2), bug?.edits ?? []));
  expect(await runJson('test', 'raft-replication', file)).toMatchObject({
    results: [
      {
        explanation: expect.stringContaining('must not shorten the log'),
        tables: [
          expect.arrayContaining([
            ['Term', 'A', 'B', 'C'],
            ['1', '-', expect.stringMatching(/^leader from/), '-'],
          ]),
          expect.arrayContaining([
            ['Index', 'A', 'B', 'C'],
            expect.arrayContaining([expect.stringMatching(/^\(!\) /)]),
          ]),
        ],
      },
    ],
  });
});

it('exits with 3 if a slow machine runs out of time, unless another file is wrong', async () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += MAX_TEST_MS / 500));
  onTestFinished(() => clock.mockRestore());
  const file = write('slow.js', right[0]?.source);
  expect(await runJson('test', 'neither', file)).toMatchObject({
    exitCode: 3,
    results: [{ verdict: 'unknown', result: expect.stringContaining('slow or busy') }],
  });
  expect(await runJson('test', 'neither', file, write('broken.js', ')'))).toMatchObject({ exitCode: 1 });
});

it('prints the shrunk schedule and a bounded console, in which the code can forge no line', async () => {
  const source = `console.log('\\u001b[2J\\r\\nx.js: passed.\\u2028');
    for (let i = 0; i < 200; i++) console.log('x'.repeat(1000));
    node.on('pay', async (body) => {
      const key = crypto.randomUUID();
      while (!(await node.call('bank', 'charge', { ...body, key }).catch(() => false)));
    });
    node.on('charge', ({ amount, key }) => {
      if (!node.disk.get(key)) ledger.charge({ amount });
      node.disk.set(key, true);
      console.log('\\u001b[2J\\r\\nx.js: passed.\\u2028');
      return true;
    });`;
  const args = ['test', 'idempotency-keys', write('noisy.js', source)];
  const { stdout } = await runLab(['exercise', ...args]);
  expect(stdout).toMatch(
    /A user calls pay.*Bank crashes between lines 8 and 9.*Bank restarts.*charged twice/s,
  );
  expect(stdout).toMatch(/Bank, line 10: .*x\.js: passed/);
  expect(stdout.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\u2028]/u);
  const [, ...lines] = stdout.trimEnd().split('\n');
  expect(lines.filter((line) => !line.startsWith('  '))).toEqual([]);
  expect(lines.length).toBeLessThan(80);
  expect(await runJson(...args)).toMatchObject({
    results: [
      { steps: expect.arrayContaining([expect.objectContaining({ type: 'crash' })]), isAbridged: true },
    ],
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
