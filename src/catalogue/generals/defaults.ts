/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const generals = {
  protocol: 'generals',
  faults: faults(toMessages, toNodes, 'set', 'invoke'),
  kinds: {
    order: { short: 'A', shape: 'square', words: 'order' },
    report: { short: 'SAID', shape: 'circle', words: 'report' },
  },
  observe: 'payments',
} as const;
