/** Scenario defaults for this protocol: message styles, allowed faults, and the observer. */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const saga = {
  protocol: 'saga',
  faults: faults(networkFaults, nodeFaults, 'set', 'invoke'),
  kinds: {
    transaction: { short: 'BOOK', shape: 'square', label: 'booking request' },
    compensation: { short: 'UNDO', shape: 'diamond', label: 'cancellation' },
    done: { short: 'OK', shape: 'circle', label: 'confirmation' },
    refused: { short: 'NO', shape: 'circle', label: 'refusal' },
    compensated: { short: 'GONE', shape: 'circle', label: 'reply to a cancellation' },
  },
  observe: 'ending',
} as const;
