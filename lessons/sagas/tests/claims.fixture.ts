import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const stranded = { type: 'gauge', gauge: 'stranded' } as const;
const undoing = { type: 'count', status: 'unsynced' } as const;
const outage = [{ type: 'crash', node: 'hotel' }] as const;
const setDelay = (value: number) => ({ type: 'set', slider: 'delay', value }) as const;

export default {
  safeRows: ['saga'],
  steps: {
    'count-the-leftovers': [
      { quote: 'About 40', row: 'no-undo', meter: stranded, is: [30, 49] },
      {
        quote: 'At 20 % loss, about 40 trips in 100 leave a booking',
        row: 'no-undo',
        meter: stranded,
        is: [30, 49],
      },
      {
        quote: 'Trips fail in “Saga” too',
        row: 'saga',
        meter: { type: 'count', status: 'right' },
        is: [31, 51],
      },
      {
        quote: 'but nothing stays booked for good, because it cancels them',
        row: 'saga',
        meter: stranded,
        is: [0, 0],
        without: { params: { compensates: false } },
      },
    ],
    'hold-the-seats': [
      {
        quote: 'When the hotel is back',
        script: outage,
        row: 'saga',
        meter: undoing,
        isTotal: true,
        is: [4, 6],
      },
      {
        quote: 'because this saga cancels a seat only after the hotel has confirmed the room’s “cancel”',
        script: outage,
        row: 'saga',
        meter: undoing,
        isTotal: true,
        is: [4, 6],
        // The site then sends the hotel no “cancel”.
        without: { params: { compensatesInDoubt: false } },
      },
      { quote: 'Then it frees them all', row: 'saga', meter: stranded, isTotal: true, is: [0, 0] },
      {
        quote: 'Then it frees them all',
        row: 'saga',
        meter: { type: 'count', status: 'right' },
        is: [100, 100],
      },
      {
        quote: '“No compensation” never does',
        script: outage,
        row: 'no-undo',
        meter: stranded,
        is: [100, 100],
      },
    ],
    'faster-is-worse': [
      {
        quote: 'The link got faster, so a “cancel” overtook its “book”',
        row: 'undo',
        meter: stranded,
        isTotal: true,
        is: [1, 1],
        without: { script: [setDelay(1600)] },
      },
      {
        quote: 'leaves no room booked, because the hotel’s tombstone stops the late “book”',
        row: 'saga',
        meter: stranded,
        isTotal: true,
        is: [0, 0],
        without: { params: { remembersCompensations: false } },
      },
    ],
  },
} satisfies LessonClaims;
