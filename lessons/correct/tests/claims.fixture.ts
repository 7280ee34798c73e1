import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const lost = { type: 'gauge', gauge: 'lost' } as const;
const flagged = { type: 'gauge', gauge: 'flagged' } as const;

export default {
  safeRows: [],
  steps: {
    'count-the-flags': [
      { quote: 'About 50', row: 'check', meter: flagged, is: [40, 60], without: { row: 'dashboard' } },
      {
        quote: 'At 50 % loss, both shops lose about 50 orders in 100',
        row: 'check',
        meter: lost,
        is: [40, 60],
        equals: 'dashboard',
      },
      {
        quote: 'without any error',
        row: 'dashboard',
        meter: { type: 'gauge', gauge: 'errors' },
        is: [0, 0],
        equals: 'check',
      },
    ],
    'late-is-not-never': [
      { quote: 'About a third', row: 'outbox', meter: flagged, is: [25, 45] },
      {
        quote: 'loses no order here',
        row: 'outbox',
        meter: lost,
        is: [0, 0],
        without: { row: 'check' },
      },
      {
        quote: 'But at 70 % loss, about a third miss all three tries',
        row: 'outbox',
        meter: flagged,
        is: [25, 45],
        // Only the first try is left.
        without: { params: { outbox: false } },
      },
    ],
    'lost-despite-outbox': [
      {
        quote: 'The shop crashed before it had saved a charged order',
        row: 'outbox',
        meter: { type: 'count', status: 'wrong' },
        isTotal: true,
        is: [1, 2],
        without: { script: [{ type: 'crash', node: 'warehouse' }] },
      },
      {
        quote: 'The check flagged it anyway',
        row: 'outbox',
        meter: flagged,
        isTotal: true,
        is: [1, 2],
        without: { params: { metrics: false } },
      },
    ],
  },
} satisfies LessonClaims;
