/**
 * Fields that this folder's scenarios share: the protocol, the faults that users may inject, how each kind of
 * message is drawn (`kinds`), and the function that labels a run's outcome (`observe`).
 */

import { faults, networkFaults } from '#/course/author';

export const logicalClocks = {
  protocol: 'logical-clocks',
  faults: faults(networkFaults, 'pause', 'resume', 'slow', 'clock', 'set', 'invoke'),
  kinds: {
    job: { short: 'JOB', shape: 'square', label: 'order' },
    notify: { short: 'KEY', shape: 'circle', label: 'unlock message' },
  },
  observe: 'log',
  checks: ['an effect has the larger number'],
} as const;
