/** The busy shop's role. A few workers serve page requests and purchases from one queue. */

import type { Json, Message, NodeId } from '#/sim';
import {
  type Breaker,
  type BreakerPolicy,
  CLOSED_BREAKER,
  recordResult,
  requestPermission,
} from '../policies/breaker';
import { getUnsentOrders, notifyWarehouse, type SendCounts, sendFromOutbox } from './outbox';
import { isEnabled, type ReadFlags } from './safeguards';
import {
  type ChargeRequest,
  type CheckoutContext,
  type CheckoutMessages,
  type CheckoutRole,
  type CrowdOrder,
  hasOrder,
  isSameOrder,
  type Order,
} from './types';

/**
 * A purchase in progress. It occupies a worker while the card is charged, the order is saved and the
 * warehouse acknowledges it.
 */
interface Purchase {
  readonly id: number;
  readonly order: Order;
  /** Null once the customer has been sent an error, while the shop finds out whether the card was charged. */
  readonly customer: { readonly node: NodeId; readonly buyer: number } | null;
  readonly step: 'paying' | 'shipping';
  /** Charge attempts so far, and the breaker generation of the latest. */
  readonly attempts: number;
  readonly breakerGeneration: number;
}

type PageRequest = { readonly from: NodeId; readonly kind: 'page'; readonly body: number };
type Request = PageRequest | { readonly from: NodeId; readonly kind: 'order'; readonly body: CrowdOrder };

interface StoreState {
  queue: readonly Request[];
  busy: number;
  readFlags: ReadFlags;
  purchases: Record<string, Purchase>;
  lastPurchaseId: number;
  breaker: Breaker;
  /** The payment service's address, as far as the shop knows. */
  address: number;
  hasAutomaticLookup: boolean;
  sendCounts: SendCounts;
}

const purchaseTimer = (id: number): string => `wait for purchase ${id}`;
const RECONCILE_INTERVAL_US = 1_000_000;

const getBreakerPolicy = (ctx: CheckoutContext): BreakerPolicy => {
  const failures = ctx.params.openAfter;
  return { window: failures, failures, openUs: ctx.params.openUs, probes: 1 };
};
const getBreakerInput = (ctx: CheckoutContext) => ({ nowUs: ctx.monotonic(), policy: getBreakerPolicy(ctx) });

function passBreaker(ctx: CheckoutContext, state: StoreState): boolean {
  if (state.breaker.mode === 'closed' || !isEnabled(ctx, state.readFlags, 'breaker')) return true;
  const { isAllowed, breaker } = requestPermission(state.breaker, getBreakerInput(ctx));
  state.breaker = breaker;
  return isAllowed;
}

function startPurchase(
  ctx: CheckoutContext,
  state: StoreState,
  node: NodeId,
  { from, n, buyer }: CrowdOrder,
): void {
  const id = ++state.lastPurchaseId;
  const purchase: Purchase = {
    id,
    order: { from, n },
    customer: { node, buyer },
    step: 'paying',
    attempts: 0,
    breakerGeneration: 0,
  };
  if (hasOrder(ctx, 'orders', purchase.order) && isEnabled(ctx, state.readFlags, 'recognises'))
    endPurchase(ctx, state, purchase, 'thanks');
  else sendCharge(ctx, state, purchase);
}

/** Replies to the customer, if one is waiting, and frees the worker. */
function endPurchase(
  ctx: CheckoutContext,
  state: StoreState,
  { id, customer }: Purchase,
  answer: 'thanks' | 'sorry',
): void {
  delete state.purchases[id];
  if (customer === null) return;
  ctx.send(customer.node, answer, { buyer: customer.buyer });
  state.busy--;
}

function sendCharge(ctx: CheckoutContext, state: StoreState, purchase: Purchase): void {
  if (!passBreaker(ctx, state)) return giveUp(ctx, state, purchase, purchase.attempts > 0);
  const { id, order, attempts } = purchase;
  const [payments] = ctx.nodes('payments');
  if (payments === undefined) return;
  state.purchases[id] = {
    ...purchase,
    attempts: attempts + 1,
    breakerGeneration: state.breaker.memory.generation,
  };
  ctx.send(payments, 'charge', { ...order, purchase: id, nth: attempts + 1, address: state.address });
  ctx.after(purchaseTimer(id), ctx.params.timeoutUs, id);
}

