/** End-to-end tests of parsing and checking, on the realistic files in `cases/` and on inline variations. */

import { describe, expect, it } from 'vitest';
import { modelNames } from '#/checkers';
import { checkText } from './check-text.fixture';
import { expectedResults } from './expected-results.fixture';
import type { ParseOptions } from './parse-options';

const files = import.meta.glob<string>('./cases/*', { query: '?raw', import: 'default', eager: true });

function readCase(number: string): string {
  const path = Object.keys(files).find((name) => name.startsWith(`./cases/${number}`));
  if (path === undefined) throw new Error(`There is no case ${number}.`);
  return files[path] as string;
}

describe('files in cases/', () => {
  it.each(expectedResults)('%s: %s', (name, verdict, pattern) => {
    const result = checkText(readCase(name));
    expect(result.verdict).toBe(verdict);
    expect(result.text).toMatch(pattern);
  });

  it('reports only the key with the stale read', () => {
    expect(new Set(checkText(readCase('02')).counterexample.map((op) => op?.key))).toEqual(new Set(['2']));
  });
  it('reports the two processes that held the lock at once', () => {
    expect(checkText(readCase('32')).counterexample.map((op) => [op?.process, op?.start])).toEqual([
      ['4', 41],
      ['0', 43],
    ]);
  });
  it('returns unknown for every model if no operation completed', () => {
    for (const model of modelNames.filter((name) => name !== 'convergent'))
      expect(checkText(readCase('39'), {}, model).verdict).toBe('unknown');
  });
});

it('notes that an eventually consistent set need not be linearizable', () => {
  const result = checkText(readCase('48'), { object: 'set' });
  expect(result.text).toMatch(/is only eventually consistent may do this/);
});

describe('parse options change the verdict', () => {
  it.each<[name: string, options: ParseOptions, verdict: string]>([
    ['01', { keys: 'none' }, 'violated'],
    ['11-nil-after-write.edn', { nil: 'empty' }, 'violated'],
    ['11-nil-after-write.log', { nil: 'unknown' }, 'ok'],
    ['33', { initial: 0 }, 'ok'],
    ['48', { object: 'set' }, 'violated'],
  ])('%s with %j: %s', (name, options, verdict) => {
    expect(checkText(readCase(name), options).verdict).toBe(verdict);
  });
});

/** Splits shorthand events such as "0 ok write 1" into Jepsen's `process :type :f value` columns. */
const toColumns = (...lines: readonly string[]): readonly string[][] =>
  lines.map((line) => {
    const [process = '', type = '', f = '', ...value] = line.split(' ');
    return [process, `:${type}`, `:${f}`, value.join(' ')];
  });
const toEdn = (...lines: readonly string[]): string =>
  toColumns(...lines)
    .map(([process, type, f, value]) => `{:process ${process}, :type ${type}, :f ${f}, :value ${value}}`)
    .join('\n');
const toLog = (...lines: readonly string[]): string =>
  toColumns(...lines)
    .map((event) => `INFO  jepsen.util - ${event.join('\t')}`)
    .join('\n');

const completedWrite = ['0 invoke write 1', '0 ok write 1'];
const invokedCas = [...completedWrite, '1 invoke cas [1 2]'];
const failedEnqueue = ['0 invoke enqueue 1', '0 fail enqueue 1', '1 invoke dequeue nil', '1 ok dequeue 1'];

describe('a failed compare-and-set', () => {
  it.each<[pattern: RegExp | null, verdict: string, text: string, options: ParseOptions]>([
    [/taken to have found another value/, 'violated', toLog(...invokedCas, '1 fail cas [1 2]'), {}],
    [/taken to have found another value/, 'ok', toLog(...invokedCas, '1 fail cas [1 2]'), { cas: 'nothing' }],
    // With an error it had no effect, and reveals nothing about the value.
    [null, 'ok', toLog(...invokedCas, '1 fail cas [1 2]\t:unavailable'), {}],
    [null, 'ok', toLog(...invokedCas, '1 fail cas :timed-out'), {}],
    [null, 'ok', toLog(...invokedCas, '1 fail cas [1 2] :no-leader'), {}],
    [/were? passed over|was passed over/, 'ok', toEdn(...invokedCas, '1 fail cas [1 2]'), {}],
    [null, 'violated', toEdn(...invokedCas, '1 fail cas [1 2]'), { cas: 'answered' }],
    [null, 'ok', toEdn(...invokedCas, '1 fail cas [1 2], :error :unavailable'), { cas: 'answered' }],
  ])('%s: %s', (pattern, verdict, text, options) => {
    const result = checkText(text, options);
    expect(result.verdict).toBe(verdict);
    if (pattern && options.cas === undefined) expect(result.text).toMatch(pattern);
    else if (options.cas === undefined) expect(result.text).not.toMatch(/compare-and-set/);
  });
});

describe('explanations', () => {
  it.each<[name: string, verdict: string, pattern: RegExp, text: string]>([
    [
      'a dequeue returns a value whose enqueue failed',
      'violated',
      /the only enqueue of 1 is recorded as failed/,
      toEdn(...failedEnqueue),
    ],
    [
      'a transaction read what another one failed to write',
      'violated',
      /the only write of 2 is recorded as failed/,
      toEdn(
        '0 invoke txn [[:w :x 2]]',
        '0 fail txn [[:w :x 2]]',
        '1 invoke txn [[:r :x nil]]',
        '1 ok txn [[:r :x 2]]',
      ),
    ],
    ['no client did anything', 'rejected', /nothing to check/, toEdn(':nemesis info start nil')],
    [
      'an unknown operation type',
      'rejected',
      /no operation|operation "refresh"/i,
      toEdn('0 invoke refresh nil', '0 ok refresh 3'),
    ],
  ])('%s', (_, verdict, pattern, text) => {
    const result = checkText(text);
    expect(result.verdict).toBe(verdict);
    expect(result.text).toMatch(pattern);
  });
  it('does not report a failed write if another write explains the value', () => {
    const text = toEdn(...failedEnqueue, '0 invoke enqueue 1', '0 ok enqueue 1');
    expect(checkText(text).text).not.toMatch(/recorded as failed/);
  });
});

it.each([
  ['a HAR file', '{"log": {"version": "1.2", "creator": {"name": "x"}, "entries": []}}'],
  ['packets from tcpdump', '10:00:00.000001 IP 10.0.0.1.41000 > 10.0.0.2.7000: Flags [S], seq 1\n'],
])('recognizes %s as an unsupported format', (formatName, text) => {
  expect(checkText(text)).toMatchObject({ verdict: 'rejected', text: expect.stringContaining(formatName) });
});

it.each([['p0 [1,0]\nsends\np1 [1,1]\nhears\n'], ['sends\np0 [1,0]\nhears\np1 [1,1]\n']])(
  'parses a log with array clocks and events on separate lines: %j',
  (text) => {
    expect(checkText(text).verdict).toBe('diagram');
  },
);
