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
    { type: 'count', status: 'wrong', label: 'undone' },
    { type: 'gauge', gauge: 'tombstones', label: 'stored' },
  ],
  steps: [
    {
      id: 'erase-and-survive',
      text: 'Make a deleted item come back in “Later list”, but not in “Erasing”.',
      hint: 'Cut the link for about 6 s, and then heal it.',
      conclusion: '“Erasing” erases only what both phones have seen, so an outage alone does no harm.',
      needs: [
        { row: 'later', tag: 'wrong' },
        { row: 'erase', tag: 'right', isSameRequest: true },
        { row: 'erase', tag: 'deletion', isSameRequest: true },
      ],
      solution: [{ type: 'cut', link: 'K-S' }, 3, { type: 'heal', link: 'K-S' }],
    },
    {
      id: 'cannot-erase',
      text: 'Keep the phones in “Erasing” apart, until one stores three tombstones.',
      hint: 'Crash Sam’s phone, and press “Kim deletes flour”. Then wait for two more of her deletions.',
      conclusion: 'A phone can edit alone, but it can’t erase until it hears from the other phone.',
      needs: [{ row: 'erase', tag: 'piled up' }],
      solution: [
        { type: 'crash', node: 'S' },
        { type: 'act', action: 'kim-deletes' },
      ],
    },
    {
      id: 'faster-link',
      text: 'Change only the delay, and make a deleted item come back in “Erasing”.',
      hint: 'Set “Link delay” to 3 s. After about 8 s, drag it down to 0.25 s. You may need two tries.',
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
