/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const comments = {
  protocol: 'comments',
  faults: faults(toMessages, toNodes, 'disarm', 'set', 'invoke'),
  kinds: {
    order: { short: 'NEW', shape: 'square', words: 'comment' },
    confirmation: { short: 'OK', shape: 'circle', words: 'answer' },
    'wrong address': { short: 'NO', shape: 'circle', words: 'refusal' },
  },
  observe: 'label',
} as const;

export const orders = {
  protocol: 'orders',
  faults: faults(toMessages, toNodes, 'disarm', 'set', 'invoke'),
  kinds: {
    order: { short: 'ORD', shape: 'square', words: 'order' },
    confirmation: { short: 'OK', shape: 'circle', words: 'confirmation' },
  },
  observe: 'tally',
} as const;

export const payments = {
  protocol: 'payments',
  faults: faults(toMessages, toNodes, 'disarm', 'set', 'invoke'),
  kinds: {
    order: { short: 'PAY', shape: 'square', words: 'payment request' },
    confirmation: { short: 'RCP', shape: 'circle', words: 'receipt' },
  },
  observe: 'ending',
} as const;
