/** The spec of the last table: it is booked once, and every guest is told whether they have it. */

import { defineSpec, getEffects, hasLostDisk } from '../spec';
import type { Booking } from './types';

export const bookingSpec = defineSpec({
  // Turning away a server whose lease has expired is what the lock is for.
  requests: { noun: ['guest', 'guests'], validRefusals: ['no table left', 'refused', 'lease is over'] },
  effect: 'bookings',
  measure(run) {
    // Each write holds the whole list, with the new booking last.
    const written = getEffects<readonly Booking[]>(run, 'bookings').flatMap(({ value }) => value.slice(-1));
    const [first, second] = written.map(({ server, guest }) => `by ${run.getName(server)} for ${guest}`);
    const booking = written[0];
    return {
      bookings: written.length,
      first,
      second,
      guest: booking?.guest,
      isGuestTold: run.requests.some(({ outcome }) => outcome === 'ok'),
      isBookingStored: run.view.nodes.some(({ durable }) => durable.bookings !== undefined),
      isSettled: run.isSettled,
      hasLostDisk: hasLostDisk(run),
    };
  },
  safety: {
    'the table is booked at most once': {
      findViolation: ({ first, second }) => (second ? `Booked twice: ${first}, ${second}.` : null),
      isExercised: ({ bookings }) => bookings > 0,
    },
    'a confirmed booking is kept': {
      findViolation: ({ guest, isGuestTold, isBookingStored }) =>
        isGuestTold && !isBookingStored ? `${guest} was given the table, but the booking is lost.` : null,
    },
  },
  liveness: {
    'somebody gets the table': {
      findViolation: ({ bookings, isSettled }) =>
        bookings === 0 && isSettled ? 'Nobody got the table.' : null,
    },
    'the guest with the table is told': {
      findViolation: ({ guest, isGuestTold }) =>
        guest && !isGuestTold ? `The table was booked for ${guest}, who was never told.` : null,
    },
  },
  describeProgress: ({ first }) => (first ? `The table was booked ${first}.` : 'The last table is free.'),
  describeSuccess: ({ first }) => (first ? `The table is booked once: ${first}.` : null),
  findBrokenAssumption: ({ hasLostDisk }) =>
    hasLostDisk ? 'Fencing tokens only work if the lock service and the storage keep their disks.' : null,
});
