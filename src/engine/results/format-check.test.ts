import { expect, it } from 'vitest';
import type { Check } from '#/engine/scenario/schema/check';
import { formatCheck, formatChecks } from './format-check';

const cases: readonly (readonly [Check, string])[] = [
  [{ facts: { response: 'timeout', charges: 1 } }, 'it ends with charges 1, response “timeout”'],
  [{ operation: 'alice-writes', outcome: 'ok' }, '“Alice writes”: succeeds'],
  [
    { operation: 'bob-reads', returned: 'red', outcome: 'ok' },
    '“Bob reads”: succeeds, and the reply is "red"',
  ],
  [{ number: 'pizzas', is: 29 }, 'the number “pizzas” is 29'],
  [{ number: 'pizzas', atLeast: 20, atMost: 30 }, 'the number “pizzas” is at least 20 and at most 30'],
  [{ count: { type: 'dropped' }, is: 0 }, 'it never happens that a message is dropped'],
  [
    { count: { type: 'sent', from: 'S4' as never, kind: 'RequestVote' }, is: 1 },
    'RequestVote from S4 is sent once',
  ],
  [
    { count: { type: 'late' }, atLeast: 2, atMost: 5 },
    'a late reply to a call arrives at least twice and at most 5 times',
  ],
  [
    {
      earlier: { type: 'persisted', node: 'S5' as never, key: 'vote', nth: 2 },
      later: { type: 'completed', op: 'alice-writes' as never },
    },
    'S5 writes “vote” to its disk for the second time, before “Alice writes” ends',
  ],
  [
    { count: { type: 'dropped', reason: 'loss' as never }, is: 2 },
    'a message is dropped (reason loss) twice',
  ],
  [
    {
      earlier: { type: 'delivered', to: 'Cem' as never, kind: 'post', contains: 'Yes.' },
      later: { type: 'persisted', node: 'Cem' as never, key: 'screen', contains: 'Yes.' },
    },
    'post with “Yes.” to Cem is delivered, before Cem writes “Yes.” to its “screen”',
  ],
  [{ node: 'a' as never, list: 'log', length: 11 }, 'the log of a has length 11'],
  [{ property: 'linearizable', holds: false }, '“linearizable” doesn’t hold'],
];

it.each(cases)('formats %j', (check, expected) => {
  expect(formatCheck(check)).toBe(expected);
});

it('groups satisfied and violated properties, after the other checks', () => {
  const satisfied = ['election safety', 'log matching'].map((property) => ({ property, holds: true }));
  const checks = [{ property: 'linearizable', holds: false }, ...satisfied, { facts: { owner: 'Ann' } }];
  expect(formatChecks(checks)).toBe(
    'it ends with owner “Ann”; “election safety” and “log matching” hold; “linearizable” doesn’t hold',
  );
  expect(formatChecks(checks.slice(0, 1))).toBe('“linearizable” doesn’t hold');
});
