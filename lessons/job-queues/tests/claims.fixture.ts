import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const extra = { type: 'gauge', gauge: 'extra' } as const;

export default {
  safeRows: ['key'],
  steps: {
    'how-slow-is-too-slow': [
      { quote: '1.5 s', row: 'timeout', meter: extra, is: [60, 80] },
      { quote: '1.5 s', script: [set('work', 1000)], row: 'timeout', meter: extra, is: [0, 0] },
      {
        quote: 'Work of 1.5 s is already too slow, because the timeout must also cover the four messages',
        row: 'timeout',
        meter: extra,
        is: [60, 80],
        // Just enough for the work and the four messages.
        without: { script: [set('work', 1500), set('timeout', 2301)] },
      },
      {
        quote: 'prints no extra book, even if the work outlasts the timeout',
        script: [set('work', 2500)],
        row: 'heartbeats',
        meter: extra,
        is: [0, 0],
        without: { row: 'timeout' },
      },
    ],
    'the-lost-delete': [
      { quote: 'About as many', row: 'heartbeats', meter: extra, is: [28, 55], without: { script: [] } },
      { quote: 'both shops print about as many extra books', row: 'timeout', meter: extra, is: [28, 55] },
    ],
    'only-with-key': [
      {
        quote: 'printed only one book, because its printer recognised the second request',
        script: [set('loss', 20)],
        row: 'key',
        meter: extra,
        is: [0, 0],
        without: { row: 'heartbeats' },
      },
    ],
  },
} satisfies LessonClaims;
