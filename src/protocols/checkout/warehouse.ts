/** The warehouse: it sends a parcel for each message, and answers. If it recognises an order, it only answers. */

import type { Role } from '#/sim';
import { type LookedAt, uses } from './habits';
import { has, listed, type Order } from './order';

export const warehouse: Role = {
  init: (): { lookedAt: LookedAt } => ({ lookedAt: {} }),
  onMessage(ctx, state: { lookedAt: LookedAt }, { from: shop, body }) {
    const { from, n } = body as unknown as Order;
    const isKnown = has(ctx, 'parcels', { from, n }) && uses(ctx, state.lookedAt, 'recognises');
    if (!isKnown) ctx.append('parcels', { from, n });
    ctx.send(shop, 'shipped', { from, n });
  },
  describe(_state, durable) {
    const parcels = listed(durable, 'parcels').length;
    return {
      words: parcels === 1 ? '1 parcel' : `${parcels} parcels`,
      facts: [{ name: 'parcels sent', value: String(parcels) }],
    };
  },
};
