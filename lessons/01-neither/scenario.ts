/** A browser, a payment service with a ledger, one link, one call at a time. */

import { ms } from '#/author';
import { oneCharge } from '#/protocols/rpc/systems/one-charge';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...oneCharge,
  name: 'neither',
  title: 'One charge, one link',
  summary:
    'A browser asks a payment service to charge 10, and waits 200 ms for a reply. The service writes each charge first, then sends a receipt. Each message takes 50 ms.',
  front: ['requests-lost', 'replies-lost', 'latency', 'timeout'],
  press: [],
  until: { type: 'completed' },
  opening: { atUs: 30 * ms },
  results: {
    asked: 'The browser has asked for a charge of {amount}.',
    'charged, answer on its way': 'The card is charged. A reply is on its way.',
    'charged, silence': 'The card is charged. The browser doesn’t know.',
    'charged and known': 'Charged once, and the browser has the receipt.',
    'not charged, unknown': 'Nothing was charged. The browser doesn’t know.',
    'charged, unknown': 'The card was charged. The browser doesn’t know.',
    'charged more than known': 'Charged {charges|time|times}. The browser thinks it was once.',
    declined: 'Declined. Nothing was charged, and the browser knows.',
  },
  explore: {
    maxLost: 2,
    maxDuplicated: 1,
    maxCrashes: 1,
    mayCrash: ['payment'],
    depth: 40,
    states: 200_000,
    params: { account: 'either', receipts: 'either' },
  },
} satisfies Authored<Scenario>;
