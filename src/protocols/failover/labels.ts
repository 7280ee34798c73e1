/** The words for the messages, operations, disk writes and timers of a primary and its replicas. */

import { defineLabels, refusal, reply, TIMEOUT } from '#/engine/contracts/labels';
import type { FailoverDisk, FailoverMessages } from './types';

/** Customers take turns, so that two orders with the same number can be told apart. */
const CUSTOMERS = 'Ben Ada Raj Mia Eli Ida Kai Zoe Leo Eva'.split(' ');
export const getCustomer = (id: number) => CUSTOMERS[id % CUSTOMERS.length] as string;

export const failoverLabels = defineLabels<FailoverMessages, FailoverDisk>({
  title: 'Failover',
  icons: { shop: 'store', database: 'database' },
  messages: {
    order: {
      noun: 'order',
      text: ({ ids }) => (ids.length === 1 ? `${getCustomer(ids[0] ?? 0)}’s order` : `${ids.length} orders`),
    },
    saved: reply('confirmation', ({ receipts }) =>
      receipts.length === 1 ? `saved #${receipts[0]?.number}` : `saved ${receipts.length} orders`,
    ),
    replicate: {
      noun: 'log copy',
      text: ({ offset, entries }) =>
        `copy #${offset + 1}${entries.length > 1 ? `–${offset + entries.length}` : ''}`,
    },
    stored: reply('acknowledgement', ({ length }) => `stored #${length}`),
    rejected: refusal('rejection', 'rejected'),
    probe: { noun: 'health check', text: 'status?' },
    status: reply('status', ({ length }) => (length > 0 ? `up to #${length}` : 'no orders')),
    promote: { noun: 'promotion', text: 'promote' },
  },
  operations: {},
  writes: {
    membership: ({ isPrimary }) => `notes that it is ${isPrimary ? 'the primary' : 'a replica'}`,
    log: { append: 'adds an order to its log', persist: 'replaces the end of its log' },
    primary: 'notes which database is the primary',
    'orders placed': 'counts the order',
    'probe round': 'counts the health check',
    receipts: { append: 'saves the confirmation' },
  },
  timers: {
    timeout: TIMEOUT,
    'resend log': 'retry timer',
    'send #': 'replication timer',
    'next order': 'next order timer',
  },
});
