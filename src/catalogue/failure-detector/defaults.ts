/** Scenario defaults for this protocol: message styles, allowed faults, and the observer. */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const failureDetector = {
  protocol: 'ask',
  faults: faults(networkFaults, nodeFaults, 'set'),
  kinds: {
    question: { short: '?', shape: 'square', label: 'question' },
    answer: { short: 'YES', shape: 'circle', label: 'answer' },
  },
  observe: 'verdicts',
} as const;
