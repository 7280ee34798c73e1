import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const falseAlarms = { type: 'gauge', gauge: 'falseAlarms' } as const;
const stuck = { type: 'count', status: 'unknown', clients: 'Orders' } as const;
/** The verdicts are judged twice per second. */
const outdated = { type: 'count', status: 'unsynced', clients: 'Verdicts' } as const;
const pause = (value: number) => [{ type: 'set', slider: 'pause', value }] as const;

export default {
  safeRows: [],
  steps: {
    // A pause of 3 s comes once in 14 orders. A gauge is per 100 outcomes, of which every second is an order.
    'who-pays-for-a-pause': [
      { quote: 'Stuck orders', row: 'long', meter: stuck, is: [20, 23] },
      { quote: 'a false alarm in every pause', row: 'short', meter: falseAlarms, is: [3, 4] },
      { quote: 'raises none in a pause of this length', row: 'long', meter: falseAlarms, is: [0, 0] },
      {
        quote: 'raises none in a pause of this length',
        script: pause(4500),
        row: 'long',
        meter: falseAlarms,
        is: [0, 0],
      },
      {
        quote: 'but more orders get stuck, because it keeps sending them to B',
        row: 'long',
        meter: stuck,
        is: [20, 23],
        without: { params: { readinessLimit: 2 } },
      },
    ],
    'stop-soon-report-late': [
      { quote: 'At most 2', row: 'both', meter: stuck, isTotal: true, is: [0, 1] },
      {
        quote: 'as few orders stuck as “Short limit”',
        row: 'both',
        meter: stuck,
        isTotal: true,
        is: [0, 1],
        equals: 'short',
      },
      {
        quote: 'because it stops them just as soon',
        row: 'both',
        meter: stuck,
        isTotal: true,
        is: [0, 1],
        without: { row: 'long' },
      },
      {
        quote: 'The price of tolerating pauses',
        row: 'both',
        meter: outdated,
        isTotal: true,
        is: [9, 10],
        without: { row: 'short' },
      },
      {
        quote: 'like “Long limit”, it reports a crash only after 10 misses',
        row: 'both',
        meter: outdated,
        isTotal: true,
        is: [9, 10],
        equals: 'long',
      },
    ],
    'dead-server-works': [
      {
        quote: 'tolerates pauses that fool “Short limit”',
        script: pause(4500),
        row: 'both',
        meter: falseAlarms,
        is: [0, 0],
        without: { row: 'short' },
      },
      { quote: 'no limit covers every pause', row: 'both', meter: falseAlarms, is: [2, 3] },
    ],
  },
} satisfies LessonClaims;
