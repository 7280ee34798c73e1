/** End-to-end tests of parsing and checking, on the realistic files in `cases/` and on inline variations. */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { modelNames } from '#/engine/checkers';
import { decodeText } from '#/engine/text-input/decode-text';
import { checkText } from './check-text.fixture';
import { expectedResults } from './expected-results.fixture';
import { parseInput } from './parse-input';
import type { ParseOptions } from './parse-options';

const casesDir = new URL('./cases/', import.meta.url);

function readCase(prefix: string): string {
  const file = readdirSync(casesDir).find((name) => name.startsWith(prefix));
  if (file === undefined) throw new Error(`There is no case ${prefix}.`);
  const decoded = decodeText(readFileSync(new URL(file, casesDir)));
  if (typeof decoded !== 'string') throw new Error(decoded.reason);
  return decoded;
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
    ['11-nil-after-write.edn', { nil: 'unknown' }, 'ok'],
    ['11-nil-after-write.log', { nil: 'unknown' }, 'ok'],
    ['33', { initial: 0 }, 'ok'],
    ['44', { initial: { x: 9, y: 4 } }, 'ok'],
    ['44', { initial: { x: 9 } }, 'violated'],
    ['48', { object: 'set' }, 'violated'],
    ['60', { initial: 0 }, 'ok'],
    ['63', { cas: 'nothing' }, 'ok'],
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

/** Expands shorthand operations such as "0 write 1" into an invocation and a completion each. */
const inSequence = (...operations: readonly string[]): readonly string[] =>
  operations.flatMap((op) => {
    const invocation = op.replace(/(read|get|dequeue) \[(\S+) .*/, '$1 [$2 nil]');
    return [invocation.replace(' ', ' invoke '), op.replace(' ', ' ok ')];
  });
const toNativeJson = (...ops: readonly object[]): string =>
  JSON.stringify(ops.map((op, i) => ({ process: 'a', start: 2 * i, end: 2 * i + 1, ...op })));

const nativeFailedCas = toNativeJson(
  { type: 'write', value: 1 },
  { type: 'cas', value: [1, 2], outcome: 'failed' },
);
const completedWrite = ['0 invoke write 1', '0 ok write 1'];
const invokedCas = [...completedWrite, '1 invoke cas [1 2]'];
const failedEnqueue = ['0 invoke enqueue 1', '0 fail enqueue 1', '1 invoke dequeue nil', '1 ok dequeue 1'];

describe('a failed compare-and-set', () => {
  it.each<[pattern: RegExp | null, verdict: string, text: string, options: ParseOptions]>([
    [/taken to have found another value/, 'violated', toLog(...invokedCas, '1 fail cas [1 2]'), {}],
    [/taken to have found another value/, 'ok', toLog(...invokedCas, '1 fail cas [1 2]'), { cas: 'nothing' }],
    // A compare-and-set that fails with an error had no effect, and reveals nothing about the value.
    [null, 'ok', toLog(...invokedCas, '1 fail cas [1 2]\t:unavailable'), {}],
    [null, 'ok', toLog(...invokedCas, '1 fail cas :timed-out'), {}],
    [null, 'ok', toLog(...invokedCas, '1 fail cas [1 2] :no-leader'), {}],
    [/without a reason.*may depend/, 'rejected', toEdn(...invokedCas, '1 fail cas [1 2]'), {}],
    [null, 'violated', toEdn(...invokedCas, '1 fail cas [1 2]'), { cas: 'answered' }],
    [null, 'ok', toEdn(...invokedCas, '1 fail cas [1 2], :error :unavailable'), { cas: 'answered' }],
    [/did not match/, 'violated', toLog(...invokedCas, '1 fail cas [1 2]\t[:precondition-failed "no"]'), {}],
    [/did not match/, 'violated', toEdn(...invokedCas, '1 fail cas [1 2], :error {:code 22}'), {}],
    [/not recognize.*may depend/, 'rejected', toEdn(...invokedCas, '1 fail cas [1 2], :error :nope'), {}],
    [null, 'violated', toEdn(...invokedCas, '1 fail cas [1 2], :error :nope'), { cas: 'answered' }],
    [/may depend/, 'rejected', nativeFailedCas, {}],
    [null, 'violated', nativeFailedCas, { cas: 'answered' }],
  ])('%s: %s', (pattern, verdict, text, options) => {
    const result = checkText(text, options);
    expect(result.verdict).toBe(verdict);
    if (pattern && options.cas === undefined) expect(result.text).toMatch(pattern);
    else if (options.cas === undefined) expect(result.text).not.toMatch(/compare-and-set/);
  });
});

describe('"no such key"', () => {
  const failRead = (error: string) => ['1 invoke read nil', `1 fail read nil, :error ${error}`];

  it.each([':key-does-not-exist', ':not-found', '[20 "gone"]', '{:type "error", :code 20}', '"NoSuchKey"'])(
    'as %s is right before a write, and wrong after it',
    (error) => {
      expect(checkText(toEdn(...failRead(error), ...completedWrite)).verdict).toBe('ok');
      const lostWrite = toEdn(...completedWrite, ...failRead(error));
      expect(checkText(lostWrite).verdict).toBe('violated');
      expect(checkText(lostWrite, { nil: 'unknown' }).verdict).toBe('ok');
    },
  );

  it('is also an answer in a log, and to a compare-and-set', () => {
    const log = toLog(...completedWrite, '1 invoke read nil', '1 fail read nil\t[:key-does-not-exist "no"]');
    expect(checkText(log).verdict).toBe('violated');
    const cas = ['1 invoke cas [3 4]', '1 fail cas [3 4], :error :key-does-not-exist'];
    expect(checkText(toEdn(...completedWrite, ...cas)).verdict).toBe('violated');
    expect(checkText(toEdn(...cas, ...completedWrite)).verdict).toBe('ok');
  });

  it.each([':timeout', ':node-not-found', '"leader not found"', '"20 ms passed"'])(
    'is not what %s says',
    (error) => {
      expect(checkText(toEdn(...completedWrite, ...failRead(error)))).toMatchObject({
        verdict: 'ok',
        text: expect.stringContaining('leaves out 1 read'),
      });
    },
  );
});

it.each([
  toEdn(...invokedCas, '1 fail cas [1 2], :error :unavailable', '2 invoke read nil', '2 info read nil'),
  toNativeJson({ type: 'write', value: 1, outcome: 'failed' }, { type: 'read', outcome: 'failed' }),
])('counts the failures that it leaves out (%#)', (text) => {
  expect(checkText(text).text).toMatch(/leaves out 1 read .* leaves out 1 operation/);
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

describe.each([
  ['EDN', toEdn],
  ['a log', toLog],
])('in %s', (_, format) => {
  it('infers keys from a compare-and-set written as [key expected new]', () => {
    expect(checkText(format(...inSequence('0 write [:x 1]', '0 cas [:x 1 2]'))).verdict).toBe('ok');
    expect(checkText(format(...inSequence('0 write [:x 1]', '0 cas [:y 1 2]'))).verdict).toBe('violated');
  });

  it.each<[name: string, verdict: string, events: readonly string[]]>([
    [
      'a sum that needs a failed add',
      'violated',
      ['0 invoke add 1', '0 fail add 1', ...inSequence('0 add 2', '1 read 1')],
    ],
    [
      'an element whose add failed',
      'violated',
      ['0 invoke add 1', '0 fail add 1', ...inSequence('1 read #{1}')],
    ],
    ['an add to another key', 'violated', inSequence('0 add [:x 1]', '1 read [:y 1]')],
    ['an add that timed out', 'unsupported', ['0 invoke add 1', '0 info add 1', ...inSequence('1 read 1')]],
    ['a stale sum', 'unsupported', inSequence('0 add 1', '0 add -3', '1 read -3')],
  ])('a read of %s is %s without an object type', (_name, verdict, events) => {
    const result = checkText(format(...events));
    expect(result.verdict).toBe(verdict);
    expect(result.text).not.toMatch(/may do this/);
  });

  it('assumes only program order if there are no invocations', () => {
    expect(
      checkText(format('0 ok txn [[:w :a 5]]', '1 ok txn [[:r :a nil]]'), { overlap: 'any' }).verdict,
    ).toBe('ok');
    expect(checkText(format('0 ok txn [[:w :a 5]]', '0 ok txn [[:r :a nil]]')).verdict).toBe('violated');
    expect(checkText(format('0 fail txn [[:w :a 5]]', '1 ok txn [[:r :a 5]]')).verdict).toBe('violated');
    expect(checkText(format('0 info txn [[:w :a 5]]', '1 ok txn [[:r :a 5]]')).verdict).toBe('ok');
    expect(checkText(format('0 ok write [:x 1]', '0 ok read [:y 1]')).text).toMatch(/may depend on it/);
  });
});

it('accepts a compare-and-set written as [key expected new] in native JSON', () => {
  const text = toNativeJson({ type: 'write', value: ['x', 1] }, { type: 'cas', value: ['x', 1, 2] });
  expect(checkText(text).verdict).toBe('ok');
});

it('accepts transactions without :f', () => {
  expect(checkText('{:process 0 :type :ok :value [[:w :a 5] [:r :a 5]]}').verdict).toBe('ok');
});

it('does not suggest parse options with which the text is also rejected', () => {
  const text = toEdn(...inSequence('0 cas [:x 1 2]', '0 write 3'));
  expect(parseInput(text)).toMatchObject({ ok: false, choices: [] });
});

describe('initial values per key', () => {
  it.each<[options: ParseOptions, operations: readonly string[]]>([
    [{ initial: { x: 9, y: 4 } }, ['0 read [:x 9]', '0 read [:y 4]', '0 read [:z nil]']],
    [{ initial: { 1: 9, 2: 4 } }, ['0 cas [1 9 10]', '0 read [2 4]']],
    [{ initial: { x: 'a', y: 'b' } }, ['0 append [:x "c"]', '0 get [:x "ac"]', '0 get [:y "b"]']],
    [{ initial: { x: 9, y: 4 }, object: 'counter' }, ['0 add [:x 1]', '0 read [:x 10]', '0 read [:y 4]']],
    [{ initial: { x: [1], y: [2] }, object: 'set' }, ['0 read [:x [1]]', '0 read [:y [2]]']],
    [{ initial: { x: [1], y: [2] } }, ['0 dequeue [:x 1]', '0 dequeue [:y 2]']],
    [{ initial: { x: true } }, ['0 release [:x nil]', '0 acquire [:y nil]']],
    [{ initial: { x: 9 } }, ['0 txn [[:r :x 9]]']],
    // Here the JSON object is the initial value of every key, not a map from keys to values.
    [{ initial: { n: 0 } }, ['0 read [:x {"n" 0}]', '0 read [:y {"n" 0}]']],
  ])('%j explains %j', (options, operations) => {
    const text = toEdn(...inSequence(...operations));
    expect(checkText(text, options).verdict).toBe('ok');
    for (const model of modelNames) expect(checkText(text, options, model).verdict).not.toBe('violated');
    expect(checkText(text, { ...options, initial: null }).verdict).toBe('violated');
  });

  it('does not apply the value of one key to another', () => {
    for (const model of modelNames.filter((name) => name !== 'convergent'))
      expect(checkText(readCase('44'), { initial: { x: 4, y: 9 } }, model).verdict).toBe('violated');
  });
});

describe('the hint about the initial value', () => {
  it.each<[initial: string | null, operations: readonly string[]]>([
    ['0', ['0 read [:x 0]', '1 write [:x 0]', '0 read [:y 0]']],
    ['0', ['0 cas [0 1]', '1 write 0']],
    ['0', ['0 read 0', '1 write 0', '1 write 1', '0 read 0']],
    ['[3]', ['0 dequeue 3', '1 enqueue 3']],
    ['5', ['0 add 1', '1 read 6']],
    ['{":x":0}', ['0 txn [[:r :x 0]]', '1 txn [[:w :x 0]]']],
    [null, ['0 write 1', '1 read 0', '0 write 0']],
    [null, ['0 write 0', '0 write 1', '1 read 0']],
  ])('suggests %s for %j', (initial, operations) => {
    const { verdict, text } = checkText(toEdn(...inSequence(...operations)));
    expect(verdict).toBe('violated');
    expect(/set the initial value to (\S+)[.,]/.exec(text)?.[1] ?? null).toBe(initial);
  });
});

it.each<[name: string, pattern: RegExp, transactions: readonly string[]]>([
  ['write skew', /may allow it/, ['[[:r :x nil] [:w :y 1]]', '[[:r :y nil] [:w :x 1]]']],
  ['a lost update', /lost update/, ['[[:w :x 1]]', '[[:r :x 1] [:w :x 2]]', '[[:r :x 1] [:w :x 3]]']],
  ['read skew', /forbids/, ['[[:w :x 1] [:w :y 1]]', '[[:r :x 1] [:r :y nil]]']],
  ['circular reads', /forbids/, ['[[:w :x 1] [:r :y 1]]', '[[:w :y 1] [:r :x 1]]']],
  [
    'a long fork',
    /forbids/,
    ['[[:w :x 1]]', '[[:w :y 1]]', '[[:r :x 1] [:r :y nil]]', '[[:r :x nil] [:r :y 1]]'],
  ],
  [
    'write skew with a write conflict',
    /forbids/,
    ['[[:r :x nil] [:w :y 1] [:w :z 1]]', '[[:r :y nil] [:w :x 1] [:w :z 2]]'],
  ],
])('says whether snapshot isolation allows %s', (_, pattern, transactions) => {
  const text = toEdn(...inSequence(...transactions.map((steps, process) => `${process} txn ${steps}`)));
  expect(checkText(text).text).toMatch(pattern);
});
