import { definePlayground } from '#/course/author';
import { createStore } from '#/protocols/checkout/running/store/store';

const firstShop = { timeouts: true, deduplicates: true };

export default definePlayground({
  system: createStore({ lossyService: 'warehouse', dashboard: true }),
  rows: [
    {
      id: 'dashboard',
      label: 'Dashboard',
      rule: 'The shop sends “ship” only once. Its team watches only the errors.',
      params: firstShop,
    },
    {
      id: 'check',
      label: 'Check',
      rule: 'The same shop, but a check flags each paid order without a parcel after 3 s.',
      params: { ...firstShop, metrics: true },
    },
    {
      id: 'outbox',
      label: 'Outbox',
      rule: 'The shop has the check, and repeats each saved “ship” until it is confirmed.',
      params: { ...firstShop, metrics: true, outbox: true },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'lost', label: 'lost' },
    { type: 'gauge', gauge: 'errors', label: 'saw an error' },
    { type: 'gauge', gauge: 'flagged', label: 'flagged' },
  ],
  steps: [
    {
      id: 'correct-but-useless',
      text: 'Make five orders in a row fail, with no property broken for any of them.',
      hint: 'Crash Payments. “Never charged twice” and “every paid order ships” are both about charges.',
      conclusion: 'An order without a charge breaks neither property. So keep your error alerts too.',
      needs: [{ row: 'check', tag: 'no-sales' }],
      solution: [{ type: 'crash', node: 'payments' }],
    },
    {
      id: 'lost-despite-outbox',
      text: 'Lose a paid order despite the outbox, and wait until the check flags it.',
      hint: 'Crash the shop, and restart it. An order enters the outbox only when its receipt arrives.',
      conclusion: 'The shop forgot the order. The check starts from the charges, so it found it.',
      needs: [{ row: 'outbox', tag: 'caught' }],
      solution: [{ type: 'crash', node: 'shop' }, 1, { type: 'restart', node: 'shop' }],
    },
    {
      id: 'late-is-not-never',
      text: 'Make the check flag an order that “Outbox” ships and “Dashboard” loses.',
      hint: 'Crash the warehouse. As soon as the check flags an order, restart the warehouse.',
      conclusion: 'The outbox shipped this lamp. But a deadline can’t tell “late” from “never”.',
      needs: [
        { row: 'outbox', tag: 'late' },
        { row: 'dashboard', tag: 'unnoticed', isSameRequest: true },
      ],
      solution: [{ type: 'crash', node: 'warehouse' }, 9, { type: 'restart', node: 'warehouse' }],
    },
  ],
});
