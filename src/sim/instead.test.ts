import { describe, expect, it } from 'vitest';
import { insteadOf, nearest } from './instead';

describe('the name that was probably meant', () => {
  const nodes = ['manager', 'alice', 'bob', 'S1'];
  it.each([
    ['manger', 'manager'],
    ['mangaer', 'manager'],
    ['Alice', 'alice'],
    ['s1', 'S1'],
    ['bobb', 'bob'],
  ])('for %s is %s', (wrong, meant) => {
    expect(nearest(wrong, nodes)).toBe(meant);
  });
  it('is none where nothing is near', () => {
    expect(nearest('coordinator', nodes)).toBeNull();
    expect(insteadOf('coordinator', nodes)).toBe(' There are: manager, alice, bob, S1.');
  });
  it('is said before all there are', () => {
    expect(insteadOf('manger', nodes)).toBe(' Did you mean manager? There are: manager, alice, bob, S1.');
    expect(insteadOf('x', [])).toBe(' There are: none.');
  });
});
