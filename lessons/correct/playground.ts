import { definePlayground } from '#/course/author';
import { createStore } from '#/protocols/checkout/running/store/store';
import curves from './curves.json' with { type: 'json' };

const firstShop = { timeouts: true, deduplicates: true };
const lost = {
  type: 'gauge',
  gauge: 'lost',
  label: 'paid orders lost',
  singular: 'paid order lost',
} as const;
const errors = { type: 'gauge', gauge: 'errors', label: 'errors shown', singular: 'error shown' } as const;
const flagged = {
  type: 'gauge',
  gauge: 'flagged',
  label: 'orders flagged',
  singular: 'order flagged',
} as const;
const loss = { type: 'slider', slider: 'loss' } as const;
const curve = {
  slider: 'loss',
  unit: 'per 100 orders. Flags come 3 s later, which can shift their count by 1',
};

export default definePlayground({
  system: createStore({ lossyService: 'warehouse', dashboard: true }),
  intro: 'A shop charges each customer at Payments, and then tells the warehouse to ship a lamp.',
  rows: [
    {
      id: 'dashboard',
      label: 'Dashboard',
      rule: 'The shop sends “ship” only once. Its team watches only the errors.',
      params: firstShop,
    },
    {
      id: 'check',
      label: 'Check per order',
      rule: '“Ship” is sent once. A check flags paid orders without a parcel after 3 s.',
      params: { ...firstShop, metrics: true },
    },
    {
      id: 'outbox',
      label: 'Check + outbox',
      rule: 'The shop has the check, and repeats each saved “ship” until it is confirmed.',
      params: { ...firstShop, metrics: true, outbox: true },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [lost, errors, flagged],
  curves,
  steps: [
    {
      id: 'count-the-flags',
      guess: {
        facts:
          'Suppose that half of the “ship” messages get lost, and half of the warehouse’s confirmations too. After a timeout, the shop thanks the customer anyway.',
        question: 'Of 100 orders, how many does the check flag?',
        options: ['None', 'About 25', 'About 50', 'About 75'],
        answer: 2,
      },
      rows: ['dashboard', 'check'],
      controls: [loss],
      curve,
      text: 'Lose half of the messages, and see which team notices.',
      hint: 'Set the loss to 50 %, and leave it there. The check waits 3 s for each parcel.',
      range: { slider: 'loss', min: 50 },
      needs: [
        { row: 'check', tag: 'caught' },
        { row: 'dashboard', tag: 'unnoticed', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 50 }],
      conclusion:
        'At 50 % loss, both shops lose about 50 orders in 100, without any error. The check flags those orders, though it saves none. A lost confirmation harms nobody: that lamp has left.',
    },
    {
      id: 'late-is-not-never',
      guess: {
        facts:
          'Now a shop with an outbox repeats “ship” every second, so three tries fit before the check’s deadline. Suppose that 70 % of the messages get lost.',
        question: 'How many of its orders does “Check + outbox” flag?',
        options: ['None', 'About a third', 'Most of them'],
        answer: 1,
      },
      rows: ['check', 'outbox'],
      meters: [lost, flagged],
      controls: [loss],
      curve,
      text: 'Lose 70 % of the messages, and follow the flagged orders.',
      hint: 'Set the loss to 70 % or more, and wait until a flagged order ships after all.',
      range: { slider: 'loss', min: 70 },
      needs: [
        { row: 'outbox', tag: 'late' },
        { row: 'check', tag: 'lost', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 70 }],
      conclusion:
        'The outbox loses no order here. But at 70 % loss, about a third miss all three tries, and are flagged before they ship. A check can’t tell “late” from “never”: allow time for retries.',
    },
    {
      id: 'lost-despite-outbox',
      rows: ['dashboard', 'outbox'],
      meters: [lost, flagged],
      controls: [loss, { type: 'nodes' }],
      text: 'Does a shop with an outbox still need the check? Make “Check + outbox” lose a paid order, and wait for its flag.',
      hint: 'An order enters the outbox only when its receipt arrives. Crash the shop while it is selling, and wait.',
      needs: [{ row: 'outbox', tag: 'caught' }],
      misses: [
        {
          row: 'outbox',
          tag: 'unknown',
          text: 'The shop still knows those orders, and keeps trying. When is an order paid, but not yet saved?',
        },
      ],
      solution: [{ type: 'crash', node: 'shop' }],
      conclusion:
        'The shop crashed before it had saved a charged order, so the outbox never had it. The check flagged it anyway. Keep both: the outbox prevents most losses, and the check finds the rest.',
    },
  ],
});
