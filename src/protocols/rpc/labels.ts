/** The words for the messages, operations, disk writes and timers of a remote procedure call. */

import { BACKOFF, defineLabels, refusal, reply, TIMEOUT, WORK, withOperand } from '#/engine/contracts/labels';
import type { RpcDisk, RpcMessages } from './types';

export const rpcLabels = defineLabels<RpcMessages, RpcDisk>({
  title: 'RPC',
  icons: { client: 'browser', server: 'card' },
  messages: {
    charge: { noun: 'charge', text: ({ amount }) => `charge $${amount}` },
    receipt: reply('receipt', ({ charged }) => `receipt for $${charged}`),
    error: refusal('error reply', ({ code }) => code),
  },
  operations: { charge: withOperand('charge') },
  writes: {
    ledger: { append: ({ amount }) => `writes a charge of ${amount} to its ledger` },
    declined: { append: 'notes that it declined the charge' },
  },
  timers: { 'timeout of': TIMEOUT, 'pause before retrying': BACKOFF, work: WORK },
});
