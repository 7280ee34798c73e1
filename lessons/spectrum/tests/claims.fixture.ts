import type { LessonClaims } from '#/course/playground/check-truth.fixture';
import { cut, set } from '#/engine/running/conformance.fixture';

const early = { type: 'count', status: 'wrong', clients: 'Bob' } as const;
const stale = { type: 'count', status: 'wrong', clients: 'Cem' } as const;
const unanswered = { type: 'count', status: 'unknown', clients: 'Cem' } as const;

export default {
  safeRows: ['linearizable'],
  steps: {
    'just-as-stale': [
      { quote: 'Just as many', row: 'causal', meter: stale, is: [50, 50], equals: 'eventual' },
      {
        quote: 'just as many stale reads',
        script: [set('ann-cem', 240)],
        row: 'causal',
        meter: stale,
        is: [50, 50],
        equals: 'eventual',
      },
      {
        quote: 'never shows a reply first, because it holds the reply back',
        row: 'causal',
        meter: early,
        is: [0, 0],
        without: { row: 'eventual' },
      },
    ],
    'stale-or-silent': [
      { quote: 'In Sequential', row: 'sequential', meter: unanswered, is: [0, 0] },
      // The first read after the cut can still be up to date.
      { quote: 'however old it gets', row: 'sequential', meter: stale, isTotal: true, is: [18, 200] },
      {
        // Cem never writes, so Ann stands in for him.
        quote: 'Only a write of his would wait',
        script: [cut('Ann-Bob'), cut('Ann-Cem')],
        row: 'sequential',
        meter: { ...unanswered, clients: 'Ann' },
        isTotal: true,
        is: [10, 60],
      },
      { quote: 'has no stale read', row: 'linearizable', meter: stale, is: [0, 0] },
      {
        quote: 'Its price is that Cem gets no answer',
        row: 'linearizable',
        meter: unanswered,
        is: [100, 100],
        without: { row: 'sequential' },
      },
    ],
    'stronger-but-later': [
      { quote: 'One order can be stale', row: 'sequential', meter: stale, is: [50, 100] },
      { quote: 'Only “Linearizable” never is', row: 'linearizable', meter: stale, is: [0, 0] },
      {
        quote: 'just had a faster path',
        script: [set('ann-cem', 120)],
        row: 'eventual',
        meter: stale,
        is: [50, 50],
      },
    ],
  },
} satisfies LessonClaims;
