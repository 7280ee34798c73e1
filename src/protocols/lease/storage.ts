import type { Message } from '#/engine/sim';
import type { Booking, LeaseContext, LeaseMessages, LeaseRole } from './types';

const BOOKINGS_KEY = 'bookings';
export const HIGHEST_TOKEN_KEY = 'highest lock number';

type StorageContext = Pick<LeaseContext, 'params'> & {
  durable(key: typeof HIGHEST_TOKEN_KEY): number | undefined;
  persist(key: typeof HIGHEST_TOKEN_KEY, token: number): void;
};

/** Returns true if a higher token has been seen. Otherwise records this one as the highest. */
function isFencedOff(ctx: StorageContext, token: number): boolean {
  const highest = ctx.durable(HIGHEST_TOKEN_KEY) ?? 0;
  if (token > highest) ctx.persist(HIGHEST_TOKEN_KEY, token);
  return token < highest;
}

/** Applies the storage's `checks` to a read or a write of a table with these bookings. */
export function shouldReject(
  ctx: StorageContext,
  kind: string,
  token: number,
  bookings: readonly Booking[],
): boolean {
  const isWrite = kind === 'write';
  switch (ctx.params.checks) {
    case 'nothing':
      return false;
    case 'write tokens':
      return isWrite && isFencedOff(ctx, token);
    case 'passive reads':
      return isWrite ? isFencedOff(ctx, token) : token < (ctx.durable(HIGHEST_TOKEN_KEY) ?? 0);
    case 'all tokens':
      return isFencedOff(ctx, token);
    case 'free table':
      return isWrite && bookings.length > 0;
  }
}

function onMessage(ctx: LeaseContext, _state: null, { kind, from, body }: Message<LeaseMessages>): void {
  if (kind !== 'read' && kind !== 'write') return;
  const { token } = body;
  const bookings = ctx.durable(BOOKINGS_KEY) ?? [];
  // A duplicate of an accepted write. Two servers can hold the same token if the lock service lost its disk.
  if (kind === 'write' && bookings.some((booking) => booking.token === token && booking.server === from))
    return ctx.send(from, 'done', { token });
  if (shouldReject(ctx, kind, token, bookings)) return ctx.send(from, 'rejected', { token });
  if (kind === 'read') return ctx.send(from, 'table', { token, isFree: bookings.length === 0 });
  ctx.persist(BOOKINGS_KEY, [...bookings, { token, guest: body.guest, server: from }]);
  ctx.send(from, 'done', { token });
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
        { name: HIGHEST_TOKEN_KEY, value: String(durable[HIGHEST_TOKEN_KEY] ?? 'none') },
      ],
    };
  },
};
