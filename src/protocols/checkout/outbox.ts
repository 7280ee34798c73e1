/**
 * Notifies the warehouse of an order. With the outbox pattern, the message is saved in the same write as the
 * order and resent until it is acknowledged, even after a crash. Otherwise it is sent once.
 */

import { type CheckoutContext, type CheckoutDisk, formatOrder, isSameOrder, type Order } from './types';

/** How often each order's message has been sent since the shop started, keyed by `formatOrder`. */
export type SendCounts = Record<string, number>;

export const getResendTimerName = (order: Order): string => `resend ${formatOrder(order)}`;

export function notifyWarehouse(ctx: CheckoutContext, { from, orderNumber }: Order): void {
  const warehouse = ctx.nodes('warehouse')[0];
  if (warehouse !== undefined) ctx.send(warehouse, 'ship', { from, orderNumber });
}

export function sendFromOutbox(
  ctx: CheckoutContext,
  sendCounts: SendCounts,
  { from, orderNumber }: Order,
): void {
  const orderKey = formatOrder({ from, orderNumber });
  const maxSends = ctx.params.maxSends;
  sendCounts[orderKey] = (sendCounts[orderKey] ?? 0) + 1;
  notifyWarehouse(ctx, { from, orderNumber });
  if (maxSends === 0 || (sendCounts[orderKey] ?? 0) < maxSends)
    ctx.after(getResendTimerName({ from, orderNumber }), ctx.params.resendIntervalUs, { from, orderNumber });
}

/** Saves the order and notifies the warehouse. The `notification` parameter decides which comes first. */
export function saveAndNotify(
  ctx: CheckoutContext,
  sendCounts: SendCounts,
  { from, orderNumber }: Order,
): void {
  const mode = ctx.params.notification;
  if (mode === 'outbox') {
    ctx.append('orders', { from, orderNumber, message: true });
    return sendFromOutbox(ctx, sendCounts, { from, orderNumber });
  }
  if (mode === 'before saving') notifyWarehouse(ctx, { from, orderNumber });
  ctx.append('orders', { from, orderNumber });
  if (mode === 'after saving') notifyWarehouse(ctx, { from, orderNumber });
}

/** Returns the outbox: saved messages with no recorded acknowledgement. */
export function getUnsentOrders({ orders = [], sent = [] }: Partial<CheckoutDisk>): readonly Order[] {
  return orders.filter((order) => order.message === true && !sent.some((other) => isSameOrder(other, order)));
}

/** Removes an acknowledged message from the outbox. */
export function markSent(ctx: CheckoutContext, order: Order): void {
  const unsent = getUnsentOrders({ orders: ctx.durable('orders') ?? [], sent: ctx.durable('sent') ?? [] });
  if (!unsent.some((other) => isSameOrder(other, order))) return;
  ctx.append('sent', { from: order.from, orderNumber: order.orderNumber });
  ctx.cancel(getResendTimerName(order));
}
