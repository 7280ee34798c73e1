/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toNodes } from '#/course/author';

export const cascade = {
  protocol: 'cascade',
  faults: faults(toNodes, 'cut', 'mend', 'rule', 'set', 'invoke'),
  kinds: {
    request: { short: 'REQ', shape: 'square', words: 'request' },
    answer: { short: 'ANS', shape: 'circle', words: 'answer' },
    refusal: { short: 'REF', shape: 'diamond', words: 'refusal' },
    failure: { short: 'FAIL', shape: 'hexagon', words: 'failure' },
  },
  observe: 'tally',
  checks: [
    'every request is somewhere',
    'every call ends once',
    'Little’s law',
    'no more tries than allowed',
  ],
} as const;
