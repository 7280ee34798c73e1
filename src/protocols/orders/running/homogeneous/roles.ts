/** The protocol's app and a kitchen, with bounded state, for orders that never stop. */

import { type AppState, app } from '../../app';
import type { OrderId, OrdersRole } from '../../types';

export const APPS = ['office', 'ferry'] as const;
/** More than can be open within the longest timeout. */
const KEPT_ORDERS = 16;

/** Each operation places an order and ends at once, so that a long timeout doesn't hold up the next order. */
export const busyApp: OrdersRole<AppState> = {
  ...app,
  onInvoke(ctx, state, { id }) {
    app.onTimer?.(ctx, state, { name: 'next order', data: null });
    delete state.orders[state.orderCount - KEPT_ORDERS];
    ctx.complete(id, 'ok', { as: 'value' });
  },
};

/** Confirms each order after `workUs`. Its ledger is only in the run's history, so that its disk doesn't grow. */
export const kitchen: OrdersRole<null> = {
  init: () => null,
  onMessage(ctx, _state, { from, kind, body }) {
    if (kind !== 'order') return;
    const { orderNumber } = body;
    ctx.after(`bake ${from} ${orderNumber}`, ctx.params.workUs, { from, orderNumber });
  },
  onTimer(ctx, _state, { data }) {
    const order = data as OrderId;
    ctx.record({ kind: 'effect', name: 'ledger', value: { ...order, amount: 1 } });
    ctx.send(order.from, 'confirmation', order);
  },
};
