import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const effectFirst = { type: 'count', status: 'wrong' } as const;
const outOfTime = { type: 'gauge', gauge: 'outOfTime' } as const;
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;

export default {
  safeRows: ['lamport'],
  steps: {
    'slow-clock-every-order': [
      { quote: 'All', row: 'wall', meter: effectFirst, is: [100, 100] },
      {
        quote: 'Every order now',
        script: [set('skew', -400)],
        row: 'wall',
        meter: effectFirst,
        is: [100, 100],
      },
      {
        quote: 'because the clock’s error exceeds the 40 ms that a message takes',
        row: 'wall',
        meter: effectFirst,
        is: [100, 100],
        without: { script: [set('delay', 60), set('skew', -50)] },
      },
      {
        quote: 'lists every cause first, because each message carries its sender’s counter',
        script: [set('skew', -400)],
        row: 'lamport',
        meter: effectFirst,
        is: [0, 0],
        without: { row: 'wall' },
      },
    ],
    'out-of-time-order': [
      { quote: '60 to 80 ms', script: [set('delay', 60)], row: 'lamport', meter: outOfTime, is: [0, 0] },
      { quote: '60 to 80 ms', row: 'lamport', meter: outOfTime, is: [99, 100] },
      {
        quote: 'over 200 ms, newer lines can come first',
        script: [set('delay', 160)],
        row: 'lamport',
        meter: outOfTime,
        is: [99, 100],
      },
      {
        quote: 'because Shop stamps an order before Kitchen’s counter is back',
        script: [{ type: 'cut', link: 'kitchen-shop' }],
        row: 'lamport',
        meter: outOfTime,
        is: [99, 100],
        without: { script: [] },
      },
      { quote: 'Every cause is still above its effect', row: 'lamport', meter: effectFirst, is: [0, 0] },
    ],
    'miss-an-order': [
      {
        quote: 'One missed order spoils every later order, because that server’s counter stays too low',
        script: [{ type: 'crash', node: 'kitchen' }, 1, { type: 'restart', node: 'kitchen' }],
        row: 'own',
        meter: effectFirst,
        is: [100, 100],
        without: { params: { counterRule: 'larger' } },
      },
      {
        quote: 'catches up with the next message',
        row: 'lamport',
        meter: effectFirst,
        isTotal: true,
        is: [0, 0],
      },
    ],
  },
} satisfies LessonClaims;
