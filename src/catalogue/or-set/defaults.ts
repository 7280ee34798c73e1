/**
 * Fields that this folder's scenarios share: the protocol, the faults that users may inject, how each kind of
 * message is drawn (`kinds`), and the function that labels a run's outcome (`observe`).
 */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const orSet = {
  protocol: 'or-set',
  faults: faults(networkFaults, nodeFaults, 'clock', 'set', 'invoke'),
  kinds: {
    list: { short: 'LIST', shape: 'diamond', label: 'list' },
    merged: { short: 'BOTH', shape: 'circle', label: 'merged list' },
  },
  observe: 'lists',
} as const;
