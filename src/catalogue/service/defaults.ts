/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const service = {
  protocol: 'service',
  faults: faults(toMessages, toNodes, 'set', 'invoke'),
  kinds: {
    request: { short: 'PAY', shape: 'square', words: 'payment' },
    answer: { short: 'OK', shape: 'circle', words: 'reply' },
    refusal: { short: 'REF', shape: 'diamond', words: 'refusal' },
  },
  observe: 'tally',
  checks: ['every request is somewhere', 'every call ends once', 'Little’s law'],
} as const;
