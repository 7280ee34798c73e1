import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const extra = { type: 'gauge', gauge: 'surplus' } as const;
const early = { type: 'gauge', gauge: 'early' } as const;
/** The phone retries every 300 ms while it waits, so this also measures its wait. */
const retries = { type: 'gauge', gauge: 'repeats' } as const;
const wrong = { type: 'count', status: 'wrong' } as const;
const setWriteTime = (value: number) => ({ type: 'set', slider: 'work', value }) as const;
const crashSlowWrites = [
  setWriteTime(880),
  3,
  { type: 'crash', node: 'server' },
  { type: 'restart', node: 'server' },
] as const;

export default {
  safeRows: ['transaction'],
  steps: {
    'count-the-charges': [
      { quote: '$30', row: 'key-last', meter: extra, is: [200, 200] },
      {
        quote: 'charges three times, because three tries arrive before the key is saved',
        script: [setWriteTime(680)],
        row: 'key-last',
        meter: extra,
        is: [200, 200],
        without: { script: [setWriteTime(580)] },
      },
      {
        quote: 'just as many retries',
        row: 'transaction',
        meter: retries,
        is: [300, 300],
        equals: 'key-last',
      },
      { quote: 'charges once', row: 'transaction', meter: wrong, is: [0, 0] },
    ],
    'receipt-first': [
      { quote: 'Key first', row: 'transaction', meter: retries, is: [300, 300], beats: 'key-first' },
      {
        quote: 'but before the charge',
        script: [setWriteTime(480)],
        row: 'key-first',
        meter: early,
        is: [100, 100],
        without: { row: 'transaction' },
      },
      { quote: 'always means “paid”', row: 'transaction', meter: early, is: [0, 0] },
      {
        quote: 'The price is that Nora waits for the commit',
        row: 'transaction',
        meter: retries,
        is: [300, 300],
        without: { row: 'key-first' },
      },
    ],
    'three-prices': [
      {
        quote: 'gave a pizza away, because the crash came between its writes',
        script: crashSlowWrites,
        row: 'key-first',
        meter: wrong,
        isTotal: true,
        is: [2, 3],
        without: { script: [setWriteTime(880), 3] },
      },
      {
        quote: 'its unique index stops repeats',
        script: [setWriteTime(880)],
        row: 'transaction',
        meter: extra,
        is: [0, 0],
        without: { row: 'key-last' },
      },
      { quote: '“Key last” charged too much', row: 'key-last', meter: extra, is: [200, 200] },
      {
        quote: 'charged once, because it saves both writes or neither',
        script: crashSlowWrites,
        row: 'transaction',
        meter: wrong,
        isTotal: true,
        is: [0, 0],
        without: { row: 'key-first' },
      },
    ],
  },
} satisfies LessonClaims;
