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
      conclusion: 'This list erases only what both phones have seen, so an outage alone does no harm.',
      needs: [
        { row: 'erase', tag: 'right' },
        { row: 'erase', tag: 'deletion', isSameRequest: true },
        { row: 'later', tag: 'wrong', isSameRequest: true },
      ],
      solution: [{ type: 'cut', link: 'K-S' }, 3, { type: 'heal', link: 'K-S' }],
    },
    {
      id: 'cannot-erase',
      text: '“Erasing” should save space. Keep its phones apart until one stores three tombstones.',
      hint: 'Crash Sam’s phone, and let Kim delete the flour. Then wait for two more of her deletions.',
      conclusion: 'A phone can edit alone, but it can’t erase until it hears from the other phone.',
      needs: [{ row: 'erase', tag: 'piled up' }],
      solution: [
        { type: 'crash', node: 'S' },
        { type: 'act', action: 'kim-deletes' },
      ],
    },
    {
      id: 'faster-link',
      text: 'Can a better network do harm? Change only the delay, and make “Erasing” undo a deletion.',
      hint: 'Raise the delay to 3 s, and wait for a few edits. Then lower it all the way. You may need two tries.',
      conclusion: 'A new list overtook an old one. “OR-set” is safe, because it stores its tombstones.',
      needs: [
        { row: 'erase', tag: 'returned' },
        { row: 'keep', tag: 'right', isSameRequest: true },
      ],
      solution: [
        { type: 'set', slider: 'delay', value: 3000 },
        4,
        { type: 'set', slider: 'delay', value: 250 },
      ],
    },
  ],
});
