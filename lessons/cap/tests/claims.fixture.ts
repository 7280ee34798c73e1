import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const wrong = { type: 'count', status: 'wrong' } as const;
const served = { type: 'count', status: 'right' } as const;
const setDelay = (value: number) => [{ type: 'set', slider: 'delay', value }] as const;

export default {
  safeRows: ['majority', 'all'],
  steps: {
    'who-pays': [
      { quote: 'Both', row: 'any', meter: { ...wrong, clients: 'Bob' }, is: [50, 100] },
      {
        quote: 'because each side misses the other’s payments',
        row: 'any',
        meter: { ...wrong, clients: 'Alice' },
        is: [50, 100],
        without: { script: [] },
      },
      { quote: '“Majority quorum” gives no wrong balance', row: 'majority', meter: wrong, is: [0, 0] },
      {
        quote: 'Its price is that Bob is refused',
        row: 'majority',
        meter: { type: 'count', status: 'error', clients: 'Bob' },
        is: [100, 100],
        without: { row: 'any' },
      },
      {
        quote: 'Alice is still served',
        row: 'majority',
        meter: { ...served, clients: 'Alice' },
        is: [100, 100],
      },
    ],
    'slow-links': [
      { quote: 'Majority quorum', script: setDelay(80), row: 'majority', meter: served, is: [100, 100] },
      {
        quote: 'stops serving at 90 ms',
        script: setDelay(90),
        row: 'majority',
        meter: served,
        is: [0, 0],
        without: { row: 'any' },
        condition: 'With these times',
      },
      {
        quote: 'but never shows a wrong balance',
        row: 'majority',
        meter: wrong,
        is: [0, 0],
        without: { row: 'any' },
      },
      { quote: 'wrong from 330 ms on', script: setDelay(320), row: 'any', meter: wrong, is: [0, 0] },
      { quote: 'wrong from 330 ms on', script: setDelay(330), row: 'any', meter: wrong, is: [50, 110] },
    ],
    'forget-a-payment': [
      {
        quote: 'but the last writer won, and other changes are forgotten',
        row: 'any',
        meter: { type: 'gauge', gauge: 'forgotten' },
        isTotal: true,
        is: [1, 8],
        without: { row: 'majority' },
      },
      { quote: 'forgot none', row: 'majority', meter: { type: 'gauge', gauge: 'forgotten' }, is: [0, 0] },
    ],
  },
} satisfies LessonClaims;
