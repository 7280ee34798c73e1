/**
 * The storage node. It records bookings and, depending on `checks`, rejects stale fencing tokens or a second
 * booking.
 */

import type { Message, View } from '#/sim';
import { diskOf, nodesOf } from '../selectors';
import type { Booking, LeaseContext, LeaseDisk, LeaseMessages, LeaseRole } from './types';

const BOOKINGS = 'bookings';
const HIGHEST_TOKEN = 'highest lock number';

export const getBookings = (view: View): readonly Booking[] =>
  nodesOf(view, 'storage').flatMap((node) => diskOf<LeaseDisk>(node).bookings ?? []);

/** Returns true if a higher token has been seen. Otherwise records this one as the highest. */
function isFencedOff(ctx: LeaseContext, number: number): boolean {
  const highest = ctx.durable(HIGHEST_TOKEN) ?? 0;
  if (number > highest) ctx.persist(HIGHEST_TOKEN, number);
  return number < highest;
}

function shouldReject(
  ctx: LeaseContext,
  kind: string,
  number: number,
  bookings: readonly Booking[],
): boolean {
  const { checks } = ctx.params;
  if (checks === 'all numbers' || (checks === 'numbers of writes' && kind === 'write'))
    return isFencedOff(ctx, number);
  return checks === 'free table' && kind === 'write' && bookings.length > 0;
}

function onMessage(ctx: LeaseContext, _state: null, { kind, from, body }: Message<LeaseMessages>): void {
  if (kind !== 'read' && kind !== 'write') return;
  const { number } = body;
  const bookings = ctx.durable(BOOKINGS) ?? [];
  // A duplicate of an accepted write.
  if (kind === 'write' && bookings.some((booking) => booking.number === number))
    return ctx.send(from, 'done', { number });
  if (shouldReject(ctx, kind, number, bookings)) return ctx.send(from, 'refused', { number });
  if (kind === 'read') return ctx.send(from, 'table', { number, isFree: bookings.length === 0 });
  ctx.persist(BOOKINGS, [...bookings, { number, guest: body.guest, by: from }]);
  ctx.send(from, 'done', { number });
}

export const storage: LeaseRole<null> = {
  init: () => null,
  onMessage,
  describe(_state, durable) {
    const guests = (durable.bookings ?? []).map(({ guest }) => guest);
    return {
      label: guests.length === 0 ? 'table is free' : guests.join(' and '),
      facts: [
        { name: 'table booked for', value: guests.join(', ') || 'nobody' },
        { name: HIGHEST_TOKEN, value: String(durable[HIGHEST_TOKEN] ?? 'none') },
      ],
    };
  },
};
