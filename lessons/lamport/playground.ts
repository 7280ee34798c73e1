import { definePlayground } from '#/course/author';
import { foodShop } from '#/protocols/logical-clocks/running/food-shop';

const effectFirst = {
  type: 'count',
  status: 'wrong',
  label: 'orders with an effect above its cause',
  singular: 'order with an effect above its cause',
} as const;

export default definePlayground({
  system: foodShop,
  intro: 'Shop, Payment and Kitchen each log a line about every order, and you sort all lines by timestamp.',
  rows: [
    {
      id: 'lamport',
      label: 'Lamport clock',
      rule: 'Each server adds 1 to the largest number that it has written or received.',
      params: { sort: 'number', counterRule: 'larger' },
    },
    {
      id: 'wall',
      label: 'Wall clock',
      rule: 'Each server stamps a line with the time on its own clock, in ms.',
      params: { sort: 'clock' },
    },
    {
      id: 'own',
      label: 'Own + 1',
      rule: 'Each server counts only its own lines.',
      params: { sort: 'number', counterRule: 'own' },
    },
  ],
  sliders: ['skew', 'delay'],
  meters: [effectFirst],
  steps: [
    {
      id: 'slow-clock-every-order',
      guess: {
        facts:
          'An order starts every 200 ms, and every message takes 40 ms. Suppose that Payment’s clock is 50 ms slow.',
        question: 'For how many orders does “Wall clock” list an effect above its cause?',
        options: ['None', 'One in four', 'All'],
        answer: 2,
      },
      rows: ['lamport', 'wall'],
      controls: [{ type: 'slider', slider: 'skew' }],
      text: 'Make Payment’s clock slow, and compare the two logs.',
      hint: 'Drag “Payment’s clock” to the left, to 50 ms slow.',
      range: { slider: 'skew', max: -50 },
      count: 3,
      needs: [
        { row: 'wall', tag: 'above-cause' },
        { row: 'lamport', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'skew', value: -50 }],
      conclusion:
        'Every order now has “paid” above “ordered”, because the clock’s error exceeds the 40 ms that a message takes. “Lamport clock” lists every cause first, because each message carries its sender’s counter.',
    },
    {
      id: 'out-of-time-order',
      guess: {
        facts:
          'All clocks are right, and an order starts every 200 ms. Three messages carry the counter from Shop to Payment, to Kitchen, and back to Shop.',
        question: 'At which delay does “Lamport clock” start to list newer lines above older ones?',
        options: ['60 to 80 ms', '120 to 140 ms', 'Never'],
        answer: 0,
      },
      rows: ['lamport', 'wall'],
      meters: [
        effectFirst,
        {
          type: 'gauge',
          gauge: 'outOfTime',
          label: 'orders out of time order',
          singular: 'order out of time order',
        },
      ],
      controls: [{ type: 'slider', slider: 'delay' }],
      text: 'Slow the messages down, until the counters stop following the time.',
      hint: 'Kitchen’s “ready” still reaches Shop before the next order. Raise the delay further.',
      range: { slider: 'delay', min: 80 },
      needs: [{ row: 'lamport', tag: 'out-of-time' }],
      solution: [{ type: 'set', slider: 'delay', value: 80 }],
      conclusion:
        'Once three messages take over 200 ms, newer lines can come first, because Shop stamps an order before Kitchen’s counter is back. Such lines are concurrent. Every cause is still above its effect.',
    },
    {
      id: 'miss-an-order',
      rows: ['lamport', 'own'],
      controls: [{ type: 'slider', slider: 'delay' }, { type: 'links' }, { type: 'nodes' }],
      text: '“Own + 1” looks just as good, with no counter in its messages. Make it list an effect above its cause.',
      hint: 'Crash Kitchen until it has missed an order. Then restart it.',
      needs: [{ row: 'own', tag: 'wrong' }],
      misses: [
        {
          row: 'own',
          tag: 'unknown',
          text: 'A server has missed an order. Which number will it give the next order that reaches it?',
        },
        {
          row: 'lamport',
          tag: 'out-of-time',
          text: 'Each server still logs every order, so “Own + 1” keeps its counters in step. What would stop that?',
        },
      ],
      solution: [{ type: 'crash', node: 'kitchen' }, 2, { type: 'restart', node: 'kitchen' }],
      conclusion:
        '“Own + 1” only worked while all servers logged equally often. One missed order spoils every later order, because that server’s counter stays too low. “Lamport clock” catches up with the next message.',
    },
  ],
});
