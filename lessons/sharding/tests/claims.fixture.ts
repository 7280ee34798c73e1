import type { LessonClaims } from '#/course/playground/check-truth.fixture';
import { set } from '#/engine/running/conformance.fixture';

const rejected = { type: 'gauge', gauge: 'rejected' } as const;
const pages = { type: 'gauge', gauge: 'pages' } as const;

export default {
  // They reject or fail, and none gives a wrong answer.
  safeRows: ['video', 'user', 'split'],
  steps: {
    'overloaded-from-where': [
      { quote: 'Over 25 %', script: [set('hot', 25)], row: 'video', meter: rejected, is: [0, 0] },
      { quote: 'Over 25 %', script: [set('hot', 30), 30], row: 'video', meter: rejected, is: [2, 4] },
      {
        quote: 'rejects none, because two shards share ★',
        script: [set('hot', 90)],
        row: 'split',
        meter: rejected,
        is: [0, 0],
        without: { params: { parts: 1 } },
      },
    ],
    // Of 100 requests, 14 are page views.
    'pages-need-shards': [
      { quote: 'Two', row: 'split', meter: pages, is: [7, 7] },
      { quote: 'one page in four fails', row: 'video', meter: pages, is: [3, 4] },
      {
        quote: 'The price of the split is that ★’s page fails too',
        row: 'split',
        meter: pages,
        is: [7, 7],
        without: { params: { parts: 1 } },
      },
      { quote: 'all four fail', row: 'user', meter: pages, is: [14, 14] },
    ],
    'split-spreads-harm': [
      {
        quote: 'still rejects far fewer comments, because two shards write for ★',
        row: 'split',
        meter: rejected,
        is: [15, 18],
        without: { params: { parts: 1 } },
      },
      { quote: 'far fewer', row: 'video', meter: rejected, is: [38, 41], beats: 'split' },
    ],
  },
} satisfies LessonClaims;
