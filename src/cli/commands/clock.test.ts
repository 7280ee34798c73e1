import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { UsageError } from '../command';
import { projectRoot } from '../load-catalogue';
import { outputSchemas } from '../output-schemas';
import { runCli } from '../run-cli';

/**
 * The expected timestamps were computed by hand. A sends to B, and B to C. C's clock is behind, B's is ahead,
 * and D is isolated.
 */
const script = {
  nodes: ['A', 'B', 'C', 'D'],
  events: [
    { id: 'a1', node: 'A', kind: 'local', wallMs: 10 },
    { id: 'a2', node: 'A', kind: 'send', message: 'm', wallMs: 11 },
    { id: 'b1', node: 'B', kind: 'local', wallMs: 40 },
    { id: 'b2', node: 'B', kind: 'receive', message: 'm', wallMs: 41 },
    { id: 'b3', node: 'B', kind: 'send', message: 'n', wallMs: 41 },
    { id: 'c1', node: 'C', kind: 'receive', message: 'n', wallMs: 5 },
    { id: 'c2', node: 'C', kind: 'local', wallMs: 6.5 },
    { id: 'd1', node: 'D', kind: 'local', wallMs: 7 },
    { id: 'c3', node: 'C', kind: 'receive', message: 'm', wallMs: 60 },
  ],
};
type Script = { nodes: unknown; events: unknown };

async function runLab(line: string, input: unknown = script) {
  const text = typeof input === 'string' ? input : JSON.stringify(input);
  return runCli(line.split(' '), {
    readFile: (path) => {
      if (path !== 's.json') throw new UsageError(`There is no file ${path}.`);
      return text;
    },
  });
}

async function getEntries(kind: string, input: unknown = script) {
  const { stdout, stderr, exitCode } = await runLab(`clock --kind ${kind} s.json --json`, input);
  expect([stderr, exitCode]).toEqual(['', 0]);
  return outputSchemas.clock.parse(JSON.parse(stdout));
}
const getTimestamps = async (kind: string, input?: unknown) =>
  (await getEntries(kind, input)).map(({ timestamp }) => timestamp);

describe('lab clock, with a sender whose clock is far ahead', () => {
  const driftScript = {
    nodes: ['A', 'B'],
    events: [
      { id: 'b1', node: 'B', kind: 'send', message: 'm', wallMs: 31_536_000_000 },
      { id: 'a1', node: 'A', kind: 'receive', message: 'm', wallMs: 1000 },
      { id: 'a2', node: 'A', kind: 'local', wallMs: 2000 },
    ],
  };
  const runHybridClock = async (flags: string) => {
    const { stdout } = await runLab(`clock --kind hlc s.json${flags} --json`, driftScript);
    return outputSchemas.clock
      .parse(JSON.parse(stdout))
      .map(({ timestamp, rejected }) => [timestamp, rejected ?? false]);
  };
  it('advances the hybrid clock, unless the drift exceeds --max-drift-ms', async () => {
    const farTimestamp = { l: 31_536_000_000, c: 0 };
    expect(await runHybridClock('')).toEqual([
      [farTimestamp, false],
      [{ ...farTimestamp, c: 1 }, false],
      [{ ...farTimestamp, c: 2 }, false],
    ]);
    expect(await runHybridClock(' --max-drift-ms 500')).toEqual([
      [farTimestamp, false],
      [{ l: 1000, c: 0 }, true],
      [{ l: 2000, c: 0 }, false],
    ]);
    expect((await runLab('clock --kind hlc s.json --max-drift-ms 500', driftScript)).stdout).toContain(
      'message rejected',
    );
    expect((await runLab('clock --kind vector s.json --max-drift-ms 500', driftScript)).exitCode).toBe(2);
  });
  it('rejects a wall clock time in nanoseconds', async () => {
    const text = '{"nodes":["A"],"events":[{"id":1,"node":"A","kind":"local","wallMs":1767348000000000123}]}';
    const { stderr, exitCode } = await runLab('clock --kind hlc s.json', text);
    expect([exitCode, stderr]).toEqual([2, expect.stringMatching(/nanoseconds, remove the last six digits/)]);
  });
});

