import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const rejected = { type: 'gauge', gauge: 'rejected' } as const;
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const drop = { type: 'act', action: 'drop' } as const;

// A request is one second here, so a rate is per 10 drops.
export default {
  safeRows: [],
  steps: {
    'twice-the-crowd': [
      {
        quote: 'it rejects 5 calls',
        script: [set('crowd', 10)],
        row: 'fixed',
        meter: rejected,
        is: [50, 50],
      },
      { quote: '6 times as many', row: 'fixed', meter: rejected, is: [300, 300] },
      {
        quote:
          'With 20 phones, each drop costs “Fixed wait” 15 + 10 + 5 rejections, because the rejected phones return together',
        row: 'fixed',
        meter: rejected,
        is: [300, 300],
        without: { params: { backoff: 'full jitter', backoffBaseUs: 2_000_000 } },
      },
      { quote: 'about 15: nearly all of its retries get in', row: 'jitter', meter: rejected, is: [150, 160] },
    ],
    'return-without-a-flood': [
      { quote: 'Almost none', row: 'jitter', meter: rejected, isTotal: true, is: [0, 4] },
      {
        quote: 'because its retries spread out during the outage',
        row: 'jitter',
        meter: rejected,
        isTotal: true,
        is: [0, 4],
        without: { params: { backoff: 'exponential' } },
      },
      {
        quote: 'backoff begins only after a failed call',
        script: [drop],
        row: 'jitter',
        meter: rejected,
        isTotal: true,
        is: [15, 18],
      },
      { quote: 'still returns in waves', row: 'fixed', meter: rejected, isTotal: true, is: [30, 30] },
    ],
    'spread-the-first-calls': [
      {
        quote: 'because jitter spread out the first calls',
        row: 'jitter',
        meter: rejected,
        isTotal: true,
        is: [0, 3],
        without: { script: [set('cap', 12_000), drop] },
      },
      { quote: 'Almost no call was rejected', row: 'fixed', meter: rejected, isTotal: true, is: [0, 3] },
      {
        quote: 'Its price is that a phone waits even when the service has room',
        script: [set('first', 4), set('crowd', 5)],
        row: 'jitter',
        meter: { type: 'count', status: 'error' },
        is: [30, 45],
        without: { script: [set('crowd', 5)] },
      },
    ],
  },
} satisfies LessonClaims;
