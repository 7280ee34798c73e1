/** The words for the messages, operations, disk writes and timers of tills that make IDs. */

import { defineLabels, reply } from '#/engine/contracts/labels';
import type { IdDisk, IdMessages } from './types';

export const idLabels = defineLabels<IdMessages, IdDisk>({
  title: 'Unique IDs',
  messages: { order: 'order', saved: reply('confirmation'), rejected: reply('rejection') },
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
