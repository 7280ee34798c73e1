/**
 * A service that carries out one transaction of each saga, or compensates it. It remembers what it did for which saga, so that a
 * copy of a request changes nothing.
 */

import type { Context, Json, Role } from '#/sim';
import { precaution } from './precautions';

export type Deed = 'done' | 'refused' | 'compensated';

/** What a service did for a saga, which is named after the call that began it. */
export const deedIn = (durable: Readonly<Record<string, Json>>, saga: string): Deed | null =>
  (durable[saga] as Deed | null | undefined) ?? null;

/** What people see of it. */
export const deedWords = (deed: Json | undefined): string =>
  deed === 'done'
    ? 'booked'
    : deed === 'refused'
      ? 'full'
      : deed === 'compensated'
        ? 'cancelled'
        : 'not booked';

const isFull = (ctx: Context): boolean =>
  ctx.params.lastRefuses === true && ctx.self === ctx.nodes('service').at(-1);

export const service: Role = {
  init: () => ({}),
  onMessage(ctx, _state, { body, from, kind }) {
    const saga = body as string;
    const before = ctx.durable(saga) ?? null;
    if (kind === 'compensation') {
      const after = precaution(ctx, 'remembersCompensations') ? 'compensated' : null;
      if (after !== before) ctx.persist(saga, after);
      ctx.send(from, 'compensated', saga);
      return;
    }
    // It comes after its own compensation: nobody waits for it any more.
    if (before === 'compensated') return;
    const after = before ?? (isFull(ctx) ? 'refused' : 'done');
    if (before === null) ctx.persist(saga, after);
    ctx.send(from, after as string, saga);
  },
  describe(_state, durable) {
    const deeds = Object.values(durable).filter((deed) => deed !== null);
    const last = deeds.at(-1);
    return {
      words: deedWords(last),
      emphasis: last === 'done' ? 'filled' : 'outline',
      facts: [{ name: 'bookings', value: String(deeds.filter((deed) => deed === 'done').length) }],
    };
  },
};
