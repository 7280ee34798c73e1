/** Summarizes who has booked the table. */

import type { Summarizer } from '../summarizer';
import { getBookings } from './storage';

export const bookingSummarizer: Summarizer = {
  outcomes: {
    free: { text: 'The last table is free.', tone: 'plain' },
    'being booked': { text: 'The last table is still free.', tone: 'waiting' },
    'booked so far': { text: 'Server {server} booked the table for {guest}.', tone: 'waiting' },
    'booked once': { text: 'The table is booked once: by {server} for {guest}.', tone: 'good' },
    'booked twice': {
      text: 'Booked twice: by {server} for {guest}, by {server2} for {guest2}.',
      tone: 'bad',
    },
    'not booked': { text: 'Nobody got the table.', tone: 'bad' },
  },
  summarize({ view, operations }) {
    const bookings = getBookings(view);
    const [first, second] = bookings;
    const values = {
      bookings: bookings.length,
      server: first?.server ?? '',
      guest: first?.guest ?? '',
      server2: second?.server ?? '',
      guest2: second?.guest ?? '',
    };
    const toSummary = (outcome: string) => ({ outcome, values });
    if (second) return toSummary('booked twice');
    const hasPendingOperation = operations.some(({ completedAt }) => completedAt === null);
    if (first) return toSummary(hasPendingOperation ? 'booked so far' : 'booked once');
    if (operations.length === 0) return toSummary('free');
    return toSummary(hasPendingOperation ? 'being booked' : 'not booked');
  },
};
