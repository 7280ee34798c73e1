import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const skipped = { type: 'gauge', gauge: 'skipped' } as const;
const extra = { type: 'gauge', gauge: 'extra' } as const;
const paidOnce = { type: 'count', status: 'right' } as const;
const rejected = { type: 'count', status: 'error' } as const;
/** Lets a full batch of 4 collect, and crashes its consumer at the first payment. */
const crashInBatch = [
  { type: 'crash', node: 'A' },
  { type: 'crash', node: 'B' },
  6,
  { type: 'restart', node: 'A' },
  { type: 'act', action: 'reboot' },
] as const;

export default {
  safeRows: ['transaction'],
  steps: {
    'too-slow-to-commit': [
      // No new refund is paid any more, and the extra payments go on.
      { quote: 'Again and again', row: 'last', meter: paidOnce, is: [0, 0] },
      {
        quote: 'pays the same batch again and again, because each owner is replaced before it commits',
        row: 'last',
        meter: extra,
        is: [75, 100],
        without: { params: { pollTimeoutUs: 6_000_000 } },
      },
      {
        quote: 'Smaller batches would end that',
        script: [set('work', 900), 20, set('batch', 2)],
        row: 'last',
        meter: extra,
        is: [0, 0],
      },
      { quote: '“Commit first” repeats nothing', row: 'first', meter: extra, is: [0, 0] },
      {
        quote: 'risks skipping refunds instead',
        script: crashInBatch,
        row: 'first',
        meter: skipped,
        isTotal: true,
        is: [3, 3],
        without: { row: 'last' },
      },
    ],
    'safe-and-still-slow': [
      { quote: 'It falls behind', row: 'transaction', meter: paidOnce, is: [54, 71] },
      {
        quote: 'pays each refund once and moves on, because the database knows how far the payments have got',
        row: 'transaction',
        meter: extra,
        is: [0, 0],
        without: { row: 'last' },
      },
      {
        quote: 'But it makes no consumer faster: both lags grow, until our broker rejects new refunds',
        row: 'transaction',
        meter: rejected,
        is: [29, 46],
        without: { script: [] },
      },
    ],
    'skipped-by-a-crash': [
      {
        quote: 'no consumer reads the unpaid rest again',
        script: crashInBatch,
        row: 'first',
        meter: skipped,
        isTotal: true,
        is: [3, 3],
      },
      {
        quote: 'skips nothing, because its offset moves only together with a payment',
        script: crashInBatch,
        row: 'transaction',
        meter: skipped,
        isTotal: true,
        is: [0, 0],
        without: { row: 'first' },
      },
    ],
  },
} satisfies LessonClaims;
