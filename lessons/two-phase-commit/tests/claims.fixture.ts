import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const broken = { type: 'gauge', gauge: 'broken' } as const;
const blocked = { type: 'count', status: 'error', clients: 'Ben' } as const;
const aborted = { type: 'count', status: 'error', clients: 'Nora' } as const;
const crash = { type: 'crash', node: 'site' } as const;
const repair = { type: 'repair' } as const;
const setDelay = (value: number) => [{ type: 'set', slider: 'delay', value }] as const;
/** Leaves the airline in doubt from any starting moment: if the first crash comes between two trips, the second doesn't. */
const crashInTrip = [crash, repair, 0.4, crash] as const;
/** A single cut hits a “commit” only from some starting moments. Losses hit one in every run. */
const loseMessages = [{ type: 'set', slider: 'loss', value: 30 }] as const;

export default {
  safeRows: ['wait', 'peers'],
  steps: {
    'who-pays-for-a-crash': [
      { quote: 'At most one', script: [crash], row: 'give-up', meter: broken, isTotal: true, is: [0, 1] },
      {
        quote: '“Wait” breaks none',
        script: [crash],
        row: 'wait',
        meter: broken,
        isTotal: true,
        is: [0, 0],
      },
      {
        quote: 'Its price grows with the outage',
        script: crashInTrip,
        row: 'wait',
        meter: blocked,
        is: [100, 100],
        without: { row: 'give-up' },
      },
      {
        quote: 'until the site is back',
        script: [...crashInTrip, 20, repair],
        row: 'wait',
        meter: blocked,
        is: [0, 0],
      },
    ],
    'too-far-apart': [
      { quote: 'About half', row: 'wait', meter: aborted, is: [50, 50], equals: 'give-up' },
      {
        quote: 'because the previous trip still holds the lock',
        row: 'wait',
        meter: aborted,
        is: [50, 50],
        without: { script: setDelay(320) },
      },
    ],
    'whole-but-late': [
      {
        quote: 'broke no trip, because a participant in doubt kept its lock',
        script: loseMessages,
        row: 'wait',
        meter: broken,
        is: [0, 0],
        without: { row: 'give-up' },
      },
    ],
  },
} satisfies LessonClaims;
