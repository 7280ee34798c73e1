/**
 * Notifies the warehouse of an order. With the outbox pattern, the message is saved in the same write as the
 * order and resent until it is acknowledged, even after a crash. Otherwise it is sent once.
 */

import { type CheckoutContext, type CheckoutDisk, formatOrder, isSameOrder, type Order } from './types';

/** Sends per message since the shop started. */
export type SendCounts = Record<string, number>;

const resendTimer = (order: Order): string => `tell again ${formatOrder(order)}`;

export function notifyWarehouse(ctx: CheckoutContext, { from, n }: Order): void {
  const warehouse = ctx.nodes('warehouse')[0];
  if (warehouse !== undefined) ctx.send(warehouse, 'ship', { from, n });
}

export function sendFromOutbox(ctx: CheckoutContext, sendCounts: SendCounts, { from, n }: Order): void {
  const name = formatOrder({ from, n });
  const maxSends = ctx.params.sendsMost;
  sendCounts[name] = (sendCounts[name] ?? 0) + 1;
  notifyWarehouse(ctx, { from, n });
  if (maxSends === 0 || (sendCounts[name] ?? 0) < maxSends)
    ctx.after(resendTimer({ from, n }), ctx.params.againUs, { from, n });
}

/** Saves the order and notifies the warehouse, in the configured order. */
export function saveAndNotify(ctx: CheckoutContext, sendCounts: SendCounts, { from, n }: Order): void {
  const mode = ctx.params.tells;
  if (mode === 'outbox') {
    ctx.append('orders', { from, n, message: true });
    return sendFromOutbox(ctx, sendCounts, { from, n });
  }
  if (mode === 'before saving') notifyWarehouse(ctx, { from, n });
  ctx.append('orders', { from, n });
  if (mode === 'after saving') notifyWarehouse(ctx, { from, n });
}

/** Returns the outbox: saved messages with no recorded acknowledgement. */
export function getUnsentOrders({ orders = [], sent = [] }: Partial<CheckoutDisk>): readonly Order[] {
  return orders.filter((order) => order.message === true && !sent.some((other) => isSameOrder(other, order)));
}

/** Removes an acknowledged message from the outbox. */
export function markSent(ctx: CheckoutContext, order: Order): void {
  const unsent = getUnsentOrders({ orders: ctx.durable('orders') ?? [], sent: ctx.durable('sent') ?? [] });
  if (!unsent.some((other) => isSameOrder(other, order))) return;
  ctx.append('sent', { from: order.from, n: order.n });
  ctx.cancel(resendTimer(order));
}
