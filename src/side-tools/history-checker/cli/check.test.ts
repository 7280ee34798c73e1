import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { z } from 'zod';
import { UsageError } from '#/cli/command';
import { runCli } from '#/cli/run-cli';
import { checkOutput } from './check-output';
import { commands } from './commands';

const runTool: typeof runCli = (argv, overrides) => runCli(argv, overrides, commands);

type Op = readonly [process: string, type: string, value: unknown, start: number, end: number | null];

const createHistory = (name: string, ...ops: Op[]) => ({
  name,
  initial: null,
  ops: ops.map(([process, type, value, start, end]) => ({ process, type, value, start, end })),
});

const fresh = createHistory('fresh', ['a', 'write', 1, 0, 1], ['b', 'read', 1, 2, 3]);
const stale = createHistory('stale', ['a', 'write', 1, 0, 1], ['b', 'read', null, 2, 3]);
const unwrittenRead = createHistory('unwritten read', ['b', 'read', 7, 2, 3]);
/** A history whose linearization takes more than one search step. */
const concurrentStack = createHistory(
  'concurrent',
  ...Array.from({ length: 9 }, (_, i): Op => [`in ${i}`, 'push', i, 0, 10]),
  ...Array.from({ length: 9 }, (_, i): Op => [`out ${i}`, 'pop', (4 * i) % 9, 11, 12 + i]),
);
const log = [
  'INFO  jepsen.util - 0\t:invoke\t:write\t1',
  'INFO  jepsen.util - 0\t:ok\t:write\t1',
  'INFO  jepsen.util - 1\t:invoke\t:read\tnil',
  'INFO  jepsen.util - 1\t:ok\t:read\tnil',
].join('\n');

const files: Readonly<Record<string, string>> = {
  'fresh.json': JSON.stringify(fresh),
  'stale.json': JSON.stringify(stale),
  'many.json': JSON.stringify([fresh, stale, unwrittenRead]),
  'unwritten.json': JSON.stringify(createHistory('unwritten', ['b', 'pop', 7, 2, 3])),
  'concurrent.json': JSON.stringify(concurrentStack),
  'none.json': '[]',
  'extra.json': JSON.stringify({ ...stale, shard: 1 }),
  'empty.edn': '',
  'escapes.json': String.raw`{"name":"\u001b[2J\u001b[31mOWNED\u001b]0;title\u0007","ops":[{"process":"\u001b[5mx","type":"write","value":1,"start":0,"end":1},{"process":"b","type":"read","value":2,"start":2,"end":3}]}`,
  'stale.log': log,
  'bad.json': '{"name": "bad",\n "ops": [{]}',
  'invalid.log': `${log}\nINFO  jepsen.util - 0\t:done\t:read\tnil`,
  'queue.json': JSON.stringify(createHistory('queue', ['a', 'enqueue', 1, 0, 1], ['b', 'dequeue', 1, 2, 3])),
};

const runLab = (line: string) =>
  runTool(line.split(' '), {
    readFile: (path) => {
      const text = files[path];
      if (text === undefined) throw new UsageError(`There is no file ${path}.`);
      return text;
    },
  });

async function runLabJson(line: string) {
  const { stdout, stderr, exitCode } = await runLab(`${line} --json`);
  expect(stderr).toBe('');
  return {
    data: checkOutput.parse(JSON.parse(stdout)) as z.infer<typeof checkOutput>,
    exitCode,
  };
}

