import { expect, it } from 'vitest';
import { ask, run } from './index';

it('a count is exact, a range, or at least one', () => {
  const lost = { type: 'dropped' } as const;
  expect(run.has(lost, 0)).toEqual({ count: lost, is: 0 });
  expect(run.has(lost, { atMost: 2 })).toEqual({ count: lost, atMost: 2 });
  expect(run.has(lost)).toEqual({ count: lost, atLeast: 1 });
});

it('each condition of a challenge stays with its check', () => {
  const must = { 'Bob reads 0': run.answers('bob-reads', 0), 'it is stale': run.breaks('linearizable') };
  expect(
    ask.challenge('id', 'Title', { goal: '', hints: [], solution: [], decoys: [], must }).target,
  ).toEqual({
    says: ['Bob reads 0', 'it is stale'],
    checks: [
      { operation: 'bob-reads', saw: 0 },
      { property: 'linearizable', holds: false },
    ],
  });
});

it('a measure is written in seconds, and checked in microseconds', () => {
  expect(run.measures('goodput', [0.5, 8], { atMost: 0 })).toEqual({
    measure: 'goodput',
    from: 500_000,
    to: 8_000_000,
    atMost: 0,
  });
});