/** Sends the customer an error. With deduplication, keeps retrying a charge that may have gone through. */
function giveUp(ctx: CheckoutContext, state: StoreState, purchase: Purchase, mayBeCharged: boolean): void {
  endPurchase(ctx, state, purchase, 'sorry');
  // Once reconciliation has started, it continues until the result is known.
  const mustReconcile = mayBeCharged || purchase.customer === null;
  if (!mustReconcile || !isEnabled(ctx, state.readFlags, 'recognises')) return;
  state.purchases[purchase.id] = { ...purchase, customer: null, attempts: 0 };
  ctx.after(purchaseTimer(purchase.id), RECONCILE_INTERVAL_US, purchase.id);
}

function handleFailedCharge(
  ctx: CheckoutContext,
  state: StoreState,
  purchase: Purchase,
  mayBeCharged: boolean,
): void {
  state.breaker = recordResult(state.breaker, 'failure', purchase.breakerGeneration, getBreakerInput(ctx));
  if (purchase.attempts < ctx.params.tries) sendCharge(ctx, state, purchase);
  else giveUp(ctx, state, purchase, mayBeCharged);
}

/** Handles a receipt or refusal. Replies to earlier attempts are ignored. */
function handleChargeReply(
  ctx: CheckoutContext,
  state: StoreState,
  isPaid: boolean,
  { purchase: id, nth }: ChargeRequest,
): void {
  const purchase = state.purchases[id];
  if (purchase === undefined || purchase.step !== 'paying' || purchase.attempts !== nth) return;
  // This must be the first effect, so that a scripted crash can fall just before or after the write.
  if (isPaid) saveOrder(ctx, state, purchase);
  ctx.cancel(purchaseTimer(id));
  if (!isPaid) return handleFailedCharge(ctx, state, purchase, false);
  state.breaker = recordResult(state.breaker, 'success', purchase.breakerGeneration, getBreakerInput(ctx));
  if (state.purchases[id] !== undefined) ctx.after(purchaseTimer(id), ctx.params.timeoutUs, id);
}

function saveOrder(ctx: CheckoutContext, state: StoreState, purchase: Purchase): void {
  const { id, order } = purchase;
  if (hasOrder(ctx, 'orders', order) && isEnabled(ctx, state.readFlags, 'recognises'))
    return endPurchase(ctx, state, purchase, 'thanks');
  ctx.append('orders', { ...order, message: true });
  notifyWarehouse(ctx, order);
  state.purchases[id] = { ...purchase, step: 'shipping' };
}

function handleShipped(ctx: CheckoutContext, state: StoreState, order: Order): void {
  if (!hasOrder(ctx, 'sent', order)) ctx.append('sent', { from: order.from, n: order.n });
  ctx.cancel(`tell again ${order.from} ${order.n}`);
  for (const purchase of Object.values(state.purchases)) {
    if (purchase.step !== 'shipping' || !isSameOrder(purchase.order, order)) continue;
    ctx.cancel(purchaseTimer(purchase.id));
    endPurchase(ctx, state, purchase, 'thanks');
  }
}

/** Handles a timeout, which only counts if that safeguard is on, or starts the next reconciliation attempt. */
function handlePurchaseTimer(ctx: CheckoutContext, state: StoreState, id: number): void {
  const purchase = state.purchases[id];
  if (purchase === undefined) return;
  if (purchase.step === 'paying' && purchase.attempts === 0) return sendCharge(ctx, state, purchase);
  if (!isEnabled(ctx, state.readFlags, 'timeouts')) return;
  if (purchase.step === 'paying') return handleFailedCharge(ctx, state, purchase, true);
  endPurchase(ctx, state, purchase, 'thanks');
  if (isEnabled(ctx, state.readFlags, 'outbox')) sendFromOutbox(ctx, state.sendCounts, purchase.order);
}

