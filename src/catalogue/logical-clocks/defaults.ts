/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages } from '#/course/author';

export const relay = {
  protocol: 'relay',
  faults: faults(toMessages, 'pause', 'resume', 'slow', 'clock', 'set', 'invoke'),
  kinds: {
    job: { short: 'JOB', shape: 'square', words: 'order' },
    tell: { short: 'KEY', shape: 'circle', words: 'unlock message' },
  },
  observe: 'log',
  checks: ['an effect has the larger number'],
} as const;