describe('lab clock timestamps', () => {
  it('gives each event a Lamport timestamp, in script order', async () => {
    expect(await getEntries('lamport')).toEqual(
      [1, 2, 1, 3, 4, 5, 6, 1, 7].map((timestamp, i) => ({
        id: script.events[i]?.id,
        node: script.events[i]?.node,
        timestamp,
      })),
    );
  });
  it('gives each event a vector with an entry for every node', async () => {
    const rows = [
      [1, 0, 0, 0],
      [2, 0, 0, 0],
      [0, 1, 0, 0],
      [2, 2, 0, 0],
      [2, 3, 0, 0],
      [2, 3, 1, 0],
      [2, 3, 2, 0],
      [0, 0, 0, 1],
      [2, 3, 3, 0],
    ];
    expect(await getTimestamps('vector')).toEqual(rows.map(([A, B, C, D]) => ({ A, B, C, D })));
  });
  it('gives each event a hybrid timestamp', async () => {
    const rows = [
      [10, 0],
      [11, 0],
      [40, 0],
      [41, 0],
      [41, 1],
      [41, 2],
      [41, 3],
      [7, 0],
      [60, 0],
    ];
    expect(await getTimestamps('hlc')).toEqual(rows.map(([l, c]) => ({ l, c })));
  });
  it('keeps hybrid timestamps monotonic when the wall clock steps back', async () => {
    const events = [100, 40, 99, 101].map((wallMs, id) => ({ id, node: 'A', kind: 'local', wallMs }));
    expect(await getTimestamps('hlc', { nodes: ['A'], events })).toEqual([
      { l: 100, c: 0 },
      { l: 100, c: 1 },
      { l: 100, c: 2 },
      { l: 101, c: 0 },
    ]);
  });
  it('returns an empty list for an empty script', async () => {
    expect(await getEntries('vector', { nodes: ['A'], events: [] })).toEqual([]);
  });
  it('accepts node names that are also property names', async () => {
    const names = ['constructor', 'l', 'c'];
    const events = names.map((node) => ({ id: node, node, kind: 'local' }));
    expect(await getTimestamps('vector', { nodes: names, events })).toEqual([
      { constructor: 1, l: 0, c: 0 },
      { constructor: 0, l: 1, c: 0 },
      { constructor: 0, l: 0, c: 1 },
    ]);
    const { stdout } = await runLab('clock --kind vector s.json', { nodes: names, events });
    expect(stdout.split('\n')[1]).toBe('l            l            local  constructor 0, l 1, c 0');
  });
});

it('prints a table without --json', async () => {
  const rows = async (kind: string) =>
    (await runLab(`clock --kind ${kind} s.json`)).stdout.split('\n').slice(4, 6);
  expect(await rows('lamport')).toEqual(['b3  B  sends n     4', 'c1  C  receives n  5']);
  expect((await rows('vector'))[1]).toBe('c1  C  receives n  A 2, B 3, C 1, D 0');
  expect((await rows('hlc'))[1]).toBe('c1  C  receives n  l 41 ms, c 2');
  expect((await runLab('clock --kind hlc s.json', { nodes: ['A'], events: [] })).stdout).toBe('No events.\n');
});

