import { definePlayground } from '#/course/author';
import { pools, TIMEOUT_US } from '#/protocols/service/running/pools/pools';
import curves from './curves.json' with { type: 'json' };

const orders = {
  type: 'count',
  status: 'error',
  clients: 'Orders',
  label: 'orders rejected',
  singular: 'order rejected',
} as const;
const shown = {
  type: 'count',
  status: 'right',
  clients: 'Reviews',
  label: 'reviews shown',
  singular: 'review shown',
} as const;
const time = { type: 'slider', slider: 'time' } as const;

export default definePlayground({
  system: pools,
  intro: 'Sam’s shop has 6 workers, which take pizza orders, and fetch reviews from another service.',
  rows: [
    {
      id: 'timeout',
      label: 'Shared pool',
      rule: 'All 6 workers are shared. A worker waits up to 3.6 s for Reviews.',
      params: { layout: 'shared', lookupTimeoutUs: TIMEOUT_US },
    },
    {
      id: 'bulkhead',
      label: 'Bulkhead, no timeout',
      rule: 'Orders and reviews have 3 workers each. A worker waits for Reviews without a limit.',
      params: { layout: 'split', lookupTimeoutUs: 0 },
    },
    {
      id: 'both',
      label: 'Bulkhead',
      rule: 'Orders and reviews have 3 workers each. A worker waits up to 3.6 s for Reviews.',
      params: { layout: 'split', lookupTimeoutUs: TIMEOUT_US },
    },
  ],
  sliders: ['time', 'loss'],
  meters: [orders, shown],
  curves,
  steps: [
    {
      id: 'before-the-timeout',
      guess: {
        facts:
          'Each second, 2 orders and 2 requests for reviews arrive. An order keeps a worker busy for 0.7 s. Suppose that Reviews gets slower and slower.',
        question: 'Which of these reply times first makes “Shared pool” reject orders?',
        options: ['1.7 s', '2.7 s', '3.7 s'],
        answer: 1,
      },
      rows: ['timeout', 'both'],
      meters: [orders],
      controls: [time],
      curve: { slider: 'time', unit: 'per 100 orders, in the long run' },
      text: 'Slow Reviews down, until “Shared pool” rejects orders.',
      hint: 'Raise “Reviews replies in”, until reviews and orders together need more than 6 workers.',
      range: { slider: 'time', min: 2700 },
      needs: [
        { row: 'timeout', node: 'customers', tag: 'full' },
        { row: 'both', tag: 'right', isSameRequest: true },
      ],
      count: 2,
      solution: [{ type: 'set', slider: 'time', value: 2700 }],
      conclusion:
        'Orders already fail at 2.7 s, before any call times out, because reviews and orders then need more workers than the shop has. “Bulkhead” rejects no order, however slow Reviews gets.',
    },
    {
      id: 'idle-behind-the-wall',
      guess: {
        facts:
          'Now Reviews is only a little slow, and replies in 1.7 s. There are still 2 reviews and 2 orders per second, and an order takes 0.7 s.',
        question: 'Which shop serves every request?',
        options: ['Only Shared pool', 'Only Bulkhead', 'Both shops'],
        answer: 0,
      },
      rows: ['timeout', 'both'],
      meters: [orders, shown],
      controls: [time],
      curve: { slider: 'time', unit: 'per 100 orders or 100 reviews, in the long run' },
      text: 'Set the reply time to 1.7 s, and look for idle workers.',
      hint: 'Set “Reviews replies in” to 1.7 s.',
      range: { slider: 'time', min: 1700, max: 2200 },
      needs: [
        { row: 'both', node: 'readers', tag: 'beside idle' },
        { row: 'timeout', tag: 'right', isSameRequest: true },
      ],
      count: 2,
      solution: [{ type: 'set', slider: 'time', value: 1700 }],
      conclusion:
        'From 1.7 to 2.2 s, only “Shared pool” serves everyone. “Bulkhead” rejects some reviews, because they need more than their share, and can’t borrow idle workers. In return, its orders survive any slowdown.',
    },
    {
      id: 'leak-the-workers',
      rows: ['bulkhead', 'both'],
      meters: [orders, shown],
      controls: [time, { type: 'slider', slider: 'loss' }],
      text: 'Does a bulkhead need a timeout? In the shop without one, block all 3 workers for reviews for ever.',
      hint: 'Set “Messages lost” to 30 %, and watch the three workers for reviews.',
      needs: [{ row: 'bulkhead', tag: 'leaked' }],
      misses: [
        {
          row: 'bulkhead',
          tag: 'beside idle',
          text: 'The pool was full, but a worker is free again once it gets its reply. All three must get none.',
        },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 30 }],
      followUp: {
        text: 'All three are blocked. Now end the loss, let Reviews reply in time, and see which shop shows reviews again.',
        hint: 'Set “Messages lost” to 0 %, and keep the reply time under the timeout of 3.6 s.',
        range: { slider: 'loss', max: 0 },
        needs: [
          { row: 'bulkhead', tag: 'leaked' },
          { row: 'both', tag: 'right', isSameRequest: true },
        ],
        count: 3,
        solution: [{ type: 'set', slider: 'loss', value: 0 }],
      },
      conclusion:
        'Without a timeout, the reviews stay down, because each lost message blocked a worker for ever. With a timeout, they come back. In both shops, the bulkhead protected every order.',
    },
  ],
});
