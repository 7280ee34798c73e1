/** Scenario defaults: message styles, available faults and the observer. */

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
