/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages } from '#/course/author';

export const news = {
  protocol: 'news',
  faults: faults(toMessages, 'set'),
  kinds: {
    picture: { short: 'PIC', shape: 'square', words: 'picture' },
    'take out': { short: 'OUT', shape: 'circle', words: 'take it out' },
  },
  observe: 'heard',
  checks: ['news is counted once'],
} as const;
