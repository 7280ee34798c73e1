import { definePlayground } from '#/course/author';
import { parcels } from '#/protocols/checkout/running/parcels';
import curves from './curves.json' with { type: 'json' };

const lost = {
  type: 'gauge',
  gauge: 'lost',
  label: 'paid orders lost',
  singular: 'paid order lost',
} as const;
const extra = { type: 'gauge', gauge: 'extra', label: 'extra lamps', singular: 'extra lamp' } as const;
const waiting = {
  type: 'gauge',
  gauge: 'waiting',
  label: 'orders waiting',
  singular: 'order waiting',
} as const;
const crash = [{ type: 'crash', node: 'warehouse' }] as const;

export default definePlayground({
  system: parcels,
  intro: 'A shop saves each paid order, and then tells its warehouse to ship a lamp.',
  rows: [
    {
      id: 'once',
      label: 'Dual write',
      rule: 'The shop saves the order, and then sends “ship” at most once.',
      params: {},
    },
    {
      id: 'retry',
      label: 'Dual write + retry',
      rule: 'The shop repeats an unconfirmed “ship”, which it keeps only in memory.',
      params: { retries: true },
    },
    {
      id: 'outbox',
      label: 'Outbox',
      rule: 'The shop saves “ship” with the order. Its relay repeats “ship” until it is confirmed.',
      params: { notification: 'outbox' },
    },
    {
      id: 'ids',
      label: 'Outbox + inbox',
      rule: 'The relay repeats each saved “ship” until confirmed. The warehouse ships each order number once.',
      params: { notification: 'outbox', deduplicates: true },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [lost, extra, waiting],
  curves,
  steps: [
    {
      id: 'sell-through-an-outage',
      guess: {
        facts:
          'The warehouse crashes, and stays down for a while. Customers keep ordering. A shop thanks the customer once it has sent “ship”.',
        question: 'Which shop goes on selling while the warehouse is down?',
        options: ['Both', 'Only Dual write', 'Only Outbox', 'Neither'],
        answer: 0,
      },
      rows: ['once', 'outbox'],
      meters: [lost, waiting],
      controls: [
        { type: 'fault', label: 'Crash the warehouse', repairLabel: 'Restart the warehouse', changes: crash },
      ],
      text: 'Crash the warehouse, and watch the new orders.',
      hint: 'Leave the warehouse down, until it has missed four orders.',
      needs: [
        { row: 'outbox', tag: 'unsynced' },
        { row: 'once', tag: 'wrong', isSameRequest: true },
      ],
      count: 4,
      solution: crash,
      followUp: {
        text: 'Both shops have sold lamps. Now restart the warehouse, and see who gets one.',
        hint: 'Restart the warehouse, and leave it running.',
        needs: [{ row: 'outbox', tag: 'late' }],
        count: 4,
        solution: [{ type: 'restart', node: 'warehouse' }],
      },
      conclusion:
        'Neither shop waits for the warehouse, so both went on selling. “Dual write” lost every order that the warehouse missed. “Outbox” ships those lamps late, but loses none, because it keeps each “ship” until it’s confirmed.',
    },
    {
      id: 'worse-than-once',
      guess: {
        facts:
          'Suppose that each message takes 600 ms, and none gets lost. The relay repeats an unconfirmed “ship” every 500 ms. Without an inbox, each “ship” sends a lamp.',
        question: 'How many lamps does each customer of “Outbox” get?',
        options: ['1 lamp', '2 lamps', '3 lamps', 'Ever more'],
        answer: 2,
      },
      rows: ['outbox', 'ids'],
      meters: [extra],
      controls: [{ type: 'slider', slider: 'delay' }],
      curve: { slider: 'delay', unit: 'per 100 orders, in the long run' },
      text: 'Raise the delay to 600 ms, and count each order’s lamps.',
      hint: 'Drag “Delay to warehouse” all the way up, to 600 ms.',
      range: { slider: 'delay', min: 520 },
      needs: [
        { row: 'outbox', tag: 'impatient' },
        { row: 'ids', tag: 'right', isSameRequest: true },
      ],
      count: 2,
      solution: [{ type: 'set', slider: 'delay', value: 600 }],
      conclusion:
        'At this delay, customers get 3 lamps, because the relay repeats “ship” twice before the first “confirm” is back. “Outbox + inbox” repeats too, but its warehouse recognises the order number, and sends one lamp.',
    },
    {
      id: 'three-in-one-crash',
      rows: ['retry', 'ids'],
      meters: [lost, waiting],
      controls: [{ type: 'links' }, { type: 'nodes' }],
      text: 'Both shops repeat “ship”, so why save it? Make “Dual write + retry” lose three paid orders in one crash.',
      hint: 'Cut the link to the warehouse. When four orders are in memory, crash the shop.',
      needs: [{ row: 'retry', tag: 'mass-loss' }],
      misses: [
        {
          row: 'retry',
          tag: 'error',
          text: 'While the shop is down, nobody pays. If it has lost fewer than three orders, restart it, and let more messages pile up.',
        },
        {
          row: 'retry',
          tag: 'unsynced',
          text: 'Messages are piling up now. Where does each shop keep them?',
        },
      ],
      solution: [{ type: 'cut', link: 'shop-warehouse' }, 4, { type: 'crash', node: 'shop' }],
      conclusion:
        'The retries piled up in memory, and one crash erased them all. “Outbox + inbox” lost none, because its messages are on disk. It ships those lamps once the faults are over.',
    },
  ],
});
