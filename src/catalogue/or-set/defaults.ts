/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const sharedList = {
  protocol: 'shared-list',
  faults: faults(toMessages, toNodes, 'clock', 'set', 'invoke'),
  kinds: {
    list: { short: 'LIST', shape: 'diamond', words: 'list' },
    merged: { short: 'BOTH', shape: 'circle', words: 'merged list' },
  },
  observe: 'lists',
} as const;
