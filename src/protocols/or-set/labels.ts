/** The words for the messages, operations, disk writes and timers of the observed-remove set. */

import { defineLabels, reply, withOperand } from '#/engine/contracts/labels';
import { formatEditCall } from '../register/labels';
import { formatPayload, type Payload } from './payload';
import type { ListDisk, ListMessages } from './replica';

export const listLabels = defineLabels<ListMessages, ListDisk>({
  title: 'OR-set',
  messages: { list: 'list', merged: reply('merged list') },
  operations: { add: withOperand('addition'), remove: withOperand('deletion') },
  writes: {
    list: ({ tags }) => (tags.length === 0 ? 'saves an empty list' : `saves a list: ${tags.join(', ')}`),
  },
  timers: { resend: 'retry timer' },
  lanes: { call: formatEditCall, change: ({ value }) => formatPayload(value as Payload) },
});
