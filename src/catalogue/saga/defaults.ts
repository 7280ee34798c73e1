/**
 * Fields that this folder's scenarios share: the protocol, the faults that users may inject, how each kind of
 * message is drawn (`kinds`), and the function that labels a run's outcome (`observe`).
 */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const saga = {
  protocol: 'saga',
  faults: faults(networkFaults, nodeFaults, 'set', 'invoke'),
  kinds: {
    transaction: { short: 'BOOK', shape: 'square', label: 'booking request' },
    compensation: { short: 'UNDO', shape: 'diamond', label: 'cancellation' },
    done: { short: 'OK', shape: 'circle', label: 'confirmation' },
    rejected: { short: 'NO', shape: 'circle', label: 'refusal' },
    compensated: { short: 'GONE', shape: 'circle', label: 'reply to a cancellation' },
  },
  observe: 'outcome',
} as const;
