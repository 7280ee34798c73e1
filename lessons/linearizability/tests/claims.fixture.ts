import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const impossible = { type: 'count', status: 'wrong', clients: 'Bob' } as const;
const errors = { type: 'count', status: 'error', clients: 'Bob' } as const;
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;

export default {
  safeRows: ['forward'],
  steps: {
    'back-despite-done': [
      { quote: 'Not at all', row: 'wait', meter: impossible, is: [100, 100], equals: 'own' },
      {
        quote: 'from 120 ms on',
        script: [set('delay', 100)],
        row: 'wait',
        meter: impossible,
        is: [0, 0],
        equals: 'own',
      },
      {
        quote: 'because Carol had read the new value before he asked',
        row: 'wait',
        meter: impossible,
        is: [100, 100],
        without: { script: [set('delay', 120), set('read', 90)] },
      },
    ],
    'the-price-of-forwarding': [
      { quote: 'An error', row: 'forward', meter: errors, is: [100, 100] },
      { quote: 'Above 150 ms', script: [set('delay', 140)], row: 'forward', meter: errors, is: [0, 0] },
      {
        quote: 'the price of asking A',
        script: [set('delay', 160)],
        row: 'forward',
        meter: errors,
        is: [100, 100],
        without: { row: 'own' },
      },
      {
        quote: 'no impossible answer',
        script: [set('delay', 140)],
        row: 'forward',
        meter: impossible,
        is: [0, 0],
      },
    ],
    'old-on-arrival': [{ quote: 'no impossible answer', row: 'forward', meter: impossible, is: [0, 0] }],
  },
} satisfies LessonClaims;
