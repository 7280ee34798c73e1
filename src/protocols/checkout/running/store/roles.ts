/** The busy shop and Payments, for a run without end: the shop has no queue, and limits its unfinished orders. */

import type { Context, Role } from '#/engine/sim';
import { second } from '#/engine/units';
import { formatCustomer } from '../../crowd';
import { PRICE } from '../../payments';
import type { Charge, Order } from '../../types';
import type { ParcelDisk, ParcelMessages, ParcelParams } from '../roles';

/** The shop rejects new orders while it has this many unconfirmed charges, or this many orders in its outbox. */
export const LIMITS = { charges: 8, outbox: 80 } as const;
/** No customer waits for a charge in the background, so its timeout is longer. */
export const BACKGROUND_TIMEOUT_US = 2 * second;

type Call = Order & { readonly attempt: number };

export interface StoreMessages extends ParcelMessages {
  /** Every reason but `timeout` rejects the order before its first charge. */
  error: Order & { readonly reason?: 'timeout' | 'workers' | keyof typeof LIMITS };
  /** `oldest` is the lowest order number that the shop may still send. */
  charge: Call & { readonly oldest: number };
  receipt: Call;
}

export interface StoreDisk extends ParcelDisk {
  /** Only the latest is kept, because no role reads them. */
  charges: Charge;
}

type StoreContext = Context<StoreMessages, ParcelParams, StoreDisk>;
type StoreRole<State> = Role<State, StoreMessages, ParcelParams, StoreDisk>;

interface Purchase {
  readonly order: Order;
  step: 'paying' | 'shipping';
  attempt: number;
  /** False once its customer has an answer, or after a restart. */
  hasWorker: boolean;
}

export interface StoreState {
  /** Oldest first. */
  purchases: Purchase[];
}

const getTimerName = ({ order }: Purchase) => `wait for purchase ${order.orderNumber}`;
const listAt = ({ purchases }: StoreState, step: Purchase['step']) =>
  purchases.filter((other) => other.step === step);

/** Sends the call of a purchase's current step, and starts its timeout. */
function call(ctx: StoreContext, state: StoreState, purchase: Purchase): void {
  const { order, step, hasWorker } = purchase;
  const oldest = (state.purchases[0] ?? purchase).order.orderNumber;
  if (step === 'paying')
    for (const node of ctx.nodes('payments'))
      ctx.send(node, 'charge', { ...order, attempt: ++purchase.attempt, oldest });
  else for (const node of ctx.nodes('warehouse')) ctx.send(node, 'ship', { ...order, oldest });
  const timeoutUs = step === 'paying' && !hasWorker ? BACKGROUND_TIMEOUT_US : ctx.params.timeoutUs;
  if (ctx.params.timeouts) ctx.after(getTimerName(purchase), timeoutUs, order.orderNumber);
}

function saveOutbox(ctx: StoreContext, state: StoreState): void {
  if (ctx.params.outbox)
    ctx.persist(
      'outbox',
      listAt(state, 'shipping').map(({ order }) => order),
    );
}

function answer(ctx: StoreContext, order: Order, reason?: StoreMessages['error']['reason']): void {
  for (const node of ctx.nodes('customer'))
    if (reason) ctx.send(node, 'error', { ...order, reason });
    else ctx.send(node, 'confirmed', order);
}

function onOrder(ctx: StoreContext, state: StoreState, orderNumber: number): void {
  const order = { from: formatCustomer(orderNumber), orderNumber };
  if (state.purchases.filter(({ hasWorker }) => hasWorker).length >= ctx.params.workers)
    return answer(ctx, order, 'workers');
  if (listAt(state, 'paying').length >= LIMITS.charges) return answer(ctx, order, 'charges');
  if (listAt(state, 'shipping').length >= LIMITS.outbox) return answer(ctx, order, 'outbox');
  const purchase: Purchase = { order, step: 'paying', attempt: 0, hasWorker: true };
  state.purchases.push(purchase);
  call(ctx, state, purchase);
}

function onTimeout(ctx: StoreContext, state: StoreState, purchase: Purchase): void {
  const { order, step, attempt, hasWorker } = purchase;
  const isPaying = step === 'paying';
  if (isPaying && attempt < ctx.params.tries) return call(ctx, state, purchase);
  purchase.hasWorker = false;
  if (isPaying ? ctx.params.deduplicates : ctx.params.outbox) call(ctx, state, purchase);
  else state.purchases = state.purchases.filter((other) => other !== purchase);
  // The payment worked, so the shop thanks the customer even without the warehouse.
  if (hasWorker) answer(ctx, order, isPaying ? 'timeout' : undefined);
}

const findPurchase = ({ purchases }: StoreState, number: unknown) =>
  purchases.find(({ order }) => order.orderNumber === number);

export const shop: StoreRole<StoreState> = {
  init: () => ({ purchases: [] }),
  onRecover(ctx, { outbox = [] }) {
    const purchases = outbox.map(
      (order): Purchase => ({ order, step: 'shipping', attempt: 0, hasWorker: false }),
    );
    for (const purchase of purchases) call(ctx, { purchases }, purchase);
    return { purchases };
  },
  onMessage(ctx, state, { kind, body }) {
    if (kind === 'order') return onOrder(ctx, state, body.orderNumber);
    const purchase = findPurchase(state, body.orderNumber);
    // The reply to a call that has timed out is ignored.
    if (kind === 'receipt' && purchase?.step === 'paying' && purchase.attempt === body.attempt) {
      purchase.step = 'shipping';
      ctx.atomically(() => {
        ctx.persist('orders', purchase.order);
        saveOutbox(ctx, state);
      });
      call(ctx, state, purchase);
    } else if (kind === 'shipped' && purchase) {
      state.purchases = state.purchases.filter((other) => other !== purchase);
      saveOutbox(ctx, state);
      ctx.cancel(getTimerName(purchase));
      if (purchase.hasWorker) answer(ctx, purchase.order);
    }
  },
  onTimer(ctx, state, { data }) {
    const purchase = findPurchase(state, data);
    if (purchase) onTimeout(ctx, state, purchase);
  },
};

/** Its link keeps messages in order, so no charge can follow one whose `oldest` is above its number. */
export const payments: StoreRole<null> = {
  init: () => null,
  onMessage(ctx, _state, { from: sender, kind, body }) {
    if (kind !== 'charge') return;
    const { oldest, attempt, ...order } = body;
    const known = ctx.durable('known')?.numbers ?? [];
    if (!known.includes(order.orderNumber))
      ctx.atomically(() => {
        ctx.persist('charges', { ...order, amount: PRICE });
        const numbers = [...known, order.orderNumber].filter((number) => number >= oldest);
        if (ctx.params.deduplicates) ctx.persist('known', { oldest, numbers });
      });
    ctx.send(sender, 'receipt', { ...order, attempt });
  },
};
