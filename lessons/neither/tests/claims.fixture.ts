import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const paidTwice = { type: 'gauge', gauge: 'doubled' } as const;
const noAnswer = { type: 'gauge', gauge: 'unknown' } as const;
const paid = { type: 'gauge', gauge: 'silentDone' } as const;
const lateReceipts = [{ type: 'set', slider: 'delay', value: 150 }] as const;
const recognisesRetries = { params: { deduplication: 'with the work' } } as const;

export default {
  safeRows: ['once', 'wait'],
  steps: {
    'two-silences': [
      { quote: 'About 25 times', row: 'once', meter: paid, is: [17, 33] },
      { quote: 'About 75 payments get no answer', row: 'once', meter: noAnswer, is: [66, 84] },
      { quote: 'In about 25 of them, only the receipt got lost', row: 'wait', meter: paid, is: [17, 33] },
      {
        quote: 'The long timeout doesn’t help',
        row: 'wait',
        meter: { type: 'count', status: 'unknown' },
        is: [66, 84],
        equals: 'once',
        // If a receipt takes longer than the short timeout, the long one does help.
        condition: 'a lost message',
      },
      {
        quote: 'because a lost message never arrives',
        row: 'wait',
        meter: noAnswer,
        is: [66, 84],
        without: { script: lateReceipts },
      },
    ],
    'count-the-double-charges': [
      { quote: 'About 12 times', row: 'again', meter: paidTwice, is: [7, 19] },
      {
        quote: 'A retry gets Nora more receipts',
        row: 'once',
        meter: noAnswer,
        is: [66, 84],
        beats: 'again',
      },
      {
        quote: 'about 25 retries repeat a payment that was already charged',
        row: 'once',
        meter: paid,
        is: [17, 33],
      },
      { quote: 'Its price', row: 'again', meter: paidTwice, is: [7, 19], without: { row: 'once' } },
      {
        quote: 'because it can’t recognise a retry',
        row: 'again',
        meter: paidTwice,
        is: [7, 19],
        without: recognisesRetries,
      },
    ],
    'only-waiting': [
      {
        quote: 'because a late receipt looks like a lost one',
        row: 'again',
        meter: paidTwice,
        is: [100, 100],
        without: { script: [] },
      },
      {
        quote: 'A longer timeout helps only with late messages',
        row: 'wait',
        meter: noAnswer,
        is: [0, 0],
        without: { script: [{ type: 'set', slider: 'loss', value: 20 }] },
      },
      {
        quote: 'Retrying a payment is safe only if the service recognises the retry',
        row: 'again',
        meter: paidTwice,
        is: [100, 100],
        without: recognisesRetries,
      },
    ],
  },
} satisfies LessonClaims;
