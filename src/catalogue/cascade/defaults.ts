/** Scenario defaults for this protocol: message styles, allowed faults, and the observer. */

import { faults, nodeFaults } from '#/course/author';

export const cascade = {
  protocol: 'cascade',
  faults: faults(nodeFaults, 'cut', 'mend', 'rule', 'set', 'invoke'),
  kinds: {
    request: { short: 'REQ', shape: 'square', label: 'request' },
    answer: { short: 'ANS', shape: 'circle', label: 'answer' },
    refusal: { short: 'REF', shape: 'diamond', label: 'refusal' },
    failure: { short: 'FAIL', shape: 'hexagon', label: 'failure' },
  },
  observe: 'tally',
  checks: [
    'every request is somewhere',
    'every call ends once',
    'Little’s law',
    'no more tries than allowed',
  ],
} as const;
