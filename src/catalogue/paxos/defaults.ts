/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const paxos = {
  protocol: 'paxos',
  faults: faults(toMessages, toNodes, 'disarm', 'set'),
  kinds: {
    prepare: { short: 'ASK', shape: 'hexagon', words: 'prepare request' },
    promise: { short: 'PROM', shape: 'circle', words: 'promise' },
    accept: { short: 'ACC', shape: 'square', words: 'accept request' },
    accepted: { short: 'OK', shape: 'circle', words: 'accept reply' },
    refusal: { short: 'NO', shape: 'diamond', words: 'refusal' },
  },
  observe: 'chosen',
} as const;
