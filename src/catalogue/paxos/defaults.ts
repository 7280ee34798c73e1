/**
 * Fields that this folder's scenarios share: the protocol, the faults that users may inject, how each kind of
 * message is drawn (`kinds`), and the function that labels a run's outcome (`observe`).
 */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const paxos = {
  protocol: 'paxos',
  faults: faults(networkFaults, nodeFaults, 'disarm', 'set'),
  kinds: {
    prepare: { short: 'ASK', shape: 'hexagon', label: 'prepare request' },
    promise: { short: 'PROM', shape: 'circle', label: 'promise' },
    accept: { short: 'ACC', shape: 'square', label: 'accept request' },
    accepted: { short: 'OK', shape: 'circle', label: 'accept reply' },
    rejection: { short: 'NO', shape: 'diamond', label: 'refusal' },
  },
  observe: 'chosen',
} as const;
