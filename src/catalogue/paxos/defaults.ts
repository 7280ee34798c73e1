/** Scenario defaults: message styles, available faults and the observer. */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const paxos = {
  protocol: 'paxos',
  faults: faults(networkFaults, nodeFaults, 'disarm', 'set'),
  kinds: {
    prepare: { short: 'ASK', shape: 'hexagon', label: 'prepare request' },
    promise: { short: 'PROM', shape: 'circle', label: 'promise' },
    accept: { short: 'ACC', shape: 'square', label: 'accept request' },
    accepted: { short: 'OK', shape: 'circle', label: 'accept reply' },
    refusal: { short: 'NO', shape: 'diamond', label: 'refusal' },
  },
  observe: 'chosen',
} as const;
