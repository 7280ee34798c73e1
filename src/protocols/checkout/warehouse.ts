/**
 * The warehouse role. It ships a parcel for each message and acknowledges it. With deduplication, a repeated
 * order is only acknowledged.
 */

import { isEnabled, type ReadFlags } from './safeguards';
import { type CheckoutRole, hasOrder } from './types';

export const warehouse: CheckoutRole<{ readFlags: ReadFlags }> = {
  init: () => ({ readFlags: {} }),
  onMessage(ctx, state, { from: shop, kind, body }) {
    if (kind !== 'ship') return;
    const { from, orderNumber } = body;
    const isDuplicate =
      hasOrder(ctx, 'parcels', { from, orderNumber }) && isEnabled(ctx, state.readFlags, 'deduplicates');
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
