/** The roles of the small shop, for a run without end: their memory and their disks are bounded. */

import type { Context, NodeId, Role } from '#/engine/sim';
import { getOrderNumber } from '../customer';
import type { CheckoutParams } from '../params';
import type { Order } from '../types';

/** The shop rejects new orders while the warehouse has yet to confirm this many. */
export const MAX_UNCONFIRMED = 6;
/** After a restart, the outbox's messages leave this far apart, so that they aren't all lost together. */
const STAGGER_US = 100_000;

/** `retries`: a shop without an outbox repeats each message too, but keeps it only in memory. */
export type ParcelParams = CheckoutParams & { readonly retries: boolean };

export interface ParcelMessages {
  order: Order;
  confirmed: Order;
  error: Order;
  /** `oldest` is the lowest order number that the shop still waits for. */
  ship: Order & { readonly oldest: number };
  shipped: Order;
}

export interface ParcelDisk {
  /** Only the latest order and parcel are kept, because no role reads them. */
  orders: Order;
  parcels: Order;
  outbox: readonly Order[];
  /** The shipped numbers from `oldest` on. The shop has a confirmation of every lower number that it sent. */
  known: { readonly oldest: number; readonly numbers: readonly number[] };
}

type ParcelContext = Context<ParcelMessages, ParcelParams, ParcelDisk>;
type ParcelRole<State> = Role<State, ParcelMessages, ParcelParams, ParcelDisk>;

interface ShopState {
  /** The orders whose message the shop will send, oldest first. */
  pending: readonly Order[];
}

export const hasOutbox = ({ notification }: ParcelParams): boolean => notification === 'outbox';
export const repeatsMessages = (params: ParcelParams): boolean => params.retries || hasOutbox(params);

const getResendTimerName = ({ orderNumber }: Order): string => `resend ${orderNumber}`;

export const customers: ParcelRole<null> = {
  init: () => null,
  onInvoke(ctx, _state, { id }) {
    // A node has one operation at a time, and orders overlap.
    ctx.complete(id, 'ok', { as: 'value' });
    for (const shop of ctx.nodes('shop'))
      ctx.send(shop, 'order', { from: ctx.self, orderNumber: getOrderNumber(id) });
  },
  onMessage() {},
};

function setPending(ctx: ParcelContext, state: ShopState, pending: readonly Order[]): void {
  state.pending = pending;
  if (hasOutbox(ctx.params)) ctx.persist('outbox', pending);
}

function onOrder(ctx: ParcelContext, state: ShopState, customer: NodeId, order: Order): void {
  if (state.pending.length >= MAX_UNCONFIRMED) return ctx.send(customer, 'error', order);
  ctx.atomically(() => {
    ctx.persist('orders', order);
    setPending(ctx, state, [...state.pending, order]);
  });
  ctx.after(`notify ${order.orderNumber}`, ctx.params.notifyDelayUs, order);
}

function removePending(ctx: ParcelContext, state: ShopState, order: Order): void {
  const others = state.pending.filter(({ orderNumber }) => orderNumber !== order.orderNumber);
  if (others.length === state.pending.length) return;
  setPending(ctx, state, others);
  ctx.cancel(getResendTimerName(order));
}

export const shop: ParcelRole<ShopState> = {
  init: () => ({ pending: [] }),
  onRecover(ctx, { outbox = [] }) {
    for (const [index, order] of outbox.entries())
      ctx.after(getResendTimerName(order), ctx.params.notifyDelayUs + index * STAGGER_US, order);
    return { pending: outbox };
  },
  onMessage(ctx, state, { from, kind, body }) {
    if (kind === 'order') onOrder(ctx, state, from, body);
    else if (kind === 'shipped') removePending(ctx, state, body);
  },
  onTimer(ctx, state, { name, data }) {
    const order = data as Order;
    const oldest = (state.pending[0] ?? order).orderNumber;
    for (const warehouse of ctx.nodes('warehouse')) ctx.send(warehouse, 'ship', { ...order, oldest });
    if (name !== getResendTimerName(order)) ctx.send(order.from as NodeId, 'confirmed', order);
    if (repeatsMessages(ctx.params)) ctx.after(getResendTimerName(order), ctx.params.resendIntervalUs, order);
    else removePending(ctx, state, order);
  },
};

export const warehouse: ParcelRole<null> = {
  init: () => null,
  onMessage(ctx, _state, { from, kind, body }) {
    if (kind !== 'ship') return;
    const { oldest, ...order } = body;
    const known = ctx.durable('known') ?? { oldest: 0, numbers: [] };
    const isKnown = order.orderNumber < known.oldest || known.numbers.includes(order.orderNumber);
    if (!isKnown)
      ctx.atomically(() => {
        ctx.persist('parcels', order);
        if (!ctx.params.deduplicates) return;
        const numbers = [...known.numbers, order.orderNumber].filter((number) => number >= oldest);
        ctx.persist('known', { oldest: Math.max(oldest, known.oldest), numbers });
      });
    if (repeatsMessages(ctx.params)) ctx.send(from, 'shipped', order);
  },
};
