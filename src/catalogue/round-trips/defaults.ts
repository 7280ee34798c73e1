/**
 * Fields that this folder's scenarios share: the protocol, the faults that users may inject, how each kind of
 * message is drawn (`kinds`), and the function that labels a run's outcome (`observe`).
 */

import { faults, networkFaults } from '#/course/author';

export const roundTrips = {
  protocol: 'round-trips',
  faults: faults(networkFaults, 'slow', 'set', 'invoke'),
  kinds: {
    request: { short: 'ASK', shape: 'square', label: 'request' },
    answer: { short: 'ANS', shape: 'circle', label: 'answer' },
  },
  observe: 'menu',
  checks: ['no dish comes twice'],
} as const;
