import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const served = { type: 'count', status: 'right' } as const;
const afterOverload = (value: number) =>
  [{ type: 'set', slider: 'work', value: 200 }, 12, { type: 'set', slider: 'work', value }] as const;

export default {
  safeRows: ['budget', 'never'],
  steps: {
    'the-way-back': [
      {
        quote: 'Above 100 ms per request',
        script: [{ type: 'set', slider: 'work', value: 110 }],
        row: 'never',
        meter: served,
        is: [0, 0],
      },
      { quote: 'recovers at 90 ms', script: afterOverload(90), row: 'never', meter: served, is: [100, 100] },
      { quote: '30 ms', script: afterOverload(30), row: 'retries', meter: served, is: [100, 100] },
      {
        quote:
          'needs 30 ms, twice the normal speed, because only then can a request get through the long queue before its timeout',
        script: afterOverload(40),
        row: 'retries',
        meter: served,
        is: [0, 0],
        without: { params: { timeoutUs: 600_000, userTimeoutUs: 1_400_000 } },
      },
      {
        quote: 'retries refill the queue',
        script: afterOverload(40),
        row: 'retries',
        meter: served,
        is: [0, 0],
        without: { row: 'never' },
      },
    ],
    'lost-requests': [
      {
        quote: 'Retry budget',
        row: 'budget',
        meter: served,
        is: [60, 90],
        beats: 'never',
        condition: 'With this database',
      },
      {
        quote: 'because its retries overload the database',
        row: 'retries',
        meter: served,
        is: [0, 15],
        without: { params: { databaseWorkers: 4 } },
        condition: 'With this database',
      },
      {
        quote: 'gets stuck even after the loss ends',
        row: 'retries',
        meter: { type: 'ruined' },
        is: [100, 100],
      },
    ],
    'down-at-half-load': [
      {
        quote: 'but “One retry” stays down, because retries keep its queue full',
        row: 'retries',
        meter: served,
        is: [0, 0],
        without: { row: 'never' },
      },
      { quote: 'serves again', row: 'budget', meter: served, is: [100, 100] },
    ],
  },
} satisfies LessonClaims;
