import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const office = { type: 'count', status: 'wrong', clients: 'Office' } as const;
const ferry = { type: 'count', status: 'wrong', clients: 'Ferry' } as const;
const setDelay = (value: number) => ({ type: 'set', slider: 'delay', value }) as const;
const setPause = (value: number) => ({ type: 'set', slider: 'pause', value }) as const;
const pausesAndCrash = [
  setPause(450),
  3,
  { type: 'crash', node: 'kitchen' },
  30,
  { type: 'restart', node: 'kitchen' },
] as const;

// A pause measures the office's timeout: it raises a false alarm only if the timeout is shorter. The system's own test
// measures the detection times themselves.
export default {
  safeRows: [],
  steps: {
    'catch-up': [
      { quote: '1 to 3', row: 'adaptive', meter: ferry, isTotal: true, is: [1, 3] },
      {
        quote: 'within a few orders of a slowdown, because it measures the late answers',
        script: [setDelay(600)],
        row: 'adaptive',
        meter: ferry,
        isTotal: true,
        is: [1, 3],
        without: { row: 'fixed' },
      },
      {
        quote: 'every order from the ferry',
        script: [setDelay(280)],
        row: 'fixed',
        meter: ferry,
        is: [100, 100],
      },
      { quote: 'the office never sees the problem', row: 'fixed', meter: office, is: [0, 0] },
    ],
    'a-sudden-pause': [
      { quote: 'Both', script: [setPause(150)], row: 'adaptive', meter: office, isTotal: true, is: [1, 1] },
      { quote: 'Both', script: [setPause(150)], row: 'adaptive', meter: ferry, isTotal: true, is: [1, 1] },
      {
        quote: 'covers sudden pauses, but only up to 400 ms',
        script: [setPause(300)],
        row: 'margin',
        meter: { type: 'count', status: 'wrong' },
        isTotal: true,
        is: [0, 0],
        without: { script: [setPause(450)] },
      },
      {
        quote: 'Its price is that the office needs that much longer',
        script: [setPause(300)],
        row: 'margin',
        meter: office,
        isTotal: true,
        is: [0, 0],
        without: { row: 'adaptive' },
      },
    ],
    'slower-than-fixed': [
      {
        quote: 'raised the office’s timeout, and only answers can lower it',
        script: pausesAndCrash,
        row: 'adaptive',
        meter: office,
        isTotal: true,
        is: [0, 0],
        without: { script: [...pausesAndCrash, setPause(0), 14, setPause(450)] },
      },
    ],
  },
} satisfies LessonClaims;
