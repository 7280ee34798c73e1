/**
 * Fields that this folder's scenarios share: the protocol, the faults that users may inject, how each kind of
 * message is drawn (`kinds`), and the function that labels a run's outcome (`observe`).
 */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const generals = {
  protocol: 'generals',
  faults: faults(networkFaults, nodeFaults, 'set', 'invoke'),
  kinds: {
    order: { short: 'A', shape: 'square', label: 'order' },
    report: { short: 'SAID', shape: 'circle', label: 'report' },
  },
  observe: 'payments',
} as const;
