import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const undone = { type: 'count', status: 'wrong' } as const;
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const cut = { type: 'cut', link: 'K-S' } as const;
const heal = { type: 'heal', link: 'K-S' } as const;
const deleteFlour = { type: 'act', action: 'kim-deletes' } as const;
const overtake = [set('delay', 3000), 4, set('delay', 250), deleteFlour] as const;

export default {
  // No fault alone undoes its edits. That takes a deletion and a concurrent addition of the same item.
  safeRows: ['keep'],
  steps: {
    'whose-edits': [
      // Each person has made two of these four edits.
      {
        quote: 'One person’s',
        script: [cut, 4, heal],
        row: 'later',
        meter: undone,
        isTotal: true,
        is: [1, 2],
      },
      {
        quote: 'undid no edit, because it merges each addition and deletion separately',
        script: [cut, 4, heal],
        row: 'keep',
        meter: undone,
        isTotal: true,
        is: [0, 0],
        without: { row: 'later' },
      },
    ],
    'cannot-erase': [
      { quote: 'None', script: [cut, 40, heal], row: 'erase', meter: undone, isTotal: true, is: [0, 0] },
      {
        quote: 'Editing works offline',
        script: [cut],
        row: 'erase',
        meter: { type: 'count', status: 'error' },
        isTotal: true,
        is: [0, 0],
      },
    ],
    'faster-link': [
      {
        quote: 'newer messages overtook an old list',
        script: overtake,
        row: 'erase',
        meter: undone,
        isTotal: true,
        is: [1, 3],
        without: { script: [set('delay', 3000), 4, deleteFlour] },
      },
      {
        quote: 'because its tombstone was erased too early',
        script: overtake,
        row: 'erase',
        meter: undone,
        isTotal: true,
        is: [1, 3],
        without: { row: 'keep' },
      },
      {
        quote: 'the order of messages doesn’t matter',
        script: overtake,
        row: 'keep',
        meter: undone,
        isTotal: true,
        is: [0, 0],
      },
    ],
  },
} satisfies LessonClaims;
