import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const late = { type: 'count', status: 'unknown' } as const;
const paid = { type: 'gauge', gauge: 'paid' } as const;

export default {
  safeRows: ['poll', 'conditional', 'push'],
  steps: {
    'when-polling-is-cheaper': [
      {
        quote: '7 s',
        row: 'push',
        meter: paid,
        is: [180, 188],
        beats: 'poll',
        condition: 'only once polls are rarer than reports',
      },
      {
        quote: 'only once polls are rarer than reports',
        script: [set('poll', 5)],
        row: 'poll',
        meter: paid,
        is: [210, 222],
        beats: 'push',
        condition: 'only once polls are rarer than reports',
      },
      {
        quote: 'But then about 40 of 100 reports are late: they take over 5 s',
        row: 'poll',
        meter: late,
        is: [39, 46],
        without: { script: [] },
      },
      { quote: 'none is late', row: 'push', meter: late, is: [0, 0] },
    ],
    'same-page-three-times': [
      // Four pages and two 304s per report are $729.
      { quote: '4 times', row: 'conditional', meter: paid, is: [715, 745] },
      {
        quote:
          'At 1600 ms, each page goes out 4 times, because this phone doesn’t wait, and keeps naming the old report for a whole round trip',
        row: 'conditional',
        meter: paid,
        is: [715, 745],
        without: { script: [set('delay', 1200)] },
      },
      {
        quote: 'still save a third of the bill',
        row: 'poll',
        meter: paid,
        is: [1065, 1095],
        beats: 'conditional',
      },
    ],
    'repair-a-lost-push': [
      {
        quote: 'because her phone keeps polling',
        script: [set('loss', 30)],
        row: 'push',
        meter: late,
        is: [0, 8],
        without: { params: { delivery: 'push' } },
      },
      {
        quote: 'while pushes arrive, a poll needs only a short answer',
        script: [],
        row: 'push',
        meter: paid,
        is: [200, 212],
        without: { params: { hasConditionalPolls: false } },
      },
    ],
  },
} satisfies LessonClaims;
