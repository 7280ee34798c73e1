/** Scenario defaults for this protocol: message styles, allowed faults, and the observer. */

import { faults, networkFaults } from '#/course/author';

export const logicalClocks = {
  protocol: 'relay',
  faults: faults(networkFaults, 'pause', 'resume', 'slow', 'clock', 'set', 'invoke'),
  kinds: {
    job: { short: 'JOB', shape: 'square', label: 'order' },
    tell: { short: 'KEY', shape: 'circle', label: 'unlock message' },
  },
  observe: 'log',
  checks: ['an effect has the larger number'],
} as const;
