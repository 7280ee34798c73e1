import { definePlayground } from '#/course/author';
import { listWithTombstones } from '#/protocols/or-set/running/shopping-list';

const undone = { type: 'count', status: 'wrong', label: 'edits undone', singular: 'edit undone' } as const;
const tombstones = {
  type: 'gauge',
  gauge: 'tombstones',
  label: 'tombstones stored',
  singular: 'tombstone stored',
} as const;
const cut = { type: 'cut', link: 'K-S' } as const;
const heal = { type: 'heal', link: 'K-S' } as const;
const linkButton = {
  type: 'fault',
  label: 'Cut the link',
  repairLabel: 'Heal the link',
  changes: [cut],
} as const;

export default definePlayground({
  system: listWithTombstones,
  intro:
    'Kim and Sam edit a shopping list, and each phone resends its whole state until the other confirms it.',
  rows: [
    {
      id: 'later',
      label: 'Last writer wins',
      rule: 'A phone keeps the list that was changed last.',
      params: { merge: 'last writer wins' },
    },
    {
      id: 'erase',
      label: 'Garbage collection',
      rule: 'An OR-set that erases its tombstones when it hears that the other phone has them.',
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
  meters: [undone, tombstones],
  steps: [
    {
      id: 'whose-edits',
      guess: {
        facts:
          'Kim edits only cheese and pizza, and Sam only ham and sushi. While the link is cut, each makes two edits. Then it heals.',
        question: 'Whose edits does “Last writer wins” undo?',
        options: ['Nobody’s', 'One person’s', 'Both people’s'],
        answer: 1,
      },
      rows: ['later', 'keep'],
      meters: [undone],
      controls: [linkButton],
      text: 'Cut the link for about four edits, and then heal it.',
      hint: 'Cut the link for about four edits, and then heal it. In a longer cut, our repeating edits can cancel out.',
      needs: [
        { row: 'later', tag: 'wrong' },
        { row: 'keep', tag: 'right', isSameRequest: true },
      ],
      misses: [
        {
          row: 'later',
          tag: 'waiting',
          text: 'No list gets across now. Heal the link after about four edits.',
        },
      ],
      solution: [cut, 3.5, heal],
      conclusion:
        'The last person to edit before the lists meet wins. The other’s whole list is thrown away, although they edited different items. “OR-set” undid no edit, because it merges each addition and deletion separately.',
    },
    {
      id: 'cannot-erase',
      guess: {
        facts:
          'Tombstones take space, so a second OR-set erases them. Kim and Sam delete items during a long outage, and then the link heals. Messages stay in order.',
        question: 'In “Garbage collection”, which deleted items come back?',
        options: ['None', 'The oldest', 'All of them'],
        answer: 0,
      },
      rows: ['erase', 'keep'],
      controls: [linkButton],
      text: 'Cut the link, and watch the tombstones.',
      hint: 'Leave the link cut, until two items have been deleted.',
      needs: [
        { row: 'erase', tag: 'deletion' },
        { row: 'erase', tag: 'waiting', isSameRequest: true },
      ],
      count: 2,
      solution: [cut],
      followUp: {
        text: 'The phones can’t erase these tombstones yet. Now heal the link.',
        hint: 'Heal the link, so that the phones merge their lists.',
        needs: [
          { row: 'erase', tag: 'deletion' },
          { row: 'erase', tag: 'right', isSameRequest: true },
        ],
        solution: [heal],
      },
      conclusion:
        'No deleted item came back. A phone erases a tombstone only once the other phone has it, so tombstones pile up during an outage. Editing works offline, while garbage collection has to wait.',
    },
    {
      id: 'faster-link',
      rows: ['erase', 'keep'],
      controls: [{ type: 'slider', slider: 'delay' }],
      text: 'Change only the delay, and make a deleted item come back in “Garbage collection”.',
      hint: 'Set “Link delay” to 3 s. Wait until several lists are on their way, and then drag it down to 0.25 s.',
      needs: [
        { row: 'erase', tag: 'returned' },
        { row: 'keep', tag: 'right', isSameRequest: true },
      ],
      misses: [
        {
          row: 'erase',
          tag: 'deletion',
          text: 'A deletion must overtake an older list that is still on its way.',
        },
      ],
      solution: [
        { type: 'set', slider: 'delay', value: 3000 },
        4,
        { type: 'set', slider: 'delay', value: 250 },
      ],
      conclusion:
        'When the link got faster, newer messages overtook an old list. That list brought the item back, because its tombstone was erased too early. “OR-set” keeps its tombstones, so the order of messages doesn’t matter.',
    },
  ],
});
