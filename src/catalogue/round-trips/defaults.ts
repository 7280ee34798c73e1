/** Scenario defaults for this protocol: message styles, allowed faults, and the observer. */

import { faults, networkFaults } from '#/course/author';

export const roundTrips = {
  protocol: 'menu',
  faults: faults(networkFaults, 'slow', 'set', 'invoke'),
  kinds: {
    request: { short: 'ASK', shape: 'square', label: 'request' },
    answer: { short: 'ANS', shape: 'circle', label: 'answer' },
  },
  observe: 'menu',
  checks: ['no dish comes twice'],
} as const;
