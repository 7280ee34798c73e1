import { definePlayground } from '#/course/author';
import { foodShop } from '#/protocols/logical-clocks/running/food-shop';

export default definePlayground({
  system: foodShop,
  rows: [
    {
      id: 'wall',
      label: 'Wall clock',
      rule: 'Each server stamps a line with the time on its own clock, in ms.',
      params: { sort: 'clock' },
    },
    {
      id: 'own',
      label: 'Own + 1',
      rule: 'Each server counts only its own lines. Ties go Shop, Payment, Kitchen.',
      params: { sort: 'number', counterRule: 'own' },
    },
    {
      id: 'lamport',
      label: 'Lamport',
      rule: 'Each server adds 1 to the largest number that it has written or received.',
      params: { sort: 'number', counterRule: 'larger' },
    },
  ],
  sliders: ['skew', 'delay'],
  meters: [
    { type: 'count', status: 'wrong', label: 'effect first' },
    { type: 'gauge', gauge: 'outOfTime', label: 'newer first' },
  ],
  steps: [
    {
      id: 'swap-own-lines',
      text: 'Make “Wall clock” list two of Payment’s own log lines in the wrong order.',
      hint: 'Drag “Payment’s clock” to −400 ms in one quick move. Payment logs a line every 200 ms.',
      conclusion: 'A clock that jumps back can mix up even one server’s own lines.',
      needs: [{ row: 'wall', tag: 'own-lines' }],
      solution: [1, { type: 'set', slider: 'skew', value: -400 }],
    },
    {
      id: 'miss-an-order',
      text: 'Make “Own + 1” list an effect above its cause.',
      hint: 'Crash Kitchen until it has missed an order. Then restart it.',
      conclusion: 'Once a server misses an order, “Own + 1” never catches up. “Lamport” does.',
      needs: [
        { row: 'own', tag: 'wrong' },
        { row: 'lamport', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'crash', node: 'kitchen' }, 2, { type: 'restart', node: 'kitchen' }],
    },
    {
      id: 'out-of-time-order',
      text: 'Make “Lamport” list a newer log line above an older one.',
      hint: 'Set “Delay” to 80 ms. The next order then starts before Kitchen’s “ready” reaches Shop.',
      conclusion: 'Causes still come first, but concurrent lines can be out of time order.',
      needs: [{ row: 'lamport', tag: 'out-of-time' }],
      solution: [{ type: 'set', slider: 'delay', value: 80 }],
    },
  ],
});
