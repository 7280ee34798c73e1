/**
 * Fields that this folder's scenarios share: the protocol, how each kind of message is drawn
 * (`kinds`), and the function that labels a run's outcome (`observe`).
 */

export const lease = {
  protocol: 'lease',
  kinds: {
    acquire: { short: 'ASK', shape: 'diamond', label: 'request for the lock' },
    lock: { short: 'LOCK', shape: 'diamond', label: 'lock' },
    release: { short: 'FREE', shape: 'diamond', label: 'lock given back' },
    read: { short: '?', shape: 'square', label: 'question for the table' },
    table: { short: 'TAB', shape: 'circle', label: 'answer about the table' },
    write: { short: 'BOOK', shape: 'square', label: 'booking' },
    done: { short: 'OK', shape: 'circle', label: 'confirmation' },
    rejected: { short: 'NO', shape: 'circle', label: 'refusal' },
  },
  observe: 'bookings',
} as const;
