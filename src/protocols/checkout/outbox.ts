/**
 * How the warehouse hears of an order. With an outbox, the message is saved in one write with the order, and sent again
 * until the warehouse has answered, also after a crash. Otherwise it is sent once.
 */

import type { Context, Json } from '#/sim';
import { isSame, listed, nameOf, type Order } from './order';
import type { Tells } from './params';

/** An order in the shop's database. `message`: its message to the warehouse was saved with it. */
export interface Saved extends Order {
  readonly message?: true;
}

/** How often each message was sent since the shop started. */
export type Sends = Record<string, number>;

const timer = (order: Order): string => `tell again ${nameOf(order)}`;

export function tell(ctx: Context, { from, n }: Order): void {
  const warehouse = ctx.nodes('warehouse')[0];
  if (warehouse !== undefined) ctx.send(warehouse, 'ship', { from, n });
}

export function sendFromOutbox(ctx: Context, sends: Sends, { from, n }: Order): void {
  const name = nameOf({ from, n });
  const most = ctx.params.sendsMost as number;
  sends[name] = (sends[name] ?? 0) + 1;
  tell(ctx, { from, n });
  if (most === 0 || (sends[name] ?? 0) < most)
    ctx.after(timer({ from, n }), ctx.params.againUs as number, { from, n });
}

/** Saves the order and tells the warehouse, in the order that the shop was built with. */
export function saveAndTell(ctx: Context, sends: Sends, { from, n }: Order): void {
  const tells = ctx.params.tells as Tells;
  if (tells === 'outbox') {
    ctx.append('orders', { from, n, message: true });
    return sendFromOutbox(ctx, sends, { from, n });
  }
  if (tells === 'before saving') tell(ctx, { from, n });
  ctx.append('orders', { from, n });
  if (tells === 'after saving') tell(ctx, { from, n });
}

/** Messages that were saved, and that the warehouse has not answered as far as the shop has noted. */
export function unsentIn(durable: Readonly<Record<string, Json>>): readonly Order[] {
  const sent = listed(durable, 'sent');
  const saved = listed(durable, 'orders') as readonly Saved[];
  return saved.filter((order) => order.message === true && !sent.some((one) => isSame(one, order)));
}

/** The warehouse has answered: the message is taken out of the outbox. */
export function noteSent(ctx: Context, order: Order): void {
  const unsent = unsentIn({ orders: ctx.durable('orders') ?? [], sent: ctx.durable('sent') ?? [] });
  if (!unsent.some((one) => isSame(one, order))) return;
  ctx.append('sent', { from: order.from, n: order.n });
  ctx.cancel(timer(order));
}
