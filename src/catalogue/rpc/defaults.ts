/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const rpc = {
  protocol: 'rpc',
  faults: faults(toMessages, toNodes, 'disarm', 'set', 'invoke'),
  kinds: {
    charge: { short: 'CHG', shape: 'square', words: 'charge' },
    receipt: { short: 'RCP', shape: 'circle', words: 'receipt' },
    error: { short: 'ERR', shape: 'circle', words: 'error reply' },
  },
  observe: 'outcome',
  checks: ['a receipt means a charge', 'failed means nothing happened'],
} as const;
