/** The words for the messages, operations, disk writes and timers of the observed-remove set. */

import { defineLabels, fitMessage, type MessageText, reply, withOperand } from '#/engine/contracts/labels';
import { formatEditCall } from '../register/labels';
import { formatUpdate, type Payload } from './payload';
import type { ListDisk, ListMessages } from './replica';

const formatList: MessageText<Payload> = (payload, { params }) =>
  fitMessage(formatUpdate(params.merge, payload), 'list');

export const listLabels = defineLabels<ListMessages, ListDisk>({
  title: 'OR-set',
  icons: { replica: 'phone' },
  messages: { list: { noun: 'list', text: formatList }, merged: reply('merged list', formatList) },
  operations: { add: withOperand('addition'), remove: withOperand('deletion') },
  writes: {
    list: ({ tags }) => (tags.length === 0 ? 'saves an empty list' : `saves a list: ${tags.join(', ')}`),
  },
  timers: { resend: 'retry timer' },
  lanes: { call: formatEditCall },
});
