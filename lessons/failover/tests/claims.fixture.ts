import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const lost = { type: 'gauge', gauge: 'lost' } as const;
const wait = { type: 'wait' } as const;
const setLag = (value: number) => ({ type: 'set', slider: 'lag', value }) as const;
const crash = { type: 'crash', node: 'A' } as const;

export default {
  safeRows: ['twice'],
  steps: {
    'saved-then-lost': [
      { quote: '1 or 2', row: 'async', meter: lost, isTotal: true, is: [1, 2] },
      {
        quote: 'confirmed but not yet copied',
        row: 'async',
        meter: lost,
        isTotal: true,
        is: [1, 2],
        without: { script: [setLag(0), 3, crash] },
      },
      {
        quote: 'loses none in this crash, because it confirms only what a replica has',
        row: 'once',
        meter: lost,
        isTotal: true,
        is: [0, 0],
        without: { row: 'async' },
      },
    ],
    'the-price-of-waiting': [
      { quote: '1400 ms', row: 'once', meter: wait, is: [1400, 1400] },
      {
        quote: 'because A waits for a replica',
        row: 'once',
        meter: wait,
        is: [1400, 1400],
        without: { row: 'async' },
      },
      { quote: 'a second round trip', script: [setLag(0)], row: 'once', meter: wait, is: [400, 400] },
      { quote: 'hides the lag', script: [setLag(1000)], row: 'async', meter: wait, is: [200, 200] },
      {
        quote: 'turns it into lost orders',
        script: [setLag(1000), 4, crash],
        row: 'async',
        meter: lost,
        isTotal: true,
        is: [2, 3],
      },
    ],
    'kept-by-asking-both': [
      {
        quote: 'lost none, because it promotes a replica only after both have answered',
        script: [{ type: 'cut', link: 'A-C' }, 5, { type: 'crash', node: 'B' }, 1, crash],
        row: 'twice',
        meter: lost,
        isTotal: true,
        is: [0, 0],
        without: { row: 'once' },
      },
      {
        quote: 'neither shop could sell',
        script: [{ type: 'crash', node: 'B' }, crash],
        row: 'twice',
        meter: { type: 'count', status: 'right' },
        is: [0, 0],
        equals: 'once',
      },
    ],
  },
} satisfies LessonClaims;