describe('invalid input', () => {
  const modifyScript = (
    change: (copy: { nodes: string[]; events: Record<string, unknown>[] }) => void,
  ): Script => {
    const copy = JSON.parse(JSON.stringify(script));
    change(copy);
    return copy;
  };
  const withEvent = (i: number, change: Record<string, unknown>) =>
    modifyScript(({ events }) => {
      events[i] = { ...events[i], ...change };
    });
  it.each([
    ['clock s.json', /required option '--kind <kind>' not specified/],
    ['clock --kind matrix s.json', /'matrix' is invalid. Allowed choices are lamport, vector, hlc/],
    ['clock --kind toString s.json', /'toString' is invalid/],
    ['clock --kind hlc', /missing required argument 'script'/],
    ['clock --kind hlc none.json', /There is no file none\.json/],
    ['clock --kind hlc s.json s.json', /too many arguments/],
    ['clock --kind hlc --seed 3 s.json', /unknown option '--seed'/],
  ])('%s', async (line, expected) => {
    const { stdout, stderr, exitCode } = await runLab(line);
    expect([exitCode, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(expected);
  });
  it.each([
    ['', /^s\.json:1:1: There is nothing in it/],
    ['{"nodes": ["A"],\n "events": [}', /^s\.json:2:13: Expected a value, found }/],
    ['[]', /1:1: A script must be an object/],
    [{ events: [] }, /nodes must be a list of names/],
    [{ nodes: [], events: [] }, /There are not nodes/],
    [{ nodes: ['A', 1], events: [] }, /A node name must be a string, not 1/],
    [{ nodes: ['A', 'B', 'A'], events: [] }, /:1:19: Two nodes are called A/],
    [{ nodes: ['A'] }, /events must be a list/],
    [{ nodes: ['A'], events: [3] }, /An event must be an object/],
    [withEvent(0, { id: null }), /An event needs an id/],
    [withEvent(2, { id: 'a2' }), /Two events are called a2/],
    [withEvent(2, { node: 'E' }), /The event b1 happens at E, which is not a node\. There are: A, B, C, D\./],
    [withEvent(2, { node: undefined }), /b1 has no node/],
    [
      withEvent(2, { kind: 'sned' }),
      /The event b1 has the unknown kind sned. Expected one of local, send, receive/,
    ],
    [withEvent(2, { kind: undefined }), /b1 has no kind/],
    [withEvent(2, { message: 'm' }), /b1 is local, but has a message/],
    [withEvent(3, { message: undefined }), /b2 is a receive, but has no message/],
    [withEvent(1, { message: undefined }), /a2 is a send, but has no message/],
    [withEvent(3, { message: 'z' }), /b2 receives z, which is never sent/],
    [withEvent(3, { message: 'n' }), /b2 receives n, which is sent only later, by b3/],
    [withEvent(4, { message: 'm' }), /m is sent twice, by a2 and by b3/],
    [withEvent(4, { wallMs: undefined }), /The event b3 has no wallMs, which a hybrid clock needs/],
    [withEvent(4, { wallMs: -1 }), /The wallMs of event b3 must be a non-negative number/],
    [withEvent(4, { wallMs: '7' }), /The wallMs of event b3 must be a non-negative number/],
  ])('rejects invalid input %#', async (input, expected) => {
    const { stdout, stderr, exitCode } = await runLab('clock --kind hlc s.json --json', input);
    expect([exitCode, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(expected);
  });
  it('requires wallMs only for a hybrid clock', async () => {
    expect(await getTimestamps('lamport', withEvent(4, { wallMs: undefined }))).toHaveLength(9);
  });
});

describe('as a process', () => {
  const folder = mkdtempSync(join(tmpdir(), 'clock-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  it('prints only JSON to stdout and sets the exit code', () => {
    const file = join(folder, 's.json');
    writeFileSync(file, JSON.stringify(script));
    const spawnCli = (...line: string[]) =>
      spawnSync(process.execPath, ['--import', 'tsx', 'src/cli/main.ts', 'clock', ...line], {
        cwd: projectRoot,
        encoding: 'utf8',
      });
    const result = spawnCli('--kind', 'hlc', file, '--json');
    expect([result.status, result.stderr]).toEqual([0, '']);
    expect(outputSchemas.clock.parse(JSON.parse(result.stdout))).toHaveLength(9);
    expect(spawnCli('--kind', 'hlc', join(folder, 'none.json')).status).toBe(2);
  }, 60_000);
});
