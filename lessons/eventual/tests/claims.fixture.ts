import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const undone = { type: 'count', status: 'wrong' } as const;
const synced = { type: 'count', status: 'right' } as const;
const wait = { type: 'wait' } as const;
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const cut = { type: 'cut', link: 'K-S' } as const;
const heal = { type: 'heal', link: 'K-S' } as const;
/** A claim counts only what begins with its last change, so the lost edit is made at that moment. */
const loseLastEdit = [set('edits', 0), 2, cut, { type: 'act', action: 'kim-deletes' }, heal] as const;

export default {
  // No fault alone undoes their edits. That takes a deletion and a concurrent addition of the same item.
  safeRows: ['once', 'both'],
  steps: {
    'bring-an-item-back': [
      { quote: 'Above 2 s', script: [set('delay', 2000)], row: 'last', meter: undone, is: [0, 0] },
      { quote: 'Above 2 s', script: [set('delay', 3000)], row: 'last', meter: undone, is: [24, 26] },
      {
        quote: 'because the other person edits before the list arrives',
        script: [set('delay', 2250)],
        row: 'last',
        meter: undone,
        is: [24, 26],
        without: { script: [set('edits', 20), set('delay', 2250)] },
      },
      { quote: 'keeps both people’s edits', row: 'both', meter: synced, is: [100, 100] },
    ],
    'arrive-without-resend': [
      { quote: 'It arrives late', row: 'once', meter: synced, is: [98, 100] },
      {
        quote: 'Resending shortens the average wait',
        script: [set('loss', 50)],
        row: 'once',
        meter: wait,
        is: [1800, 4500],
        beats: 'both',
      },
      {
        quote: 'but neither app can promise a deadline',
        script: [set('loss', 50)],
        row: 'both',
        meter: wait,
        is: [1100, 2500],
        without: { script: [] },
      },
    ],
    'stay-different': [
      {
        quote: 'still differ',
        script: loseLastEdit,
        row: 'once',
        meter: { type: 'count', status: 'unsynced' },
        isTotal: true,
        is: [1, 1],
      },
      {
        quote: 'converges, because it sends a list until it is confirmed',
        script: loseLastEdit,
        row: 'both',
        meter: synced,
        isTotal: true,
        is: [1, 1],
        without: { row: 'once' },
      },
    ],
  },
} satisfies LessonClaims;