/**
 * Starts the team's search for the payment service's new address. The repair times are assumptions, not
 * results.
 */
function startAddressRepair(ctx: CheckoutContext, state: StoreState): void {
  const { preparedRepairUs, measuredRepairUs, blindRepairUs } = ctx.params;
  const durationUs = state.hasAutomaticLookup
    ? preparedRepairUs
    : isEnabled(ctx, state.readFlags, 'metrics')
      ? measuredRepairUs
      : blindRepairUs;
  ctx.after('team', durationUs);
}

/** Updates the address. With both metrics and a review, the team also automates future lookups. */
function finishAddressRepair(ctx: CheckoutContext, state: StoreState): void {
  state.address++;
  if (!state.hasAutomaticLookup && ctx.params.metrics)
    state.hasAutomaticLookup = isEnabled(ctx, state.readFlags, 'review');
}

/** Assigns queued requests to idle workers. */
function dispatchRequests(ctx: CheckoutContext, state: StoreState): void {
  while (state.busy < ctx.params.workers && state.queue.length > 0) {
    const [request, ...rest] = state.queue as [Request, ...Request[]];
    state.queue = rest;
    state.busy++;
    if (request.kind === 'page') ctx.after(`job ${request.body}`, ctx.params.pageUs, { ...request });
    else startPurchase(ctx, state, request.from, request.body);
  }
}

const createState = (): StoreState => ({
  queue: [],
  busy: 0,
  readFlags: {},
  purchases: {},
  lastPurchaseId: 0,
  breaker: CLOSED_BREAKER,
  address: 1,
  hasAutomaticLookup: false,
  sendCounts: {},
});

function onMessage(
  ctx: CheckoutContext,
  state: StoreState,
  { from, kind, body }: Message<CheckoutMessages>,
): void {
  if (kind === 'page') state.queue = [...state.queue, { from, kind, body }];
  else if (kind === 'order' && 'buyer' in body) state.queue = [...state.queue, { from, kind, body }];
  else if (kind === 'shipped') handleShipped(ctx, state, body);
  else if (kind === 'receipt' || kind === 'refusal') handleChargeReply(ctx, state, kind === 'receipt', body);
  dispatchRequests(ctx, state);
}

function onTimer(
  ctx: CheckoutContext,
  state: StoreState,
  { name, data }: { name: string; data: Json },
): void {
  if (name.startsWith('job')) {
    const { from, body } = data as PageRequest;
    ctx.send(from, 'page', body);
    state.busy--;
  } else if (name.startsWith('tell again')) sendFromOutbox(ctx, state.sendCounts, data as Order);
  else if (name === 'team') finishAddressRepair(ctx, state);
  else handlePurchaseTimer(ctx, state, data as number);
  dispatchRequests(ctx, state);
}

export const store: CheckoutRole<StoreState> = {
  init: createState,
  /** Purchases in progress are lost. The outbox is resent. */
  onRecover(ctx, durable): StoreState {
    const state = createState();
    const unsent = getUnsentOrders(durable);
    if (unsent.length > 0 && isEnabled(ctx, state.readFlags, 'outbox'))
      for (const order of unsent) sendFromOutbox(ctx, state.sendCounts, order);
    return state;
  },
  /** The `search` operation reports that the payment service no longer answers at its address. */
  onInvoke(ctx, state, { id }) {
    startAddressRepair(ctx, state);
    ctx.complete(id, 'ok', { as: 'value', value: null });
  },
  onMessage,
  onTimer,
  describe({ busy, queue, breaker }: StoreState, durable) {
    const orders = durable.orders?.length ?? 0;
    return {
      label: queue.length > 0 ? `${queue.length} waiting` : `${orders} orders`,
      facts: [
        { name: 'orders saved', value: String(orders) },
        { name: 'busy workers', value: String(busy) },
        { name: 'waiting requests', value: String(queue.length) },
        { name: 'circuit breaker', value: breaker.mode },
      ],
    };
  },
};
