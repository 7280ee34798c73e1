import type { LessonClaims } from '#/course/playground/check-truth.fixture';
import { cut, set } from '#/engine/running/conformance.fixture';

const swapped = { type: 'count', status: 'wrong' } as const;
const twoWinners = { ...swapped, clients: 'Ben' } as const;
const wait = { type: 'wait', clients: 'Ann' } as const;

export default {
  safeRows: ['wait'],
  steps: {
    'how-often-two-winners': [
      { quote: 'All', row: 'arrival', meter: twoWinners, is: [100, 100] },
      {
        quote: 'over Ann’s lead of 90 ms',
        script: [set('delay', 89)],
        row: 'arrival',
        meter: twoWinners,
        is: [0, 0],
      },
      {
        quote: 'over Ann’s lead of 90 ms',
        script: [set('delay', 91)],
        row: 'arrival',
        meter: twoWinners,
        is: [100, 100],
      },
      { quote: 'With the sequencer, none has', row: 'wait', meter: swapped, is: [0, 0] },
      {
        quote: 'Its price is that Ann waits for a round trip to Lisbon',
        row: 'wait',
        meter: wait,
        is: [240, 240],
        without: { row: 'arrival' },
      },
    ],
    'wait-for-another-buzz': [
      { quote: 'Only with hold-back', row: 'numbers', meter: { type: 'gauge', gauge: 'holds' }, is: [0, 0] },
      {
        quote: 'The price of one order is that a missing number holds up every later buzz',
        row: 'wait',
        meter: { type: 'gauge', gauge: 'holds' },
        is: [30, 90],
        without: { params: { holdsBack: false } },
      },
      { quote: 'showed her buzz sooner', row: 'wait', meter: wait, is: [250, 800], beats: 'numbers' },
      {
        quote: 'but in the wrong order',
        row: 'numbers',
        meter: swapped,
        is: [25, 70],
        without: { row: 'wait' },
      },
    ],
    'three-questions-late': [
      { quote: 'the same on both screens', row: 'wait', meter: swapped, isTotal: true, is: [0, 0] },
      {
        quote: 'But it is the same on both screens',
        // Swaps count from the last change on, and most of them happen during the cut.
        script: [cut('Oslo-Lisbon')],
        row: 'wait',
        meter: swapped,
        isTotal: true,
        is: [0, 0],
        without: { row: 'arrival' },
      },
      {
        quote: 'the cut left each city with its own order',
        script: [cut('Oslo-Lisbon')],
        row: 'arrival',
        meter: swapped,
        isTotal: true,
        is: [36, 122],
      },
    ],
  },
} satisfies LessonClaims;
