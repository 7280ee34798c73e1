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
      rule: 'Hybrid, but a server rejects a timestamp that is over 200 ms ahead of its clock.',
      params: { timestamps: 'hybrid', maxOffsetUs: MAX_OFFSET_US },
    },
  ],
  sliders: ['skew', 'delay'],
  meters: [
    { type: 'wrong', label: 'broken' },
    { type: 'gauge', gauge: 'error', label: 'time error' },
    { type: 'gauge', gauge: 'rejected', label: 'rejected' },
  ],
  goals: [
    {
      id: 'hide-a-wrong-clock',
      text: 'Set Payment’s clock 100 ms wrong or more. Get a fine order in “Wall clock”.',
      hint: 'A backup breaks only if the clock’s error exceeds the time that a message takes. Raise the delay.',
      conclusion: 'The clock is still wrong. Only the slow network hides it.',
      needs: [{ row: 'wall', tag: 'hidden-error' }],
      solution: [
        { type: 'set', slider: 'delay', value: 120 },
        1,
        { type: 'set', slider: 'skew', value: -100 },
      ],
    },
    {
      id: 'order-from-the-future',
      text: 'Shop’s clock is right. Make “Hybrid” stamp “ordered” with a future time.',
      hint: 'Shop comes first in each order, but Kitchen’s “ready” has a timestamp too. Make Payment’s clock very fast.',
      conclusion: 'Messages spread a fast clock’s time, even back to Shop.',
      needs: [{ row: 'hybrid', tag: 'future-order' }],
      solution: [{ type: 'set', slider: 'skew', value: 400 }],
    },
    {
      id: 'reject-the-true-time',
      text: 'The limit stops fast clocks. Make it reject a timestamp that is exactly right.',
      hint: 'A server can compare a timestamp only with its own clock. Make Payment’s clock very slow.',
      conclusion: 'No backup breaks, but one slow clock stops good orders.',
      needs: [{ row: 'limit', tag: 'true-time-rejected' }],
      solution: [{ type: 'set', slider: 'skew', value: -400 }],
    },
  ],
});
