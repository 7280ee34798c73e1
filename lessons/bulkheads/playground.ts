import { definePlayground } from '#/course/author';
import { pools, TIMEOUT_US } from '#/protocols/service/running/pools/pools';

export default definePlayground({
  system: pools,
  rows: [
    {
      id: 'timeout',
      label: 'Timeout',
      rule: 'All 6 workers are shared. A worker waits up to 3.6 s for Reviews.',
      params: { layout: 'shared', lookupTimeoutUs: TIMEOUT_US },
    },
    {
      id: 'bulkhead',
      label: 'Bulkhead',
      rule: 'Orders and reviews have 3 workers each. There is no timeout.',
      params: { layout: 'split', lookupTimeoutUs: 0 },
    },
    {
      id: 'both',
      label: 'Both',
      rule: 'Orders and reviews have 3 workers each. A call to Reviews waits up to 3.6 s.',
      params: { layout: 'split', lookupTimeoutUs: TIMEOUT_US },
    },
  ],
  sliders: ['time', 'loss'],
  meters: [
    { type: 'answered', label: 'orders served', clients: 'Orders' },
    { type: 'answered', label: 'reviews shown', clients: 'Reviews' },
  ],
  steps: [
    {
      id: 'leak-the-workers',
      text: 'Lose some messages, until “Bulkhead” shows no reviews, but “Both” still does.',
      hint: 'Set “Messages lost” to 20 %, and watch the three workers for reviews.',
      conclusion: 'Without a timeout, each lost message costs a worker for good. Rare losses add up.',
      needs: [
        { row: 'bulkhead', tag: 'leaked' },
        { row: 'both', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 20 }],
    },
    {
      id: 'timeout-costs-a-review',
      text: 'Make “Both” give up on a slow review, while “Bulkhead” shows one.',
      hint: 'Set “Reviews replies in” to 3.7 s, just over the timeout.',
      conclusion: 'A timeout can’t tell slow from lost, so it also ends calls that would have worked.',
      needs: [
        { row: 'both', tag: 'too slow' },
        { row: 'bulkhead', node: 'readers', tag: 'right' },
      ],
      solution: [{ type: 'set', slider: 'time', value: 3700 }],
    },
    {
      id: 'orders-for-reviews',
      text: 'Make “Timeout” fail an order, but show a review that “Both” rejects.',
      hint: 'Set “Reviews replies in” to 3.2 s, just under the timeout.',
      conclusion: 'The wall saves the orders. Its price: reviews fail while a worker for orders is idle.',
      needs: [
        { row: 'both', node: 'readers', tag: 'beside idle' },
        { row: 'timeout', tag: 'right', isSameRequest: true },
        { row: 'timeout', node: 'customers', tag: 'full' },
        { row: 'both', node: 'customers', tag: 'right' },
      ],
      solution: [{ type: 'set', slider: 'time', value: 3200 }],
    },
  ],
});
