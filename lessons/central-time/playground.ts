import { definePlayground } from '#/course/author';
import { cancellations } from '#/protocols/time/running/cancellations';

export default definePlayground({
  system: cancellations,
  rows: [
    {
      id: 'hybrid',
      label: 'Hybrid',
      rule: 'A server stamps a write with its hybrid clock, and says “done” at once.',
      params: { timestamps: 'hybrid' },
    },
    {
      id: 'wait',
      label: 'Wait',
      rule: 'Hybrid, but a server hides each write during the commit wait.',
      params: { timestamps: 'hybrid' },
      ownSliders: ['wait'],
    },
    {
      id: 'server',
      label: 'Ask T',
      rule: 'A server asks the timestamp server T before it saves a write.',
      params: { timestamps: 'oracle' },
    },
  ],
  sliders: ['error', 'wait'],
  meters: [
    { type: 'count', status: 'wrong', label: 'reversed' },
    { type: 'gauge', gauge: 'save', label: 'to save' },
    { type: 'answered', label: 'confirmed' },
  ],
  steps: [
    {
      id: 'order-without-cancellation',
      text: 'Make “Ask T” save an order but not its cancellation, while “Wait” saves both.',
      hint: 'Cut the link between B and T. Each server needs T for its own write.',
      conclusion: 'Without an answer from T, a server can’t save any write.',
      needs: [
        { row: 'server', tag: 'only-ordered' },
        { row: 'wait', tag: 'cancelled', isSameRequest: true },
      ],
      solution: [{ type: 'cut', link: 'B-time' }],
    },
    {
      id: 'too-short-but-lucky',
      text: 'Put the clocks further apart than the wait, but make only “Hybrid” fail.',
      hint: 'Set “Clock error” to ±25 ms. The clocks are then just 10 ms further apart than the wait.',
      conclusion: 'That was luck: the bank added 15 ms to the wait.',
      needs: [
        { row: 'wait', tag: 'lucky' },
        { row: 'hybrid', tag: 'wrong', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'error', value: 25 }],
    },
    {
      id: 'cover-bad-clocks',
      text: 'Make “Wait” safe for a clock error of ±40 ms, however fast the bank is.',
      hint: 'Set “Clock error” to ±40 ms and “Commit wait” to 80 ms. The wait must cover both clocks’ errors.',
      conclusion: 'The cancellation wins, but each save takes 80 ms or more.',
      needs: [{ row: 'wait', tag: 'covered' }],
      solution: [
        { type: 'set', slider: 'error', value: 40 },
        { type: 'set', slider: 'wait', value: 80 },
      ],
    },
  ],
});
