import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const lost = { type: 'gauge', gauge: 'lost' } as const;
const extra = { type: 'gauge', gauge: 'extra' } as const;
const unsold = { type: 'count', status: 'error' } as const;
const shipped = { type: 'count', status: 'right' } as const;
const outage = [{ type: 'crash', node: 'warehouse' }] as const;
const pileUp = [{ type: 'cut', link: 'shop-warehouse' }, 4, { type: 'crash', node: 'shop' }] as const;

export default {
  safeRows: ['ids'],
  steps: {
    'sell-through-an-outage': [
      {
        quote: 'Both',
        script: outage,
        row: 'outbox',
        meter: unsold,
        isTotal: true,
        is: [0, 0],
        equals: 'once',
      },
      {
        quote: 'lost every order that the warehouse missed',
        script: outage,
        row: 'once',
        meter: lost,
        is: [100, 100],
      },
      {
        quote: 'but loses none, because it keeps each “ship” until it’s confirmed',
        script: outage,
        row: 'outbox',
        meter: lost,
        isTotal: true,
        is: [0, 0],
        without: { params: { notification: 'after saving' } },
      },
      { quote: 'ships those lamps late', row: 'outbox', meter: shipped, is: [100, 100] },
    ],
    'worse-than-once': [
      { quote: '3 lamps', row: 'outbox', meter: extra, is: [199, 201] },
      {
        quote: '3 lamps, because the relay repeats “ship” twice before the first “confirm” is back',
        row: 'outbox',
        meter: extra,
        is: [199, 201],
        without: { params: { resendIntervalUs: 1_300_000 } },
      },
      {
        quote: 'but its warehouse recognises the order number, and sends one lamp',
        row: 'ids',
        meter: shipped,
        is: [100, 100],
        without: { params: { deduplicates: false } },
      },
    ],
    'three-in-one-crash': [
      {
        quote: 'one crash erased them all',
        row: 'retry',
        meter: { type: 'count', status: 'wrong' },
        isTotal: true,
        is: [3, 5],
        without: { script: [pileUp[0], 4, { type: 'repair' }] },
      },
      {
        quote: 'lost none, because its messages are on disk',
        row: 'ids',
        meter: { type: 'count', status: 'wrong' },
        isTotal: true,
        is: [0, 0],
        without: { params: { notification: 'after saving', retries: true } },
      },
      {
        quote: 'once the faults are over',
        script: [...pileUp, 2, { type: 'repair' }],
        row: 'ids',
        meter: shipped,
        is: [100, 100],
      },
    ],
  },
} satisfies LessonClaims;
