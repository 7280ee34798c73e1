/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const checkout = {
  protocol: 'checkout',
  faults: faults(toMessages, toNodes, 'disarm', 'set', 'invoke'),
  kinds: {
    order: { short: 'ORD', shape: 'square', words: 'order' },
    page: { short: 'PAGE', shape: 'square', words: 'page' },
    thanks: { short: 'OK', shape: 'circle', words: 'thanks' },
    sorry: { short: 'ERR', shape: 'diamond', words: 'error' },
    charge: { short: 'PAY', shape: 'square', words: 'payment request' },
    receipt: { short: 'RCP', shape: 'circle', words: 'receipt' },
    refusal: { short: 'NO', shape: 'diamond', words: 'refusal' },
    ship: { short: 'SHIP', shape: 'hexagon', words: 'message to the warehouse' },
    shipped: { short: 'OK', shape: 'circle', words: 'answer of the warehouse' },
  },
  observe: 'storm',
} as const;
