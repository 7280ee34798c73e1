/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages } from '#/course/author';

export const menu = {
  protocol: 'menu',
  faults: faults(toMessages, 'slow', 'set', 'invoke'),
  kinds: {
    request: { short: 'ASK', shape: 'square', words: 'request' },
    answer: { short: 'ANS', shape: 'circle', words: 'answer' },
  },
  observe: 'menu',
  checks: ['no dish comes twice'],
} as const;