describe('lab check verdicts', () => {
  it('exits with 0 when every model is satisfied', async () => {
    const { data, exitCode } = await runLabJson('check fresh.json --models linearizable');
    expect(exitCode).toBe(0);
    expect(data).toMatchObject([
      { name: 'fresh', results: { linearizable: { verdict: 'ok', operations: [], lines: [] } } },
    ]);
  });
  it('exits with 1 when a model is violated, and lists the offending operations', async () => {
    const { data, exitCode } = await runLabJson('check stale.json --models linearizable,sequential');
    expect(exitCode).toBe(1);
    expect(data).toMatchObject([
      {
        name: 'stale',
        results: {
          linearizable: { verdict: 'violated', operations: [0, 1], lines: [] },
          sequential: { verdict: 'ok' },
        },
      },
    ]);
  });
  it('reports line numbers for a log', async () => {
    const { data } = await runLabJson('check stale.log --models linearizable');
    expect(data).toMatchObject([
      { name: 'stale.log', results: { linearizable: { operations: [0, 1], lines: [1, 3] } } },
    ]);
  });
  it('exits with 3 when a budget ran out and nothing is violated', async () => {
    const { data, exitCode } = await runLabJson('check concurrent.json --models linearizable --steps 1');
    expect(exitCode).toBe(3);
    expect(data[0]?.results.linearizable?.verdict).toBe('unknown');
    expect((await runLabJson('check concurrent.json --models linearizable')).exitCode).toBe(0);
    const twoFiles = await runLabJson('check concurrent.json unwritten.json --models linearizable --steps 1');
    expect(twoFiles.data.map(({ results }) => results.linearizable?.verdict)).toEqual([
      'unknown',
      'violated',
    ]);
    expect(twoFiles.exitCode).toBe(1);
  });
  it('checks several files, and several histories per file, in order', async () => {
    const { data, exitCode } = await runLabJson('check many.json fresh.json --models pram');
    expect(exitCode).toBe(1);
    expect(data.map(({ name, results }) => [name, results.pram?.verdict])).toEqual([
      ['fresh', 'ok'],
      ['stale', 'ok'],
      ['unwritten read', 'violated'],
      ['fresh', 'ok'],
    ]);
  });
  it('gives the same results for any subset and order of --models', async () => {
    const { data: all } = await runLabJson('check many.json');
    const models = Object.keys(all[0]?.results ?? {});
    expect(models[0]).toBe('linearizable');
    const reversed = await runLab(`check many.json --models ${[...models].reverse().join(',')} --json`);
    expect(reversed.stdout).toBe(`${JSON.stringify(all, null, 2)}\n`);
    for (const model of models) {
      const { data } = await runLabJson(`check many.json --models ${model}`);
      const expected = all.map(({ name, results }) => ({
        name,
        results: { [model]: results[model as 'pram'] },
      }));
      expect(data).toEqual(expected);
    }
  });
  it('omits inapplicable models unless they are requested', async () => {
    const { data, exitCode } = await runLabJson('check queue.json');
    expect(exitCode).toBe(0);
    expect(Object.keys(data[0]?.results ?? {})).not.toContain('pram');
    const explicit = await runLabJson('check queue.json --models pram,linearizable');
    expect(explicit.exitCode).toBe(0);
    expect(explicit.data).toMatchObject([{ results: { pram: { verdict: 'not-applicable' } } }]);
  });
  it('exits with 3 if no model applied', async () => {
    expect((await runLabJson('check queue.json --models pram')).exitCode).toBe(3);
  });
  it('ignores the fields that --ignore names', async () => {
    expect((await runLabJson('check extra.json --ignore rack,shard')).exitCode).toBe(1);
  });
  it('parses --initial as JSON, or else as a string', async () => {
    const numberInitial = await runLabJson('check many.json --initial 7 --models linearizable');
    expect(numberInitial.data[2]?.results.linearizable?.verdict).toBe('ok');
    const text = await runLabJson('check many.json --initial seven --models linearizable');
    expect(text.data[2]?.results.linearizable?.verdict).toBe('violated');
  });
  it('uses the data type given by --data-type', async () => {
    const { data } = await runLabJson(
      'check fresh.json --data-type cas-register --models linearizable,causal',
    );
    expect(data).toMatchObject([{ results: { linearizable: { verdict: 'ok' } } }]);
  });
  it('checks hundreds of histories in one call', async () => {
    const many = Array.from({ length: 400 }, (_, i) => ({ ...(i % 2 === 0 ? fresh : stale), name: `${i}` }));
    const output = await runTool(['check', 'x', '--json', '--models', 'linearizable,sequential'], {
      readFile: () => JSON.stringify(many),
    });
    const data = checkOutput.parse(JSON.parse(output.stdout));
    expect(data.filter(({ results }) => results.linearizable?.verdict === 'violated')).toHaveLength(200);
  });
});

describe('lab check text output', () => {
  it('shows the data type and the offending operations', async () => {
    const { stdout } = await runLab('check stale.json --models linearizable,sequential');
    expect(stdout).toContain(
      'stale: 2 operations on a register (inferred from the operations; override with --data-type)',
    );
    expect(stdout).toMatch(/^ {2}linearizable {2}VIOLATED {2}\S/m);
    expect(stdout).toMatch(/^ {6}ops\[0\] {2}a {2}write\(1\) {3,}from 0 to 1$/m);
    expect(stdout).toMatch(/^ {2}sequential {4}ok {8}\S/m);
    expect((await runLab('check stale.log')).stdout).toMatch(
      /^ {6}line 3 {2}1 {2}read\(null\) {2}from 3 to 4$/m,
    );
    expect((await runLab('check fresh.json --data-type register')).stdout).toContain('(set by --data-type)');
  });
});

describe('lab check warnings', () => {
  it('prints a warning directly below the verdict', async () => {
    const { stdout } = await runLab('check stale.log --nil unknown');
    expect(stdout).toMatch(/^ {2}linearizable +ok \(see warning\).*\n +Warning: 1 read came back with nil/m);
  });
  it('includes a warning in each JSON result', async () => {
    const { data } = await runLabJson('check stale.log --nil unknown');
    expect(data[0]?.results.sequential?.warnings).toEqual([
      expect.stringMatching(/^1 read came back with nil/),
    ]);
  });
});

