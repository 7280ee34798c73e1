import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const lost = { type: 'gauge', gauge: 'lost' } as const;
const doubled = { type: 'gauge', gauge: 'doubled' } as const;
const shipped = { type: 'count', status: 'right' } as const;
const setLoss = (value: number) => [{ type: 'set', slider: 'loss', value }] as const;

export default {
  safeRows: [],
  steps: {
    'count-the-last-sales': [
      { quote: 'Fewer than 20', row: 'original', meter: shipped, isTotal: true, is: [0, 19] },
      {
        quote: 'stopped “No timeout” for good',
        script: [...setLoss(30), 60, { type: 'repair' }],
        row: 'original',
        meter: shipped,
        is: [0, 0],
      },
      {
        quote: 'goes on selling, because it frees its workers',
        row: 'timeout',
        meter: shipped,
        is: [38, 60],
        without: { params: { timeouts: false } },
      },
      { quote: 'a lost receipt leaves a paid order unshipped', row: 'timeout', meter: lost, is: [13, 29] },
    ],
    'retry-before-key': [
      { quote: '10 to 15', row: 'retry', meter: doubled, is: [8, 18] },
      {
        quote: 'At 30 % loss, 10 to 15 in 100 pay twice',
        row: 'retry',
        meter: doubled,
        is: [8, 18],
        without: { params: { tries: 1 } },
      },
      {
        quote: 'charges nobody twice, because Payments recognises the repeat',
        row: 'key',
        meter: doubled,
        is: [0, 0],
        without: { params: { deduplicates: false } },
      },
    ],
    'find-the-next-call': [
      {
        quote: 'no lost charge or receipt loses an order, or charges twice',
        script: setLoss(50),
        row: 'key',
        meter: { type: 'count', status: 'wrong' },
        is: [0, 0],
        without: { row: 'retry' },
      },
      {
        quote: 'The call to the warehouse is still sent only once',
        script: [{ type: 'cut', link: 'shop-warehouse' }],
        row: 'key',
        meter: lost,
        is: [95, 101],
        without: { params: { outbox: true } },
      },
    ],
  },
} satisfies LessonClaims;
