/** The rules for merging, by themselves: every pair of offline edits, merged in every order. */

import { expect, it } from 'vitest';
import { added, first, itemsOf, MERGES, type Merge, merged, type Payload, removed } from './payload';

type Edit = readonly ['add' | 'remove', string];

const single: readonly Edit[] = ['milk', 'eggs'].flatMap((item): Edit[] => [
  ['add', item],
  ['remove', item],
]);
/** One or two edits. */
const edits: readonly (readonly Edit[])[] = single.flatMap((edit) => [
  [edit],
  ...single.map((then) => [edit, then]),
]);

/** What a device holds after its edits, which take turns with those of the others. */
const after = (by: string, place: number, made: readonly Edit[]): Payload =>
  made.reduce((list, [f, item], i) => {
    const last = { at: 1 + place + 3 * i, by };
    return (f === 'add' ? added : removed)(list, item, last).next;
  }, first('milk'));

function countWrong(rule: Merge) {
  const count = { pairs: 0, lost: 0, back: 0 };
  for (const a of edits) {
    for (const b of edits) {
      const items = itemsOf(merged(rule, after('a', 0, a), after('b', 1, b)));
      const lasts = ['milk', 'eggs'].map((item) => ({
        item,
        fs: [a, b].map((made) => made.findLast((edit) => edit[1] === item)?.[0]),
      }));
      count.pairs++;
      if (lasts.some(({ fs, item }) => fs.includes('add') && !items.includes(item))) count.lost++;
      const isBack = ({ fs, item }: (typeof lasts)[number]) =>
        fs.includes('remove') && !fs.includes('add') && items.includes(item);
      if (lasts.some(isBack)) count.back++;
    }
  }
  return count;
}

it('only the observed-remove set loses nothing and brings nothing back', () => {
  expect(countWrong('last writer wins')).toMatchObject({ pairs: 400, lost: 124 });
  expect(countWrong('grow-only set')).toEqual({ pairs: 400, lost: 0, back: 84 });
  expect(countWrong('two-phase set').lost).toBeGreaterThan(0);
  expect(countWrong('observed-remove set')).toEqual({ pairs: 400, lost: 0, back: 0 });
});

it.each(MERGES)('%s: order, grouping and copies make no difference', (rule) => {
  const merge = (a: Payload, b: Payload) => merged(rule, a, b);
  for (const x of single) {
    for (const y of single) {
      for (const z of single) {
        const [a, b, c] = [after('a', 0, [x]), after('b', 1, [y]), after('c', 2, [z])];
        expect(merge(b, a)).toEqual(merge(a, b));
        expect(merge(a, merge(b, c))).toEqual(merge(merge(a, b), c));
        expect(merge(merge(a, b), b)).toEqual(merge(a, b));
      }
    }
  }
});
