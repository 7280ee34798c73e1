import { definePlayground } from '#/course/author';
import { foodShop } from '#/protocols/logical-clocks/running/food-shop';

export default definePlayground({
  system: foodShop,
  rows: [
    {
      id: 'wall',
      label: 'Wall clock',
      rule: 'Each server stamps a line with the time on its own clock.',
      params: { sort: 'clock' },
    },
    {
      id: 'own',
      label: 'Own + 1',
      rule: 'Each server counts only its own lines. Ties are listed Shop, Payment, Kitchen.',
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
    { type: 'wrong', label: 'effect first' },
    { type: 'gauge', gauge: 'outOfTime', label: 'out of time order' },
  ],
  goals: [
    {
      id: 'swap-own-lines',
      text: 'Make “Wall clock” list two of Payment’s own lines in the wrong order.',
      hint: 'Payment logs a line every 200 ms. Set its clock back by more than that, in one quick move.',
      conclusion: 'A clock that jumps back can mix up even one server’s own lines.',
      needs: [{ row: 'wall', tag: 'own-lines' }],
      solution: [1, { type: 'set', slider: 'skew', value: -400 }],
    },
    {
      id: 'miss-an-order',
      text: '“Own + 1” looks fine. Make it list an effect above its cause.',
      hint: 'Its counters agree only while every server sees every order. Crash Kitchen for one order, and restart it.',
      conclusion: 'Once a server misses an order, “Own + 1” never catches up. “Lamport” does.',
      needs: [
        { row: 'own', tag: 'wrong' },
        { row: 'lamport', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'crash', node: 'kitchen' }, 2, { type: 'restart', node: 'kitchen' }],
    },
    {
      id: 'out-of-time-order',
      text: '“Lamport” always puts causes first. Make it list a new line above an older one.',
      hint: 'Shop learns Kitchen’s number from “ready”. Raise the delay until the next order starts before “ready” arrives.',
      conclusion: 'Causes still come first, but concurrent lines can be out of time order.',
      needs: [{ row: 'lamport', tag: 'out-of-time' }],
      solution: [{ type: 'set', slider: 'delay', value: 80 }],
    },
  ],
});
