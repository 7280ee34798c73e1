import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const skipped = { type: 'gauge', gauge: 'skipped' } as const;
const stale = { type: 'gauge', gauge: 'stale' } as const;
const read = { type: 'wait', clients: 'Bob' } as const;
/** Between servers, and between a client and the leader. */
const ROUND_TRIPS_MS = [940, 940] as const;

export default {
  safeRows: ['raft'],
  steps: {
    'skipped-again-and-again': [
      // Half of the requests are orders.
      { quote: 'Again and again', row: 'any', meter: skipped, is: [20, 50] },
      {
        quote: 'skips no order, because its voters refuse an older log',
        row: 'raft',
        meter: skipped,
        isTotal: true,
        is: [0, 0],
        without: { row: 'any' },
      },
    ],
    'the-price-of-a-read': [
      {
        quote: 'Both the same',
        row: 'raft',
        meter: { type: 'wait', clients: 'Alice' },
        isTotal: true,
        is: ROUND_TRIPS_MS,
      },
      {
        quote: 'because the leader first checks with a majority',
        row: 'raft',
        meter: read,
        isTotal: true,
        is: ROUND_TRIPS_MS,
        without: { row: 'quick' },
      },
      { quote: 'saves that time', row: 'quick', meter: read, isTotal: true, is: [20, 20] },
    ],
    'stale-until-healed': [
      { quote: 'kept answering from its old log', row: 'quick', meter: stale, is: [50, 50] },
      {
        quote: 'no stale read, because a leader without a majority stays silent',
        row: 'raft',
        meter: stale,
        isTotal: true,
        is: [0, 0],
        without: { row: 'quick' },
      },
      {
        quote: 'The leader with a majority answered Bob',
        row: 'raft',
        meter: { type: 'count', status: 'right', clients: 'Bob' },
        is: [100, 100],
      },
    ],
  },
} satisfies LessonClaims;
