/**
 * Fields that this folder's scenarios share: the protocol, the faults that users may inject, how each kind of
 * message is drawn (`kinds`), and the function that labels a run's outcome (`observe`).
 */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const failureDetector = {
  protocol: 'failure-detector',
  faults: faults(networkFaults, nodeFaults, 'set'),
  kinds: {
    question: { short: '?', shape: 'square', label: 'question' },
    answer: { short: 'YES', shape: 'circle', label: 'answer' },
  },
  observe: 'verdicts',
} as const;
