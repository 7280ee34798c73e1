/** More of the kinds of which `cases` holds one file each: what people record, and the right answer. */

import { describe, expect, it } from 'vitest';
import { answerTo } from './answer.fixture';
import type { Wishes } from './wishes';

/** `process type f value`, as Jepsen prints events: "0 ok write 1". */
const events = (...lines: readonly string[]): readonly string[][] =>
  lines.map((line) => {
    const [process = '', type = '', f = '', ...value] = line.split(' ');
    return [process, `:${type}`, `:${f}`, value.join(' ')];
  });
const edn = (...lines: readonly string[]): string =>
  events(...lines)
    .map(([process, type, f, value]) => `{:process ${process}, :type ${type}, :f ${f}, :value ${value}}`)
    .join('\n');
const log = (...lines: readonly string[]): string =>
  events(...lines)
    .map((event) => `INFO  jepsen.util - ${event.join('\t')}`)
    .join('\n');

const wrote = ['0 invoke write 1', '0 ok write 1'];
const triedToSwap = [...wrote, '1 invoke cas [1 2]'];
const queued = ['0 invoke enqueue 1', '0 fail enqueue 1', '1 invoke dequeue nil', '1 ok dequeue 1'];

describe('a compare-and-set that failed', () => {
  it.each<[says: RegExp | null, verdict: string, text: string, wishes: Wishes]>([
    [/taken to have found another value/, 'violated', log(...triedToSwap, '1 fail cas [1 2]'), {}],
    [/taken to have found another value/, 'ok', log(...triedToSwap, '1 fail cas [1 2]'), { cas: 'nothing' }],
    // With a reason it did not happen, and says nothing of the value.
    [null, 'ok', log(...triedToSwap, '1 fail cas [1 2]\t:unavailable'), {}],
    [null, 'ok', log(...triedToSwap, '1 fail cas :timed-out'), {}],
    [null, 'ok', log(...triedToSwap, '1 fail cas [1 2] :no-leader'), {}],
    [/were? passed over|was passed over/, 'ok', edn(...triedToSwap, '1 fail cas [1 2]'), {}],
    [null, 'violated', edn(...triedToSwap, '1 fail cas [1 2]'), { cas: 'answered' }],
    [null, 'ok', edn(...triedToSwap, '1 fail cas [1 2], :error :unavailable'), { cas: 'answered' }],
  ])('%s: %s', (says, verdict, text, wishes) => {
    const answer = answerTo(text, wishes);
    expect(answer.verdict).toBe(verdict);
    if (says && wishes.cas === undefined) expect(answer.says).toMatch(says);
    else if (wishes.cas === undefined) expect(answer.says).not.toMatch(/compare-and-set/);
  });
});

describe('evidence', () => {
  it.each<[name: string, verdict: string, says: RegExp, text: string]>([
    [
      'a queue gave out what was never put in',
      'violated',
      /the only enqueue of 1 is recorded as failed/,
      edn(...queued),
    ],
    [
      'a transaction read what another one failed to write',
      'violated',
      /the only write of 2 is recorded as failed/,
      edn(
        '0 invoke txn [[:w :x 2]]',
        '0 fail txn [[:w :x 2]]',
        '1 invoke txn [[:r :x nil]]',
        '1 ok txn [[:r :x 2]]',
      ),
    ],
    ['no client did anything', 'refused', /nothing to judge/, edn(':nemesis info start nil')],
    [
      'an operation that nobody knows',
      'refused',
      /no operation|operation "refresh"/i,
      edn('0 invoke refresh nil', '0 ok refresh 3'),
    ],
  ])('%s', (_, verdict, says, text) => {
    const answer = answerTo(text);
    expect(answer.verdict).toBe(verdict);
    expect(answer.says).toMatch(says);
  });
  it('does not blame a failed operation where another one may have left the value', () => {
    const text = edn(...queued, '0 invoke enqueue 1', '0 ok enqueue 1');
    expect(answerTo(text).says).not.toMatch(/recorded as failed/);
  });
});

it.each([
  ['a HAR file', '{"log": {"version": "1.2", "creator": {"name": "x"}, "entries": []}}'],
  ['packets from tcpdump', '10:00:00.000001 IP 10.0.0.1.41000 > 10.0.0.2.7000: Flags [S], seq 1\n'],
])('knows %s by name', (called, text) => {
  expect(answerTo(text)).toMatchObject({ verdict: 'refused', says: expect.stringContaining(called) });
});

it.each([['p0 [1,0]\nsends\np1 [1,1]\nhears\n'], ['sends\np0 [1,0]\nhears\np1 [1,1]\n']])(
  'draws a log whose clocks are lists, its events on lines of their own: %j',
  (text) => {
    expect(answerTo(text).verdict).toBe('drawn');
  },
);
