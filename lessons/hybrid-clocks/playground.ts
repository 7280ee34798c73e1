import { definePlayground } from '#/course/author';
import { backups, MAX_OFFSET_US } from '#/protocols/logical-clocks/running/backups';

export default definePlayground({
  system: backups,
  rows: [
    {
      id: 'wall',
      label: 'Wall clock',
      rule: 'Each server stamps a step with the time on its own clock.',
      params: { timestamps: 'clock' },
    },
    {
      id: 'hybrid',
      label: 'Hybrid',
      rule: 'Each server uses the latest time that it knows, and a counter.',
      params: { timestamps: 'hybrid' },
    },
    {
      id: 'limit',
      label: 'With limit',
      rule: 'Hybrid, but a server rejects timestamps over 200 ms ahead of its clock.',
      params: { timestamps: 'hybrid', maxOffsetUs: MAX_OFFSET_US },
    },
  ],
  sliders: ['skew', 'delay'],
  meters: [
    { type: 'count', status: 'wrong', label: 'broken' },
    { type: 'gauge', gauge: 'error', label: 'time error' },
    { type: 'gauge', gauge: 'rejected', label: 'rejected' },
  ],
  steps: [
    {
      id: 'order-from-the-future',
      text: 'In “Hybrid”, make Shop stamp an order with a time in the future.',
      hint: 'Set “Payment’s clock” to +400 ms. Kitchen’s “ready” then carries that time to Shop.',
      conclusion: 'Messages spread a fast clock’s time, even back to Shop.',
      needs: [{ row: 'hybrid', tag: 'future-order' }],
      solution: [{ type: 'set', slider: 'skew', value: 400 }],
    },
    {
      id: 'hide-a-wrong-clock',
      text: 'Make Payment’s clock 100 ms wrong, but keep an order fine in “Wall clock”.',
      hint: 'Set “Delay” to 120 ms, and “Payment’s clock” to −100 ms. The error must stay below the delay.',
      conclusion: 'The clock is still wrong. Only the slow network hides it.',
      needs: [{ row: 'wall', tag: 'hidden-error' }],
      solution: [
        { type: 'set', slider: 'delay', value: 120 },
        1,
        { type: 'set', slider: 'skew', value: -100 },
      ],
    },
    {
      id: 'reject-the-true-time',
      text: 'Make “With limit” reject a timestamp that is exactly right.',
      hint: 'Set “Payment’s clock” to −400 ms. A server can compare a timestamp only with its own clock.',
      conclusion: 'No backup breaks, but one slow clock stops good orders.',
      needs: [{ row: 'limit', tag: 'true-time-rejected' }],
      solution: [{ type: 'set', slider: 'skew', value: -400 }],
    },
  ],
});
