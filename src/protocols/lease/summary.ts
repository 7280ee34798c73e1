/** Summarizes who has booked the table. */

import type { Summarizer } from '../summarizer';
import { getBookings } from './storage';

export const bookingSummary: Summarizer = {
  outcomes: {
    free: { text: 'The last table is free.', tone: 'plain' },
    'being booked': { text: 'The last table is still free.', tone: 'waiting' },
    'booked so far': { text: 'Server {by} booked the table for {guest}.', tone: 'waiting' },
    'booked once': { text: 'The table is booked once: by {by} for {guest}.', tone: 'good' },
    'booked twice': { text: 'Booked twice: by {by} for {guest}, by {by2} for {guest2}.', tone: 'bad' },
    'not booked': { text: 'Nobody got the table.', tone: 'bad' },
  },
  summarize({ view, operations }) {
    const bookings = getBookings(view);
    const [first, second] = bookings;
    const numbers = {
      bookings: bookings.length,
      by: first?.by ?? '',
      guest: first?.guest ?? '',
      by2: second?.by ?? '',
      guest2: second?.guest ?? '',
    };
    const toSummary = (outcome: string) => ({ outcome, numbers });
    if (second) return toSummary('booked twice');
    const isOpen = operations.some(({ completedAt }) => completedAt === null);
    if (first) return toSummary(isOpen ? 'booked so far' : 'booked once');
    if (operations.length === 0) return toSummary('free');
    return toSummary(isOpen ? 'being booked' : 'not booked');
  },
};
