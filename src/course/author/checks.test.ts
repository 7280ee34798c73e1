import { expect, it } from 'vitest';
import { run } from './index';

it('counts events exactly, within a range, or at least once by default', () => {
  const lost = { type: 'dropped' } as const;
  expect(run.has(lost, 0)).toEqual({ count: lost, is: 0 });
  expect(run.has(lost, { atMost: 2 })).toEqual({ count: lost, atMost: 2 });
  expect(run.has(lost)).toEqual({ count: lost, atLeast: 1 });
});

it('converts the interval of a measure from seconds to microseconds', () => {
  expect(run.measures('goodput', [0.5, 8], { atMost: 0 })).toEqual({
    measure: 'goodput',
    from: 500_000,
    to: 8_000_000,
    atMost: 0,
  });
});
