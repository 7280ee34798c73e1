import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const served = { type: 'count', status: 'right' } as const;
const setWork = (value: number) => ({ type: 'set', slider: 'work', value }) as const;

export default {
  // No database gives a wrong answer, and each catches up at its normal speed.
  safeRows: ['timeout', 'deadline', 'margin'],
  steps: {
    'find-the-cliff': [
      { quote: '250 ms', script: [setWork(200)], row: 'timeout', meter: served, is: [100, 100] },
      {
        quote: 'At 250 ms, the database could serve 80 of 100 users, and “Deadline + margin” does',
        row: 'margin',
        meter: served,
        is: [80, 80],
      },
      {
        quote: 'serving none, because even a small overload fills its queue',
        row: 'timeout',
        meter: served,
        is: [0, 0],
        without: { params: { queueCapacity: 2 } },
      },
      {
        quote: 'every answer comes too late',
        row: 'timeout',
        meter: { type: 'gauge', gauge: 'wasted' },
        is: [80, 80],
      },
    ],
    'outgrow-the-margin': [
      {
        quote: 'can finish 33 of 100 requests',
        row: 'margin',
        meter: { type: 'gauge', gauge: 'wasted' },
        is: [33, 34],
      },
      { quote: 'None', row: 'margin', meter: served, is: [0, 0] },
      {
        quote:
          'At 600 ms, no user is served, because the oldest request that isn’t skipped has too little time left',
        row: 'margin',
        meter: served,
        is: [0, 0],
        without: { params: { minRemainingUs: 720_000 } },
      },
      {
        quote: 'must cover work and travel',
        script: [setWork(350)],
        row: 'margin',
        meter: served,
        is: [56, 58],
      },
      {
        quote: '“Deadline only” already fails at 250 ms',
        script: [setWork(250)],
        row: 'deadline',
        meter: served,
        is: [0, 0],
      },
    ],
    'keep-up-and-stay-late': [
      {
        quote: 'but “Timeout only” stays late: with no spare time, its queue never shrinks',
        row: 'timeout',
        meter: served,
        is: [0, 0],
        without: { script: [setWork(400), 14, setWork(150)] },
      },
      {
        quote: 'serves everyone again, because it skipped the old requests',
        row: 'margin',
        meter: served,
        is: [100, 100],
        without: { row: 'timeout' },
      },
    ],
  },
} satisfies LessonClaims;
