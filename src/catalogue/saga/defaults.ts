/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const saga = {
  protocol: 'saga',
  faults: faults(toMessages, toNodes, 'set', 'invoke'),
  kinds: {
    transaction: { short: 'BOOK', shape: 'square', words: 'booking request' },
    compensation: { short: 'UNDO', shape: 'diamond', words: 'cancellation' },
    done: { short: 'OK', shape: 'circle', words: 'confirmation' },
    refused: { short: 'NO', shape: 'circle', words: 'refusal' },
    compensated: { short: 'GONE', shape: 'circle', words: 'reply to a cancellation' },
  },
  observe: 'ending',
} as const;
