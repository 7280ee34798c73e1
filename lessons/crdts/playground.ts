import { definePlayground } from '#/course/author';
import { listWithTombstones } from '#/protocols/or-set/running/shopping-list';

export default definePlayground({
  system: listWithTombstones,
  rows: [
    {
      id: 'later',
      label: 'Later list',
      rule: 'A phone keeps the list that was changed last.',
      params: { merge: 'last writer wins' },
    },
    {
      id: 'erase',
      label: 'Erasing',
      rule: 'An OR-set that erases its tombstones once the other phone is up to date.',
      params: { merge: 'observed-remove set', keepsTombstones: false },
    },
    {
      id: 'keep',
      label: 'OR-set',
      rule: 'A phone merges additions and deletions, and keeps its tombstones.',
      params: { merge: 'observed-remove set' },
    },
  ],
  sliders: ['delay', 'loss'],
  meters: [
    { type: 'wrong', label: 'undone' },
    { type: 'gauge', gauge: 'tombstones', label: 'stored' },
  ],
  goals: [
    {
      id: 'erase-and-survive',
      text: 'Does erasing always hurt? Make “Later list” undo a deletion that “Erasing” keeps.',
      hint: 'Cut the link for about 6 s, and then heal it.',
      conclusion: 'A tombstone is erased only once both phones have it, so an outage alone is safe.',
      needs: [
        { row: 'erase', tag: 'right' },
        { row: 'erase', tag: 'deletion', isSameRequest: true },
        { row: 'later', tag: 'wrong', isSameRequest: true },
      ],
      solution: [{ type: 'cut', link: 'K-S' }, 3, { type: 'heal', link: 'K-S' }],
    },
    {
      id: 'add-wins',
      text: 'Even “OR-set” can’t keep every edit. Make it undo a deletion of the flour.',
      hint: 'Cut the link. Let Sam re-add the flour, and let Kim delete it. Then heal the link.',
      conclusion: 'A CRDT decides conflicts in advance. Here, an addition beats a concurrent deletion.',
      needs: [{ row: 'keep', tag: 'add won' }],
      solution: [
        { type: 'cut', link: 'K-S' },
        { type: 'act', action: 'sam-re-adds' },
        1,
        { type: 'act', action: 'kim-deletes' },
        1,
        { type: 'heal', link: 'K-S' },
      ],
    },
    {
      id: 'worse-than-later',
      text: 'Make “Erasing” undo a deletion that both other lists keep.',
      hint: 'Delay one list, so that a deletion overtakes it.',
      conclusion: 'This OR-set knows an old addition only by its tombstone, so it must store that.',
      needs: [
        { row: 'erase', tag: 'returned' },
        { row: 'keep', tag: 'right', isSameRequest: true },
        { row: 'later', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'act', action: 'delay-list' }],
    },
  ],
});
