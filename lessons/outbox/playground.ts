import { definePlayground } from '#/course/author';
import { parcels } from '#/protocols/checkout/running/parcels';

export default definePlayground({
  system: parcels,
  rows: [
    {
      id: 'once',
      label: 'No retry',
      rule: 'The shop saves the order, and then sends “ship” at most once.',
      params: {},
    },
    {
      id: 'retry',
      label: 'Retry',
      rule: 'The shop keeps “ship” in memory, and repeats it until it is confirmed.',
      params: { retries: true },
    },
    {
      id: 'outbox',
      label: 'Outbox',
      rule: 'The shop saves “ship” with the order, and repeats it until it is confirmed.',
      params: { notification: 'outbox' },
    },
    {
      id: 'ids',
      label: 'Outbox + IDs',
      rule: 'The shop has an outbox, and the warehouse ignores an ID that it knows.',
      params: { notification: 'outbox', deduplicates: true },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'lost', label: 'lost' },
    { type: 'gauge', gauge: 'extra', label: 'extra' },
    { type: 'gauge', gauge: 'waiting', label: 'waiting' },
  ],
  steps: [
    {
      id: 'worse-than-once',
      text: 'Make “Outbox” send an extra lamp, with no lost message and no crash.',
      hint: 'Set “Delay” to 360 ms. The shop then repeats “ship” before the “confirm” is back.',
      conclusion: 'A slow link is enough: the shop can’t tell a late “confirm” from a lost one.',
      needs: [
        { row: 'outbox', tag: 'impatient' },
        { row: 'once', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'delay', value: 360 }],
    },
    {
      id: 'three-in-one-crash',
      text: 'Make “Retry” lose three orders in one crash.',
      hint: 'Cut the link to the warehouse. When four orders are in memory, crash the shop.',
      conclusion: 'Without an outbox, retries pile up in memory, and one crash erases them all.',
      needs: [{ row: 'retry', tag: 'mass-loss' }],
      solution: [{ type: 'cut', link: 'shop-warehouse' }, 4, { type: 'crash', node: 'shop' }],
    },
    {
      id: 'only-with-ids',
      text: 'Make one order go wrong in three shops, but right in “Outbox + IDs”.',
      hint: 'Set “Delay” to 360 ms. Then cut the link to the warehouse for about 3 s, and heal it.',
      conclusion: 'With an outbox and IDs, the fault made this lamp late, but not lost or doubled.',
      needs: [
        { row: 'ids', tag: 'late' },
        { row: 'once', tag: 'wrong', isSameRequest: true },
        { row: 'retry', tag: 'wrong', isSameRequest: true },
        { row: 'outbox', tag: 'wrong', isSameRequest: true },
      ],
      solution: [
        { type: 'set', slider: 'delay', value: 360 },
        { type: 'cut', link: 'shop-warehouse' },
        2,
        { type: 'heal', link: 'shop-warehouse' },
      ],
    },
  ],
});
