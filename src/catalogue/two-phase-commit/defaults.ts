/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const twoPhaseCommit = {
  protocol: 'two-phase-commit',
  faults: faults(toMessages, toNodes, 'disarm', 'set'),
  kinds: {
    prepared: { short: 'PREP', shape: 'square', words: 'Prepared message' },
    commit: { short: 'COMM', shape: 'circle', words: 'commit order' },
    abort: { short: 'ABRT', shape: 'diamond', words: 'abort order' },
  },
  observe: 'decision',
  checks: ['consistent'],
} as const;
