import { expect, it } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

const withPizza = { lastTerm: 2, length: 2 };
const longButOld = { lastTerm: 1, length: 3 };

it('only the broken version votes for a longer log of an earlier term', () => {
  expect(broken.mayVoteFor(longButOld, withPizza)).toBe(true);
  expect(fixed.mayVoteFor(longButOld, withPizza)).toBe(false);
});

it('the fixed version refuses a shorter log of the same term', () => {
  expect(fixed.mayVoteFor({ lastTerm: 2, length: 1 }, withPizza)).toBe(false);
});

it('the fixed version votes for an equal log, and for a shorter one of a later term', () => {
  expect(fixed.mayVoteFor(withPizza, withPizza)).toBe(true);
  expect(fixed.mayVoteFor(withPizza, longButOld)).toBe(true);
});
