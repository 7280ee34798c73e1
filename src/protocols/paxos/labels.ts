/** The words for the messages, operations, disk writes and timers of Paxos. */

import { defineLabels, formatOperand, refusal, reply, WORK, withOperand } from '#/engine/contracts/labels';
import type { PaxosDisk, PaxosMessages } from './types';

export const paxosLabels = defineLabels<PaxosMessages, PaxosDisk>({
  title: 'Paxos',
  icons: { acceptor: 'database' },
  messages: {
    prepare: { noun: 'prepare request', text: ({ n }) => `prepare #${n}` },
    promise: reply('promise', ({ n, last }) => (last ? `promise, has “${last.value}”` : `promise #${n}`)),
    accept: { noun: 'accept request', text: ({ n, value }) => `accept #${n} “${value}”` },
    accepted: reply('accept reply', ({ n }) => `accepted #${n}`),
    rejection: refusal('rejection', ({ n }) => `rejected #${n}`),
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
