import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const unsold = { meter: { type: 'count', status: 'error' }, isTotal: true } as const;
const allUnsold = { meter: { type: 'gauge', gauge: 'unsold' }, isTotal: true } as const;
const twice = { meter: { type: 'count', status: 'wrong' }, isTotal: true } as const;
const startBob = (value: number) => ({ type: 'set', slider: 'bob', value }) as const;
const twoLeaders = [startBob(270), { type: 'cut', link: 'ann-bob' }, 3] as const;
/** A total is of 20 seats, or of 200 in the long run. */
const EVERY_SEAT = [20, 200] as const;
const WINDOW = 'they duel if Bob starts 200 to 350 ms later';

export default {
  safeRows: ['at-once', 'random', 'leader'],
  steps: {
    'find-the-duel': [
      { quote: '270 ms later', row: 'at-once', ...unsold, is: EVERY_SEAT },
      { quote: WINDOW, script: [startBob(210)], row: 'at-once', ...unsold, is: EVERY_SEAT },
      { quote: WINDOW, script: [startBob(330)], row: 'at-once', ...unsold, is: EVERY_SEAT },
      { quote: WINDOW, script: [startBob(360)], row: 'at-once', ...unsold, is: [0, 0] },
      {
        quote: 'Any earlier, his accept beats Ann’s retry',
        script: [startBob(180)],
        row: 'at-once',
        ...unsold,
        is: [0, 0],
      },
      {
        quote: 'sells almost every seat, because waiting breaks the rhythm',
        row: 'random',
        meter: unsold.meter,
        is: [0, 4],
        without: { params: { backoffUs: 0 } },
      },
      { quote: 'No seat is sold twice', row: 'random', ...twice, is: [0, 0] },
    ],
    'lose-the-leader': [
      { quote: 'Only Leader', row: 'leader', ...allUnsold, is: [1, 2] },
      {
        quote:
          'because Bob’s server waited for our 4 s timeout, which outlasts a sale. Then it took over, and sold again',
        row: 'leader',
        ...allUnsold,
        is: [1, 2],
        without: { params: { hasLeader: false } },
      },
      { quote: 'kept selling', row: 'random', ...allUnsold, is: [0, 0] },
    ],
    'two-leaders': [
      { quote: 'both servers led and duelled', script: twoLeaders, row: 'leader', ...unsold, is: EVERY_SEAT },
      { quote: 'no seat was sold twice', script: twoLeaders, row: 'leader', ...twice, is: [0, 0] },
      {
        quote: 'now the seats sell again',
        script: [...twoLeaders, { type: 'heal', link: 'ann-bob' }, 1],
        row: 'leader',
        ...unsold,
        is: [0, 0],
      },
    ],
  },
} satisfies LessonClaims;
