import type { LessonClaims } from '#/course/playground/check-truth.fixture';
import { set } from '#/engine/running/conformance.fixture';

const early = { type: 'count', status: 'wrong', clients: 'Bob' } as const;
const annsUnanswered = { type: 'count', status: 'unknown', clients: 'Ann' } as const;
const bobsLate = { type: 'count', status: 'unsynced', clients: 'Bob' } as const;

export default {
  safeRows: ['causal', 'sequencer'],
  steps: {
    'overtaken-from-where': [
      { quote: 'Over 1.9 s', script: [set('ann-cem', 1910)], row: 'arrival', meter: early, is: [100, 100] },
      {
        quote: 'only hides the bug',
        script: [set('ann-cem', 1890)],
        row: 'arrival',
        meter: early,
        is: [0, 0],
      },
      {
        quote: 'every answer overtakes',
        script: [set('ann-cem', 3500)],
        row: 'arrival',
        meter: early,
        is: [100, 100],
      },
      {
        quote: 'shows none too early, because Cem’s phone holds the answer back',
        row: 'causal',
        meter: early,
        is: [0, 0],
        without: { row: 'arrival' },
      },
    ],
    'pile-up': [
      // In 20 gaps, Bob answers 6 or 7 times. So more than 7 holds take both phones.
      {
        quote: 'Ann’s and Cem’s',
        row: 'causal',
        meter: { type: 'gauge', gauge: 'holds' },
        isTotal: true,
        is: [8, 122],
      },
      {
        quote: 'The price of causal order is that all his later answers wait',
        row: 'causal',
        meter: bobsLate,
        isTotal: true,
        is: [5, 67],
        without: { row: 'arrival' },
      },
      {
        quote: 'Phones that forwarded messages would get around this cut',
        row: 'sequencer',
        meter: bobsLate,
        is: [0, 0],
      },
    ],
    'both-others-fail': [
      {
        quote: 'that writer waits, because each message needs its number from Bob',
        row: 'sequencer',
        meter: annsUnanswered,
        isTotal: true,
        is: [6, 60],
        without: { row: 'causal' },
      },
      { quote: 'only readers wait', row: 'causal', meter: { type: 'wait' }, is: [0, 0] },
    ],
  },
} satisfies LessonClaims;
