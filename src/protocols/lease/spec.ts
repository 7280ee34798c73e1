/** The spec of the last table: it is booked once, and every guest is told whether they have it. */

import { defineSpec, getEffects, isErased } from '#/engine/contracts/spec';
import { formatList, formatNamed } from '#/engine/text';
import type { Booking } from './types';

export const bookingSpec = defineSpec({
  // Turning away a server whose lease has expired is what the lock is for.
  requests: {
    noun: ['guest', 'guests'],
    serverRoles: ['server'],
    validRefusals: ['no table left', 'refused', 'lease is over'],
  },
  effect: 'bookings',
  measure(run) {
    // Each write holds the whole list, with the new booking last.
    const writes = getEffects<readonly Booking[]>(run, 'bookings');
    const written = writes.flatMap(({ value }) => value.slice(-1));
    const [first, second] = written.map(({ server, guest }) => `by ${run.getName(server)} for ${guest}`);
    const booking = written[0];
    const hasLost = (key: string) => getEffects(run, key).some((write) => isErased(run, write));
    const waiting = run.shortfall.filter(({ outcome }) => outcome === 'open');
    const [lateWrite] = written.toSorted((a, b) => a.token - b.token);
    const refused = run.requests.find(({ observation }) => observation?.value === 'refused');
    return {
      bookings: written.length,
      /** Every booking, with the request of its guest. */
      booked: [
        ...writes,
        ...run.requests.filter(({ value }) => written.some(({ guest }) => guest === value)),
      ],
      waiting,
      waitingServers: [...new Set(waiting.map(({ node }) => run.getName(node)))],
      requests: run.requests,
      checks: run.view.params.checks,
      lateServer: written.length > 1 && lateWrite ? run.getName(lateWrite.server) : null,
      refusedServer: refused && run.getName(refused.node),
      first,
      second,
      guest: booking?.guest,
      isGuestTold: run.requests.some(({ outcome }) => outcome === 'ok'),
      isBookingStored: run.view.nodes.some(({ durable }) => durable.bookings !== undefined),
      isSettled: run.isSettled,
      isGuestRefused: run.requests.some(
        ({ outcome, value }) => outcome === 'failed' && value === booking?.guest,
      ),
      hasStorageLostData: hasLost('bookings') || hasLost('highest lock number'),
      hasLockLostData: hasLost('lock number'),
      isWaitingForLostMessage:
        run.isSettled &&
        run.view.ledger.dropped > 0 &&
        run.requests.some(({ id, outcome }) => id !== null && outcome === 'open'),
    };
  },
  safety: {
    'the table is booked at most once': {
      findViolation: ({ first, second, booked }) =>
        second ? { text: `Booked twice: ${first}, ${second}.`, involved: booked } : null,
      isExercised: ({ bookings }) => bookings > 0,
    },
    'a confirmed booking is kept': {
      findViolation: ({ guest, isGuestTold, isBookingStored, booked }) =>
        isGuestTold && !isBookingStored
          ? { text: `${guest} was given the table, but the booking is lost.`, involved: booked }
          : null,
    },
    'a refused guest has no booking': {
      findViolation: ({ guest, isGuestRefused, booked }) =>
        isGuestRefused
          ? { text: `The table was booked for ${guest}, who was refused.`, involved: booked }
          : null,
    },
  },
  liveness: {
    'somebody gets the table': {
      findViolation: ({ bookings, isSettled, requests }) =>
        bookings === 0 && isSettled ? { text: 'Nobody got the table.', involved: requests } : null,
    },
    'the guest with the table is told': {
      findViolation: ({ guest, isGuestTold, booked }) =>
        guest && !isGuestTold
          ? { text: `The table was booked for ${guest}, who wasn’t told.`, involved: booked }
          : null,
    },
    // A server handles one guest at a time, so a booking that never ends blocks all later guests.
    'every server finishes its booking': {
      harm: 'stuck',
      findViolation({ waiting, waitingServers }, isPermanent) {
        if (waiting.length === 0) return null;
        const text = isPermanent
          ? `${formatNamed('Server', ...waitingServers)} will wait for ever, and serve nobody else.`
          : `A guest still waits at ${formatList(waitingServers)}.`;
        return { text, involved: waiting };
      },
    },
  },
  describeProgress: ({ first }) => (first ? `The table was booked ${first}.` : 'The last table is free.'),
  describeSuccess: ({ first }) => (first ? `The table is booked once: ${first}.` : null),
  explain({
    checks,
    lateServer,
    refusedServer,
    hasStorageLostData,
    hasLockLostData,
    isWaitingForLostMessage,
  }) {
    if (hasStorageLostData || hasLockLostData)
      return `The ${hasStorageLostData ? 'storage' : 'lock service'} lost its disk.`;
    if (lateServer)
      return `The storage accepted ${lateServer}’s booking after ${lateServer}’s lease had ended.`;
    if (isWaitingForLostMessage) return 'These servers never send a lost message again.';
    if (!refusedServer) return null;
    return `The storage refused ${refusedServer}, because ${checks === 'free table' ? 'the table was taken' : 'it had seen a higher token'}.`;
  },
});
