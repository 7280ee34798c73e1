/** Scenario defaults for this protocol: message styles, allowed faults, and the observer. */

import { faults, networkFaults } from '#/course/author';

export const liveUpdates = {
  protocol: 'news',
  faults: faults(networkFaults, 'set'),
  kinds: {
    picture: { short: 'PIC', shape: 'square', label: 'picture' },
    'take out': { short: 'OUT', shape: 'circle', label: 'take it out' },
  },
  observe: 'heard',
  checks: ['news is counted once'],
} as const;
