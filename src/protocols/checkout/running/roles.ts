/** The small shop, its customers and its warehouse, for a run without end: their memory and their disks are bounded. */

import type { Context, NodeId, Role } from '#/engine/sim';
import { getOrderNumber } from '../customer';
import { getResendTimerName, sendFromOutbox } from '../outbox';
import type { CheckoutParams } from '../params';
import { smallShop } from '../small-shop';
import { type CheckoutContext, isSameOrder, type Order } from '../types';

/** A run's memory must be bounded, so the shop rejects orders at last: after more than 12 watched minutes of an outage. */
export const MAX_UNCONFIRMED = 500;
/** Like a real relay, the shop sends only its oldest messages. This many keep up with the orders at any rate of loss. */
export const BATCH_SIZE = 40;
/** After a restart, the outbox's messages leave this far apart, so that they aren't all lost together. */
const STAGGER_US = 100_000;

/** `retries`: a shop without an outbox repeats each message too, but keeps it only in memory. */
export type ParcelParams = CheckoutParams & { readonly retries: boolean };
export type ShopParams = ParcelParams & { readonly maxUnconfirmed: number; readonly batchSize: number };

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

type ShopContext = Context<ParcelMessages, ShopParams, ParcelDisk>;
type ParcelRole<State> = Role<State, ParcelMessages, ParcelParams, ParcelDisk>;

interface ShopState {
  /** The orders whose message the shop will repeat until it is confirmed, oldest first. */
  pending: readonly Order[];
  /** Those of them that wait for a place in the batch. */
  queued: readonly Order[];
}

export const hasOutbox = ({ notification }: ParcelParams): boolean => notification === 'outbox';
export const repeatsMessages = (params: ParcelParams): boolean => params.retries || hasOutbox(params);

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

function setPending(ctx: ShopContext, state: ShopState, pending: readonly Order[]): void {
  state.pending = pending;
  if (hasOutbox(ctx.params)) ctx.persist('outbox', pending);
}

const isInBatch = ({ params }: ShopContext, { pending }: ShopState, { orderNumber }: Order): boolean =>
  orderNumber < (pending[params.batchSize]?.orderNumber ?? Infinity);

/**
 * Returns the part of a context that the lesson's shop uses. That shop's lists `orders` and `sent` grow for ever, so
 * only their difference is kept here: on disk for an outbox, and in memory for a shop that only retries.
 */
function adaptContext(ctx: ShopContext, state: ShopState): CheckoutContext {
  const isRepeating = repeatsMessages(ctx.params);
  return {
    params: { ...ctx.params, notification: isRepeating ? 'outbox' : 'after saving', deduplicates: false },
    nodes: ctx.nodes.bind(ctx),
    after: ctx.after.bind(ctx),
    cancel: ctx.cancel.bind(ctx),
    send: (to: NodeId, kind: 'ship' | 'confirmed', order: Order) =>
      ctx.send(to, kind, { ...order, oldest: (state.pending[0] ?? order).orderNumber }),
    durable: (key: 'orders' | 'sent') => (key === 'orders' ? state.pending : []),
    append(key: 'orders' | 'sent', order: Order) {
      if (key === 'sent')
        return setPending(
          ctx,
          state,
          state.pending.filter((other) => !isSameOrder(other, order)),
        );
      ctx.atomically(() => {
        ctx.persist('orders', order);
        if (isRepeating) setPending(ctx, state, [...state.pending, order]);
      });
    },
  } as unknown as CheckoutContext;
}

/** The lesson's shop, with a bounded disk and a batch. It sets no limit on resends, so it needn't count them. */
export const shop: Role<ShopState, ParcelMessages, ShopParams, ParcelDisk> = {
  init: () => ({ pending: [], queued: [] }),
  onRecover(ctx, { outbox = [] }) {
    const { batchSize, notifyDelayUs } = ctx.params;
    for (const [index, order] of outbox.slice(0, batchSize).entries())
      ctx.after(getResendTimerName(order), notifyDelayUs + index * STAGGER_US, order);
    return { pending: outbox, queued: outbox.slice(batchSize) };
  },
  onMessage(ctx, state, message) {
    if (message.kind === 'order' && state.pending.length >= ctx.params.maxUnconfirmed)
      return ctx.send(message.from, 'error', message.body);
    if (message.kind === 'error') return;
    smallShop.onMessage?.(adaptContext(ctx, state), { sendCounts: {} }, message);
    const [next, ...others] = state.queued;
    if (!next || !isInBatch(ctx, state, next)) return;
    state.queued = others;
    sendFromOutbox(adaptContext(ctx, state), {}, next);
  },
  onTimer(ctx, state, timer) {
    const order = timer.data as Order;
    if (isInBatch(ctx, state, order))
      return smallShop.onTimer?.(adaptContext(ctx, state), { sendCounts: {} }, timer);
    state.queued = [...state.queued, order];
    ctx.send(order.from as NodeId, 'confirmed', order);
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
