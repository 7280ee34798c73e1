import { expect, it } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

const CONFIRMED = 25;
const stale = { isUp: true, term: 2, stored: CONFIRMED - 5 };
const current = { isUp: true, term: 2, stored: CONFIRMED };
const silent = { ...current, isUp: false };

it('only the broken version promotes a replica that lacks confirmed writes', () => {
  expect(broken.choose([stale, current])).toBe(stale);
  expect(fixed.choose([stale, current], 1)).toBe(current);
});

it('the fixed version skips an old primary whose longer log was never confirmed', () => {
  const oldPrimary = { isUp: true, term: 1, stored: CONFIRMED + 3 };
  expect(fixed.choose([oldPrimary, current], 1)).toBe(current);
});

it('only the fixed version refuses if the one replica with the writes is silent', () => {
  expect(broken.choose([stale, silent])).toBe(stale);
  expect(() => fixed.choose([stale, silent], 1)).toThrow('May lose writes');
});

it('the fixed version tolerates a silent replica if commits wait for two', () => {
  expect(fixed.choose([stale, silent, current], 2)).toBe(current);
});

it('the fixed version refuses under asynchronous replication', () => {
  expect(() => fixed.choose([stale, stale], 0)).toThrow('May lose writes');
});

it.each([{ term: Number.NaN }, { stored: undefined }, { stored: null }])(
  'the fixed version counts a replica with %o as silent',
  (missing) => {
    expect(() => fixed.choose([stale, { ...current, ...missing } as never], 1)).toThrow('May lose writes');
  },
);

it('the fixed version refuses if the number of acknowledgements is missing', () => {
  expect(() => fixed.choose([stale, silent], undefined as never)).toThrow('May lose writes');
});
