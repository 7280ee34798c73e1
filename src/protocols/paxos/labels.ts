/** The words for the messages, operations, disk writes and timers of Paxos. */

import { defineLabels, formatOperand, reply, WORK, withOperand } from '#/engine/contracts/labels';
import type { PaxosDisk, PaxosMessages } from './types';

export const paxosLabels = defineLabels<PaxosMessages, PaxosDisk>({
  title: 'Paxos',
  messages: {
    prepare: 'prepare request',
    promise: reply('promise'),
    accept: 'accept request',
    accepted: reply('accept reply'),
    rejection: reply('rejection'),
  },
  operations: { propose: withOperand('proposal'), book: (guest) => `booking for ${String(guest)}` },
  writes: {
    promised: (n) => `promises to reject ballots below ${n}`,
    ballot: (n) => `begins ballot ${n}`,
    accepted: { append: ({ n, value }) => `accepts ${formatOperand(value)} (ballot ${n})` },
  },
  timers: { retry: 'retry timer', answer: WORK },
  lanes: {
    call: ({ value }, result) => (result?.as === 'value' ? `told “${result.value}”` : `wants “${value}”`),
  },
});
