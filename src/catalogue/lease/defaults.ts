/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const lease = {
  protocol: 'lease',
  faults: faults(toMessages, toNodes, 'set', 'invoke'),
  kinds: {
    ask: { short: 'ASK', shape: 'diamond', words: 'request for the lock' },
    lock: { short: 'LOCK', shape: 'diamond', words: 'lock' },
    release: { short: 'FREE', shape: 'diamond', words: 'lock given back' },
    read: { short: '?', shape: 'square', words: 'question for the table' },
    table: { short: 'TAB', shape: 'circle', words: 'answer about the table' },
    write: { short: 'BOOK', shape: 'square', words: 'booking' },
    done: { short: 'OK', shape: 'circle', words: 'confirmation' },
    refused: { short: 'NO', shape: 'circle', words: 'refusal' },
  },
  observe: 'bookings',
} as const;
