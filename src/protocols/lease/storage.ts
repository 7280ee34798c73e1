/**
 * The storage: it knows who has the last table. `checks` says what it looks at before it accepts something. Lock numbers
 * only help if it remembers the highest one that it has seen.
 */

import type { Context, Json, Message, Role } from '#/sim';
import type { Lock } from './lock';

export const CHECKS = ['nothing', 'numbers of writes', 'all numbers', 'free table'] as const;
type Checks = (typeof CHECKS)[number];

export interface Booking extends Lock {
  readonly guest: string;
  readonly by: string;
}

const BOOKINGS = 'bookings';
const HIGHEST = 'highest lock number';

export const bookingsIn = (durable: Readonly<Record<string, Json>>): readonly Booking[] =>
  (durable[BOOKINGS] as unknown as readonly Booking[] | undefined) ?? [];

/** Whether somebody with a higher number has been here; if not, this number is the highest now. */
function isOld(ctx: Context, number: number): boolean {
  const highest = (ctx.durable(HIGHEST) as number | undefined) ?? 0;
  if (number > highest) ctx.persist(HIGHEST, number);
  return number < highest;
}

function refuses(ctx: Context, kind: string, number: number, bookings: readonly Booking[]): boolean {
  const checks = ctx.params.checks as Checks;
  if (checks === 'all numbers' || (checks === 'numbers of writes' && kind === 'write'))
    return isOld(ctx, number);
  return checks === 'free table' && kind === 'write' && bookings.length > 0;
}

function onMessage(ctx: Context, _state: null, { kind, from, body }: Message): void {
  const { number, guest } = body as unknown as Booking;
  const bookings = bookingsIn({ [BOOKINGS]: ctx.durable(BOOKINGS) ?? [] });
  // The same write, delivered twice.
  if (kind === 'write' && bookings.some((one) => one.number === number))
    return ctx.send(from, 'done', { number });
  if (refuses(ctx, kind, number, bookings)) return ctx.send(from, 'refused', { number });
  if (kind === 'read') return ctx.send(from, 'table', { number, isFree: bookings.length === 0 });
  ctx.persist(BOOKINGS, [...bookings, { number, guest, by: from }] as unknown as Json);
  ctx.send(from, 'done', { number });
}

export const storage: Role = {
  init: () => null,
  onMessage,
  describe(_state, durable) {
    const guests = bookingsIn(durable).map(({ guest }) => guest);
    return {
      words: guests.length === 0 ? 'table is free' : guests.join(' and '),
      facts: [
        { name: 'table booked for', value: guests.join(', ') || 'nobody' },
        { name: HIGHEST, value: String(durable[HIGHEST] ?? 'none') },
      ],
    };
  },
};
