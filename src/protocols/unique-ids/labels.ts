/** The words for the messages, operations, disk writes and timers of tills that make IDs. */

import { defineLabels, refusal, reply } from '#/engine/contracts/labels';
import { formatId } from './generators';
import type { IdDisk, IdMessages } from './types';

export const idLabels = defineLabels<IdMessages, IdDisk>({
  title: 'Unique IDs',
  icons: { till: 'store', database: 'database' },
  messages: {
    order: { noun: 'order', text: ({ customer, id }) => `${customer}: ${formatId(id)}` },
    saved: reply('confirmation', ({ customer }) => `${customer} saved`),
    rejected: refusal('rejection', ({ customer }) => `${customer} rejected`),
  },
  operations: {},
  writes: {
    arrivals: 'opens for customers',
    writes: {
      append: ({ customer, replaced }) =>
        `stores ${customer}’s order${replaced ? ` over ${replaced}’s` : ''}`,
    },
  },
  timers: { 'next customer': 'next customer timer' },
});
