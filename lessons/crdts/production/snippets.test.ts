import { expect, it } from 'vitest';
import { UnionSet } from './broken';
import { OrSet } from './fixed';

function shareCheese() {
  const [kim, sam] = [new OrSet(), new OrSet()];
  kim.add('cheese');
  sam.merge(kim);
  return [kim, sam] as const;
}
const read = (list: OrSet) => ['cheese', 'ham'].filter((item) => list.has(item));

it('keeps a deletion that a union of the lists loses, in both directions and after a repeat', () => {
  const [kim, sam] = shareCheese();
  kim.remove('cheese');
  sam.add('ham');
  expect([...read(kim), ...read(sam)]).toEqual(['cheese', 'ham']);
  kim.merge(sam);
  kim.merge(sam);
  sam.merge(kim);
  expect([read(kim), read(sam)]).toEqual([['ham'], ['ham']]);
});

it('keeps an addition that the deletion has not seen', () => {
  const [kim, sam] = shareCheese();
  kim.remove('cheese');
  sam.add('cheese');
  kim.merge(sam);
  sam.merge(kim);
  expect([read(kim), read(sam)]).toEqual([['cheese'], ['cheese']]);
});

it('leaves two unions different after both have received a deletion, and then undoes it', () => {
  const [kim, sam] = [new UnionSet(), new UnionSet()];
  kim.add('cheese');
  sam.merge(kim);
  kim.remove('cheese');
  sam.merge(kim);
  expect([kim.has('cheese'), sam.has('cheese')]).toEqual([false, true]);
  kim.merge(sam);
  expect(kim.has('cheese')).toBe(true);
});
