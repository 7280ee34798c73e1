/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const ask = {
  protocol: 'ask',
  faults: faults(toMessages, toNodes, 'set'),
  kinds: {
    question: { short: '?', shape: 'square', words: 'question' },
    answer: { short: 'YES', shape: 'circle', words: 'answer' },
  },
  observe: 'verdicts',
} as const;
