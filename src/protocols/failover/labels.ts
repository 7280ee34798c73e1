/** The words for the messages, operations, disk writes and timers of a primary and its replicas. */

import { defineLabels, reply, TIMEOUT } from '#/engine/contracts/labels';
import type { FailoverDisk, FailoverMessages } from './types';

export const failoverLabels = defineLabels<FailoverMessages, FailoverDisk>({
  title: 'Failover',
  messages: {
    order: 'order',
    saved: reply('confirmation'),
    replicate: 'log copy',
    stored: reply('acknowledgement'),
    rejected: reply('rejection'),
    probe: 'health check',
    status: reply('status'),
    promote: 'promotion',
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
