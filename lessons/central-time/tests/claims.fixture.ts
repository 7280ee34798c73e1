import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const lost = { type: 'count', status: 'wrong' } as const;
const unanswered = { type: 'count', status: 'unknown' } as const;
/** An order's messages take 50 ms, and each of its two writes adds its wait. */
const duration = { type: 'wait' } as const;
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
/** A claim runs its row alone, where this slider would give any design a commit wait. */
const noWait = set('wait', 0);
const cut = { type: 'cut', link: 'B-time' } as const;

export default {
  safeRows: ['server'],
  steps: {
    'faster-than-the-skew': [
      { quote: 'About ±8 ms', script: [noWait, set('error', 7)], row: 'hybrid', meter: lost, is: [0, 0] },
      {
        quote: 'add up to over 15 ms',
        script: [noWait, set('error', 8)],
        row: 'hybrid',
        meter: lost,
        is: [100, 100],
      },
      {
        quote: 'loses none here, because B’s clock gets 40 ms more',
        script: [set('error', 25)],
        row: 'wait',
        meter: lost,
        is: [0, 0],
        without: { script: [noWait, set('error', 25)] },
      },
      { quote: 'guaranteed up to ±20 ms', script: [set('error', 20)], row: 'wait', meter: lost, is: [0, 0] },
    ],
    'order-without-cancellation': [
      {
        quote: 'Saved, not cancelled',
        script: [noWait, cut],
        row: 'server',
        meter: unanswered,
        is: [100, 100],
      },
      {
        quote: 'because B gets no timestamp for the cancellation',
        script: [noWait, cut],
        row: 'server',
        meter: unanswered,
        is: [100, 100],
        without: { script: [noWait] },
      },
      {
        quote: 'asks no other server',
        row: 'wait',
        meter: { type: 'count', status: 'right' },
        is: [100, 100],
      },
      {
        quote: 'Its price is the wait, even when the clocks are right',
        row: 'wait',
        meter: duration,
        is: [130, 130],
        without: { script: [noWait, cut] },
      },
    ],
    'cover-bad-clocks': [
      { quote: 'Each write now waits 80 ms', row: 'wait', meter: duration, is: [210, 210] },
      {
        quote:
          'because one clock can be 40 ms fast and the other 40 ms slow. In return, every new cancellation wins',
        row: 'wait',
        meter: lost,
        is: [0, 0],
        without: { script: [set('error', 40), set('wait', 60)] },
      },
      {
        quote: 'answers at once',
        script: [noWait, set('error', 40)],
        row: 'hybrid',
        meter: duration,
        is: [50, 50],
      },
      {
        quote: 'loses them all',
        script: [noWait, set('error', 40)],
        row: 'hybrid',
        meter: lost,
        is: [100, 100],
      },
    ],
  },
} satisfies LessonClaims;
