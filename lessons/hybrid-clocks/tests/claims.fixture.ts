import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const broken = { type: 'count', status: 'wrong' } as const;
const neverPaid = { type: 'count', status: 'error' } as const;
const future = { type: 'gauge', gauge: 'future' } as const;
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const cut = (link: string) => ({ type: 'cut', link }) as const;

export default {
  safeRows: ['hybrid', 'limit'],
  steps: {
    'fast-clock-free-pizza': [
      {
        quote: 'Baked, not paid',
        row: 'wall',
        meter: broken,
        is: [100, 100],
        // No order breaks if nothing is baked.
        without: { script: [cut('payment-kitchen'), set('skew', 100)] },
      },
      {
        quote: 'Every pizza is unpaid in some backup, because the clock’s error exceeds the message’s delay',
        script: [set('skew', 50)],
        row: 'wall',
        meter: broken,
        is: [100, 100],
        without: { script: [set('delay', 60), set('skew', 50)] },
      },
      {
        quote: 'breaks none, because Kitchen takes over Payment’s time',
        row: 'hybrid',
        meter: broken,
        is: [0, 0],
        without: { row: 'wall' },
      },
    ],
    'order-from-the-future': [
      { quote: 'All three', row: 'hybrid', meter: future, is: [100, 100], without: { row: 'wall' } },
      {
        quote: 'because Kitchen’s “ready” passes Payment’s time on',
        script: [set('skew', 300)],
        row: 'hybrid',
        meter: future,
        is: [100, 100],
        without: { script: [cut('kitchen-shop'), set('skew', 300)] },
      },
      { quote: 'A backup stays consistent', row: 'hybrid', meter: broken, is: [0, 0] },
      {
        quote: 'but lacks the latest orders',
        row: 'hybrid',
        meter: { type: 'count', status: 'unsynced' },
        is: [100, 100],
        without: { script: [] },
      },
    ],
    'reject-the-true-time': [
      {
        quote: 'because its own clock is slow',
        row: 'limit',
        meter: neverPaid,
        is: [100, 100],
        without: { script: [set('skew', 400)] },
      },
      {
        quote: 'The limit stops orders',
        row: 'limit',
        meter: neverPaid,
        is: [100, 100],
        without: { row: 'hybrid' },
      },
      {
        quote: 'until you repair that clock',
        script: [set('skew', -400), 6, set('skew', 0)],
        row: 'limit',
        meter: neverPaid,
        isTotal: true,
        is: [0, 0],
      },
      {
        quote: 'no clock can pull the others far ahead',
        script: [set('skew', 400)],
        row: 'limit',
        meter: future,
        is: [0, 0],
        without: { row: 'hybrid' },
      },
      { quote: 'keep every backup consistent', row: 'limit', meter: broken, is: [0, 0], equals: 'hybrid' },
    ],
  },
} satisfies LessonClaims;