describe('invalid input', () => {
  it.each([
    ['check', /missing required argument 'files'/],
    ['check none.json', /^none\.json:1:1: The list is empty/],
    ['check extra.json', /"shard" is unknown.*\n {2}Ignore "shard": --ignore shard\n/],
    ['check nowhere.json', /^There is no file nowhere\.json\.$/m],
    ['check bad.json', /^bad\.json:2:11: Expected a name in quotation marks, found \]\.$/m],
    [
      'check invalid.log bad.json',
      /^invalid\.log:5:23: Expected :invoke.*\n.*can read:\n +0 :invoke :write 1\n.*\nbad\.json:2:11: /,
    ],
    [
      'check fresh.json --models linear',
      /'linear' is invalid. Allowed choices are linearizable, sequential,/,
    ],
    ['check fresh.json --data-type table', /'table' is invalid. Allowed choices are register,/],
    ['check fresh.json --data-type queue', /^fresh\.json:1:\d+: A queue has no operation "write"/],
    ['check queue.json --initial 3', /^queue\.json:1:\d+: A queue begins with a list/],
    ['check fresh.json --steps 0', /--steps.*Expected an integer from 1/],
    ['check fresh.json --fast 1', /unknown option '--fast'/],
  ])('%s', async (line, expected) => {
    const { stdout, stderr, exitCode } = await runLab(line);
    expect([exitCode, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(expected);
  });
});

describe('lab check with an unreadable file in a batch', () => {
  const line = 'check fresh.json empty.edn nowhere.json bad.json stale.json --models linearizable';

  it('reports it on stderr, checks the other files and exits with 2', async () => {
    const { stdout, stderr, exitCode } = await runLab(line);
    expect(exitCode).toBe(2);
    expect(stderr).toMatch(
      /^empty\.edn:1:1: .*\n(?: .*\n)+There is no file nowhere\.json\.\nbad\.json:2:11: /,
    );
    expect(stdout).toMatch(/^fresh: .*\n {2}linearizable {2}ok/);
    expect(stdout).toMatch(/^stale: .*\n {2}linearizable {2}VIOLATED/m);
  });

  it('includes the error in the JSON output, in input order', async () => {
    const { stdout, exitCode } = await runLab(`${line} --json`);
    expect(exitCode).toBe(2);
    expect(checkOutput.parse(JSON.parse(stdout))).toMatchObject([
      { name: 'fresh', results: { linearizable: { verdict: 'ok' } } },
      { name: 'empty.edn', results: {}, error: expect.stringMatching(/^empty\.edn:1:1: /) },
      { name: 'nowhere.json', results: {}, error: 'There is no file nowhere.json.' },
      { name: 'bad.json', results: {}, error: expect.stringMatching(/^bad\.json:2:11: /) },
      { name: 'stale', results: { linearizable: { verdict: 'violated' } } },
    ]);
  });
});

describe('lab check with real files', () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-check-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const checkRealFile = (name: string, bytes?: string | Uint8Array) => {
    if (bytes !== undefined) writeFileSync(join(folder, name), bytes);
    return runTool(['check', join(folder, name)]);
  };
  it('reads a file that starts with a byte order mark', async () => {
    expect((await checkRealFile('a.json', `\uFEFF${JSON.stringify(fresh)}`)).exitCode).toBe(0);
  });
  it('reads UTF-16', async () => {
    expect(
      (await checkRealFile('b.json', Buffer.from(`\ufeff${JSON.stringify(fresh)}`, 'utf16le'))).exitCode,
    ).toBe(0);
  });
  it('reports a missing file, a folder and invalid UTF-8', async () => {
    expect(await checkRealFile('none.json')).toMatchObject({
      exitCode: 2,
      stderr: expect.stringMatching(/^There is no file /),
    });
    expect(await checkRealFile('')).toMatchObject({
      exitCode: 2,
      stderr: expect.stringMatching(/is a folder, not a file/),
    });
    const invalidUtf8 = await checkRealFile('odd.json', new Uint8Array([0x5b, 0x0a, 0x22, 0xff, 0x22, 0x5d]));
    expect(invalidUtf8).toMatchObject({
      exitCode: 2,
      stderr: expect.stringMatching(/odd\.json:2:2: The file is not valid UTF-8\.\n$/),
    });
  });
});

describe('lab check with malicious input', () => {
  it('escapes terminal control characters', async () => {
    const textOutput = await runLab('check escapes.json');
    expect(textOutput.stdout).toContain('\\u001b[2J\\u001b[31mOWNED');
    const data = await runLab('check escapes.json --json');
    const missingFile = await runLab('check \u001b[2J');
    for (const { stdout, stderr } of [textOutput, data, missingFile])
      expect(stdout + stderr).not.toMatch(/(?!\n)\p{Cc}/u);
    expect(JSON.parse(data.stdout)[0].name).toContain('OWNED');
  });
});
