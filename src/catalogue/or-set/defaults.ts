/** Scenario defaults: message styles, available faults and the observer. */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const sharedList = {
  protocol: 'shared-list',
  faults: faults(networkFaults, nodeFaults, 'clock', 'set', 'invoke'),
  kinds: {
    list: { short: 'LIST', shape: 'diamond', label: 'list' },
    merged: { short: 'BOTH', shape: 'circle', label: 'merged list' },
  },
  observe: 'lists',
} as const;
