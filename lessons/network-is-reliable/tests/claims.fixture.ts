import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const extra = { type: 'gauge', gauge: 'surplus' } as const;
const repeats = { type: 'gauge', gauge: 'repeats' } as const;
const lost = { type: 'gauge', gauge: 'lost' } as const;

export default {
  safeRows: ['ids'],
  steps: {
    'count-the-extras': [
      { quote: 'About 100', row: 'repeat', meter: extra, is: [70, 135], without: { row: 'ids' } },
      {
        quote:
          'At 50 % loss, Sam bakes about 100 extra pizzas, because he bakes every repeat, and a repeat’s “OK” can get lost too: 50 + 25 + 12',
        row: 'repeat',
        meter: extra,
        is: [70, 135],
        // A single repeat.
        without: { params: { sends: 'with retries', retries: 1 } },
      },
    ],
    'count-the-repeats': [
      { quote: 'Just as many', row: 'ids', meter: repeats, is: [70, 135], equals: 'repeat' },
      {
        quote: 'but they make them harmless: Sam bakes no extra pizza',
        row: 'ids',
        meter: extra,
        is: [0, 0],
        without: { row: 'repeat' },
      },
    ],
    'out-of-order': [
      { quote: 'bakes each accepted order once', row: 'ids', meter: lost, is: [0, 0] },
      { quote: 'bakes each accepted order once', row: 'ids', meter: extra, is: [0, 0] },
      { quote: '“At most once” loses orders', row: 'once', meter: lost, is: [45, 75] },
    ],
  },
} satisfies LessonClaims;
