/** The `shop` role: a minimal shop server. It saves each order, notifies the warehouse and confirms to the customer. */

import { type NodeId, nodeId } from '#/engine/sim';
import {
  getUnsentOrders,
  markSent,
  notifyWarehouse,
  type SendCounts,
  saveAndNotify,
  sendFromOutbox,
} from './outbox';
import { type CheckoutContext, type CheckoutRole, formatOrder, hasOrder, type Order } from './types';

/** Starts the name of the timer that runs between an order's save and its message. */
export const NOTIFY_TIMER = 'notify';

interface SmallShopState {
  sendCounts: SendCounts;
}

function onOrder(ctx: CheckoutContext, state: SmallShopState, from: NodeId, order: Order): void {
  const { deduplicates, notification, notifyDelayUs } = ctx.params;
  const { orderNumber } = order;
  const isNew = !(deduplicates && hasOrder(ctx, 'orders', order));
  if (isNew && notification !== 'before saving' && notifyDelayUs > 0) {
    ctx.append('orders', { from, orderNumber, ...(notification === 'outbox' && { message: true }) });
    ctx.after(`${NOTIFY_TIMER} ${formatOrder(order)}`, notifyDelayUs, { from, orderNumber });
    return;
  }
  if (isNew) saveAndNotify(ctx, state.sendCounts, order);
  ctx.send(from, 'confirmed', { orderNumber });
}

export const smallShop: CheckoutRole<SmallShopState> = {
  init: (): SmallShopState => ({ sendCounts: {} }),
  /** An interrupted request is not resumed. Only the outbox is resent. */
  onRecover(ctx, durable): SmallShopState {
    const state: SmallShopState = { sendCounts: {} };
    for (const order of getUnsentOrders(durable)) sendFromOutbox(ctx, state.sendCounts, order);
    return state;
  },
  onMessage(ctx, state, message) {
    if (message.kind === 'order') onOrder(ctx, state, message.from, message.body);
    else if (message.kind === 'shipped') markSent(ctx, message.body);
  },
  onTimer(ctx, state, { name, data }) {
    const order = data as Order;
    if (!name.startsWith(NOTIFY_TIMER)) return sendFromOutbox(ctx, state.sendCounts, order);
    if (ctx.params.notification === 'outbox') sendFromOutbox(ctx, state.sendCounts, order);
    else notifyWarehouse(ctx, order);
    ctx.send(nodeId(order.from), 'confirmed', { orderNumber: order.orderNumber });
  },
  describe(_state, durable) {
    const orderCount = durable.orders?.length ?? 0;
    const unsentCount = getUnsentOrders(durable).length;
    const savedLabel = orderCount === 1 ? '1 order' : `${orderCount} orders`;
    return {
      label: unsentCount > 0 ? `${savedLabel}, ${unsentCount} in outbox` : savedLabel,
      facts: [
        { name: 'orders saved', value: String(orderCount) },
        { name: 'messages in the outbox', value: String(unsentCount) },
      ],
    };
  },
};
