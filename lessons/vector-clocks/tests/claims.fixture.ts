import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const erased = { type: 'count', status: 'wrong' } as const;
const siblings = { type: 'gauge', gauge: 'siblings' } as const;
const setDelay = (value: number) => [{ type: 'set', slider: 'delay', value }] as const;

export default {
  safeRows: ['vectors'],
  steps: {
    'older-plan-wins': [
      { quote: 'Ann’s and Bob’s', row: 'number', meter: { ...erased, clients: 'Ann' }, is: [48, 52] },
      { quote: 'Ann’s and Bob’s', row: 'number', meter: { ...erased, clients: 'Bob' }, is: [48, 52] },
      {
        quote: 'Cem wins every tie',
        script: setDelay(340),
        row: 'number',
        meter: { ...erased, clients: 'Cem' },
        is: [0, 0],
      },
      {
        quote: 'erases none, because it keeps concurrent plans as siblings',
        row: 'vectors',
        meter: erased,
        is: [0, 0],
        without: { row: 'number' },
      },
    ],
    'conflict-after-conflict': [
      { quote: 'Every plan', script: setDelay(340), row: 'vectors', meter: siblings, is: [99, 101] },
      {
        quote: 'because the next person chooses before it arrives',
        row: 'vectors',
        meter: siblings,
        is: [99, 101],
        without: { script: setDelay(180) },
      },
      { quote: 'keeping both on a tie erases no plan', row: 'ties', meter: erased, is: [0, 0] },
    ],
    'out-of-step': [
      { quote: 'The higher number won', row: 'ties', meter: erased, isTotal: true, is: [1, 3] },
      {
        quote: 'erased none, because a counter per writer shows which changes an author had seen',
        row: 'vectors',
        meter: erased,
        isTotal: true,
        is: [0, 0],
        without: { row: 'ties' },
      },
    ],
  },
} satisfies LessonClaims;
