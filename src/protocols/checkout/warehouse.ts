/**
 * The warehouse role. It ships a parcel for each message and acknowledges it. With deduplication, a repeated
 * order is only acknowledged.
 */

import { isEnabled, type ReadFlags } from './safeguards';
import { type CheckoutContext, type CheckoutRole, hasOrder, type Order } from './types';

function isKnown(ctx: CheckoutContext, order: Order): boolean {
  if (!ctx.params.remembersOnlyHighest) return hasOrder(ctx, 'parcels', order);
  return order.orderNumber <= (ctx.durable('parcels')?.at(-1)?.orderNumber ?? 0);
}

export const warehouse: CheckoutRole<{ readFlags: ReadFlags }> = {
  init: () => ({ readFlags: {} }),
  onMessage(ctx, state, { from: shop, kind, body }) {
    if (kind !== 'ship') return;
    const { from, orderNumber } = body;
    const isDuplicate = isKnown(ctx, body) && isEnabled(ctx, state.readFlags, 'deduplicates');
    if (!isDuplicate) ctx.append('parcels', { from, orderNumber });
    ctx.send(shop, 'shipped', { from, orderNumber });
  },
  describe(_state, durable) {
    const parcelCount = durable.parcels?.length ?? 0;
    return {
      label: parcelCount === 1 ? '1 parcel' : `${parcelCount} parcels`,
      facts: [{ name: 'parcels sent', value: String(parcelCount) }],
    };
  },
};
