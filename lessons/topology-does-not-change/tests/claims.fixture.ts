import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const wrong = { type: 'count', status: 'wrong' } as const;
const lookups = { type: 'gauge', gauge: 'lookups' } as const;
const drain = (value: number) => [{ type: 'set', slider: 'drain', value }] as const;

export default {
  safeRows: [],
  steps: {
    'move-without-a-drain': [
      { quote: 'About 20', row: 'cache', meter: wrong, is: [17, 23] },
      {
        quote: 'about 20 of 100 orders go wrong, because the average copy has about half its TTL left',
        row: 'cache',
        meter: wrong,
        is: [17, 23],
        without: { row: 'no-cache' },
      },
      // Twice the TTL: about 4 of every 11 s.
      {
        quote: 'about half its TTL left',
        script: [...drain(0), { type: 'set', slider: 'ttl', value: 8 }],
        row: 'cache',
        meter: wrong,
        is: [33, 43],
      },
      { quote: 'needs a lookup for every order', row: 'no-cache', meter: lookups, is: [100, 100] },
      { quote: 'still loses a few', row: 'no-cache', meter: wrong, is: [2, 5] },
    ],
    'drain-half-a-ttl': [
      { quote: 'about 20 of 100 orders', script: drain(0), row: 'cache', meter: wrong, is: [17, 23] },
      { quote: 'About 6', row: 'cache', meter: wrong, is: [5, 7] },
      {
        quote: 'About 6 of 100 remain, because the drain leaves about half as many stale copies',
        row: 'cache',
        meter: wrong,
        is: [5, 7],
        without: { script: drain(0) },
      },
      { quote: 'for more than a whole TTL', script: drain(4), row: 'cache', meter: wrong, is: [0.1, 1] },
      { quote: 'Saving the last few orders', script: drain(5), row: 'cache', meter: wrong, is: [0, 0] },
    ],
    'close-too-early': [
      {
        quote:
          '“Drain until quiet” closed too early, because a phone with the old address was between two orders',
        row: 'quiet',
        meter: wrong,
        is: [5, 20],
        without: { script: [] },
      },
      {
        quote: 'drain for the TTL plus delays',
        script: [
          { type: 'set', slider: 'pause', value: 2100 },
          { type: 'set', slider: 'ttl', value: 8 },
          ...drain(9),
        ],
        row: 'cache',
        meter: wrong,
        is: [0, 0],
      },
      { quote: 'The fixed drain saved that order', row: 'cache', meter: wrong, is: [0, 0] },
    ],
  },
} satisfies LessonClaims;
