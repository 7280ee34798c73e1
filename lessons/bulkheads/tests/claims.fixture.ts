import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const orders = { type: 'count', status: 'right', clients: 'Orders' } as const;
const reviews = { type: 'count', status: 'right', clients: 'Reviews' } as const;
const served = { type: 'count', status: 'right' } as const;
const setTime = (value: number) => [{ type: 'set', slider: 'time', value }] as const;
const setLoss = (value: number) => ({ type: 'set', slider: 'loss', value }) as const;
const afterLoss = [setLoss(30), 30, setLoss(0)];

export default {
  // No shop gives a wrong answer. Leaked workers stop only the reviews, which are too few to ruin a run.
  safeRows: ['timeout', 'bulkhead', 'both'],
  steps: {
    'before-the-timeout': [
      { quote: '2.7 s', script: setTime(2200), row: 'timeout', meter: orders, is: [100, 100] },
      {
        quote:
          'Orders already fail at 2.7 s, before any call times out, because reviews and orders then need more workers than the shop has',
        row: 'timeout',
        meter: orders,
        is: [85, 90],
        without: { params: { workers: 7 } },
      },
      {
        quote: 'rejects no order, however slow Reviews gets',
        script: setTime(4200),
        row: 'both',
        meter: orders,
        is: [100, 100],
      },
    ],
    'idle-behind-the-wall': [
      { quote: 'Only Shared pool', row: 'timeout', meter: served, is: [100, 100], beats: 'both' },
      {
        quote: 'From 1.7 to 2.2 s, only “Shared pool” serves everyone',
        script: setTime(2200),
        row: 'timeout',
        meter: served,
        is: [100, 100],
        beats: 'both',
      },
      {
        quote: 'rejects some reviews, because they need more than their share, and can’t borrow idle workers',
        row: 'both',
        meter: reviews,
        is: [75, 75],
        without: { params: { layout: 'shared' } },
      },
      {
        quote: 'its orders survive any slowdown',
        script: setTime(4200),
        row: 'both',
        meter: orders,
        is: [100, 100],
        without: { row: 'timeout' },
      },
    ],
    'leak-the-workers': [
      {
        quote: 'the reviews stay down, because each lost message blocked a worker for ever',
        script: afterLoss,
        row: 'bulkhead',
        meter: reviews,
        is: [0, 0],
        without: { row: 'both' },
      },
      { quote: 'they come back', script: afterLoss, row: 'both', meter: reviews, is: [100, 100] },
      {
        quote: 'protected every order',
        script: [setLoss(50)],
        row: 'bulkhead',
        meter: orders,
        is: [100, 100],
        equals: 'both',
      },
    ],
  },
} satisfies LessonClaims;
