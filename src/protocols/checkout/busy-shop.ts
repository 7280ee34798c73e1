/**
 * The `store` role: a shop server with a worker pool that serves page requests and purchases from one queue.
 */

import {
  type Breaker,
  type BreakerPolicy,
  CLOSED_BREAKER,
  recordResult,
  requestPermission,
} from '#/engine/policies/breaker';
import type { Json, Message, NodeId } from '#/engine/sim';
import { getUnsentOrders, notifyWarehouse, type SendCounts, sendFromOutbox } from './outbox';
import { isEnabled, type ReadFlags } from './safeguards';
import {
  type AddressLookup,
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
  /**
   * Charge attempts so far, and the circuit breaker's generation (see `policies/breaker`) when the latest
   * was sent.
   */
  readonly attempts: number;
  readonly breakerGeneration: number;
}

type PageRequest = { readonly from: NodeId; readonly kind: 'page'; readonly body: number };
type Request = PageRequest | { readonly from: NodeId; readonly kind: 'order'; readonly body: CrowdOrder };

export interface BusyShopState {
  queue: readonly Request[];
  busyWorkers: number;
  readFlags: ReadFlags;
  purchases: Record<string, Purchase>;
  lastPurchaseId: number;
  breaker: Breaker;
  /** The pages that workers are rendering, by the time of their request. */
  activePages: Record<string, true>;
  sendCounts: SendCounts;
}

export const getPurchaseTimerName = (id: number): string => `wait for purchase ${id}`;
const RECONCILE_INTERVAL_US = 1_000_000;

const getBreakerPolicy = (ctx: CheckoutContext): BreakerPolicy => {
  const failures = ctx.params.breakerFailures;
  return { window: failures, failures, openUs: ctx.params.openUs, probes: 1 };
};
const getBreakerInput = (ctx: CheckoutContext) => ({ nowUs: ctx.monotonic(), policy: getBreakerPolicy(ctx) });

const getAddressLookup = (ctx: CheckoutContext): AddressLookup =>
  ctx.durable('addressLookup') ?? { address: 1, newAddress: 1, isAutomatic: false };

function requestBreakerPermission(ctx: CheckoutContext, state: BusyShopState): boolean {
  if (state.breaker.mode === 'closed' || !isEnabled(ctx, state.readFlags, 'breaker')) return true;
  const { isAllowed, breaker } = requestPermission(state.breaker, getBreakerInput(ctx));
  state.breaker = breaker;
  return isAllowed;
}

function startPurchase(
  ctx: CheckoutContext,
  state: BusyShopState,
  node: NodeId,
  { from, orderNumber, buyer }: CrowdOrder,
): void {
  const id = ++state.lastPurchaseId;
  const purchase: Purchase = {
    id,
    order: { from, orderNumber },
    customer: { node, buyer },
    step: 'paying',
    attempts: 0,
    breakerGeneration: 0,
  };
  if (hasOrder(ctx, 'orders', purchase.order) && isEnabled(ctx, state.readFlags, 'deduplicates'))
    endPurchase(ctx, state, purchase, 'confirmed');
  else sendCharge(ctx, state, purchase);
}

/** Replies to the customer, if one is waiting, and frees the worker. */
function endPurchase(
  ctx: CheckoutContext,
  state: BusyShopState,
  { id, customer }: Purchase,
  answer: 'confirmed' | 'error',
): void {
  delete state.purchases[id];
  if (customer === null) return;
  ctx.send(customer.node, answer, { buyer: customer.buyer });
  state.busyWorkers--;
}

function sendCharge(ctx: CheckoutContext, state: BusyShopState, purchase: Purchase): void {
  if (!requestBreakerPermission(ctx, state)) return giveUp(ctx, state, purchase, purchase.attempts > 0);
  const { id, order, attempts } = purchase;
  const [payments] = ctx.nodes('payments');
  if (payments === undefined) return;
  state.purchases[id] = {
    ...purchase,
    attempts: attempts + 1,
    breakerGeneration: state.breaker.memory.generation,
  };
  ctx.send(payments, 'charge', {
    ...order,
    purchase: id,
    attempt: attempts + 1,
    address: getAddressLookup(ctx).address,
  });
  ctx.after(getPurchaseTimerName(id), ctx.params.timeoutUs, id);
}

/**
 * Sends the customer an error. With deduplication, then reconciles in the background: it retries a charge
 * that may have gone through, until the result is known.
 */
function giveUp(ctx: CheckoutContext, state: BusyShopState, purchase: Purchase, mayBeCharged: boolean): void {
  endPurchase(ctx, state, purchase, 'error');
  // A purchase without a customer is already being reconciled.
  const mustReconcile = mayBeCharged || purchase.customer === null;
  if (!mustReconcile || !isEnabled(ctx, state.readFlags, 'deduplicates')) return;
  state.purchases[purchase.id] = { ...purchase, customer: null, attempts: 0 };
  ctx.after(getPurchaseTimerName(purchase.id), RECONCILE_INTERVAL_US, purchase.id);
}

function handleFailedCharge(
  ctx: CheckoutContext,
  state: BusyShopState,
  purchase: Purchase,
  mayBeCharged: boolean,
): void {
  state.breaker = recordResult(state.breaker, 'failure', purchase.breakerGeneration, getBreakerInput(ctx));
  if (purchase.attempts < ctx.params.tries) sendCharge(ctx, state, purchase);
  else giveUp(ctx, state, purchase, mayBeCharged);
}

/** Handles a receipt or rejection. Replies to earlier attempts are ignored. */
function handleChargeReply(
  ctx: CheckoutContext,
  state: BusyShopState,
  isPaid: boolean,
  reply: ChargeRequest,
): void {
  const { purchase: id, attempt } = reply;
  const purchase = state.purchases[id];
  if (purchase === undefined || purchase.step !== 'paying' || purchase.attempts !== attempt) return;
  // Purchase IDs start again after a restart, so the reply may be for another customer's order.
  if (!isSameOrder(purchase.order, reply)) return;
  // This must be the first effect, so that a scripted crash can fall just before or after the write.
  if (isPaid) saveOrder(ctx, state, purchase);
  ctx.cancel(getPurchaseTimerName(id));
  if (!isPaid) return handleFailedCharge(ctx, state, purchase, false);
  state.breaker = recordResult(state.breaker, 'success', purchase.breakerGeneration, getBreakerInput(ctx));
  if (state.purchases[id] !== undefined) ctx.after(getPurchaseTimerName(id), ctx.params.timeoutUs, id);
}

function saveOrder(ctx: CheckoutContext, state: BusyShopState, purchase: Purchase): void {
  const { id, order } = purchase;
  if (hasOrder(ctx, 'orders', order) && isEnabled(ctx, state.readFlags, 'deduplicates'))
    return endPurchase(ctx, state, purchase, 'confirmed');
  ctx.append('orders', { ...order, message: true });
  notifyWarehouse(ctx, order);
  state.purchases[id] = { ...purchase, step: 'shipping' };
}

function handleShipped(ctx: CheckoutContext, state: BusyShopState, order: Order): void {
  if (!hasOrder(ctx, 'sent', order)) ctx.append('sent', { from: order.from, orderNumber: order.orderNumber });
  ctx.cancel(`resend ${order.from} ${order.orderNumber}`);
  for (const purchase of Object.values(state.purchases)) {
    if (purchase.step !== 'shipping' || !isSameOrder(purchase.order, order)) continue;
    ctx.cancel(getPurchaseTimerName(purchase.id));
    endPurchase(ctx, state, purchase, 'confirmed');
  }
}

/**
 * Starts the next reconciliation attempt, or else handles a timeout. Without the `timeouts` safeguard, the
 * purchase keeps waiting.
 */
function handlePurchaseTimer(ctx: CheckoutContext, state: BusyShopState, id: number): void {
  const purchase = state.purchases[id];
  if (purchase === undefined) return;
  if (purchase.step === 'paying' && purchase.attempts === 0) return sendCharge(ctx, state, purchase);
  if (!isEnabled(ctx, state.readFlags, 'timeouts')) return;
  if (purchase.step === 'paying') return handleFailedCharge(ctx, state, purchase, true);
  endPurchase(ctx, state, purchase, 'confirmed');
  if (isEnabled(ctx, state.readFlags, 'outbox')) sendFromOutbox(ctx, state.sendCounts, purchase.order);
}

/**
 * Models the time that the shop's team needs to find the payment service's new address. The durations are
 * assumptions.
 */
function startAddressRepair(ctx: CheckoutContext, state: BusyShopState): void {
  const { preparedRepairUs, measuredRepairUs, blindRepairUs } = ctx.params;
  if (getAddressLookup(ctx).isAutomatic) return ctx.after('address repair', preparedRepairUs);
  ctx.after('address repair', isEnabled(ctx, state.readFlags, 'metrics') ? measuredRepairUs : blindRepairUs);
}

/**
 * Updates the address. With both the `metrics` and `review` safeguards, the team also automates future
 * lookups.
 */
function finishAddressRepair(ctx: CheckoutContext, state: BusyShopState): void {
  const lookup = getAddressLookup(ctx);
  const isAutomatic = lookup.isAutomatic || (ctx.params.metrics && isEnabled(ctx, state.readFlags, 'review'));
  ctx.persist('addressLookup', { ...lookup, address: lookup.newAddress, isAutomatic });
}

/** Assigns queued requests to idle workers. */
function dispatchRequests(ctx: CheckoutContext, state: BusyShopState): void {
  while (state.busyWorkers < ctx.params.workers && state.queue.length > 0) {
    const [request, ...rest] = state.queue as [Request, ...Request[]];
    state.queue = rest;
    // A duplicate would replace the original's timer, and its worker would never be freed.
    if (request.kind === 'page' && state.activePages[request.body]) continue;
    state.busyWorkers++;
    if (request.kind === 'page') {
      state.activePages[request.body] = true;
      ctx.after(`job ${request.body}`, ctx.params.pageUs, { ...request });
    } else startPurchase(ctx, state, request.from, request.body);
  }
}

const createState = (): BusyShopState => ({
  queue: [],
  busyWorkers: 0,
  readFlags: {},
  purchases: {},
  lastPurchaseId: 0,
  breaker: CLOSED_BREAKER,
  activePages: {},
  sendCounts: {},
});

function onMessage(
  ctx: CheckoutContext,
  state: BusyShopState,
  { from, kind, body }: Message<CheckoutMessages>,
): void {
  if (kind === 'page') state.queue = [...state.queue, { from, kind, body }];
  else if (kind === 'order' && 'buyer' in body) state.queue = [...state.queue, { from, kind, body }];
  else if (kind === 'shipped') handleShipped(ctx, state, body);
  else if (kind === 'receipt' || kind === 'rejection')
    handleChargeReply(ctx, state, kind === 'receipt', body);
  dispatchRequests(ctx, state);
}

function onTimer(
  ctx: CheckoutContext,
  state: BusyShopState,
  { name, data }: { name: string; data: Json },
): void {
  if (name.startsWith('job')) {
    const { from, body } = data as PageRequest;
    ctx.send(from, 'page', body);
    delete state.activePages[body];
    state.busyWorkers--;
  } else if (name.startsWith('resend')) sendFromOutbox(ctx, state.sendCounts, data as Order);
  else if (name === 'address repair') finishAddressRepair(ctx, state);
  else handlePurchaseTimer(ctx, state, data as number);
  dispatchRequests(ctx, state);
}

export const busyShop: CheckoutRole<BusyShopState> = {
  init: createState,
  /** Purchases in progress are lost. The outbox is resent, and an unfinished address repair starts again. */
  onRecover(ctx, durable): BusyShopState {
    const state = createState();
    const unsent = getUnsentOrders(durable);
    if (unsent.length > 0 && isEnabled(ctx, state.readFlags, 'outbox'))
      for (const order of unsent) sendFromOutbox(ctx, state.sendCounts, order);
    const { address, newAddress } = getAddressLookup(ctx);
    if (address !== newAddress) startAddressRepair(ctx, state);
    return state;
  },
  /** The `search` operation reports that the payment service no longer answers at its address. */
  onInvoke(ctx, state, { id }) {
    const lookup = getAddressLookup(ctx);
    ctx.persist('addressLookup', { ...lookup, newAddress: lookup.newAddress + 1 });
    startAddressRepair(ctx, state);
    ctx.complete(id, 'ok', { as: 'value', value: null });
  },
  onMessage,
  onTimer,
  describe({ busyWorkers, queue, breaker }: BusyShopState, durable) {
    const orderCount = durable.orders?.length ?? 0;
    return {
      label: queue.length > 0 ? `${queue.length} waiting` : `${orderCount} orders`,
      facts: [
        { name: 'orders saved', value: String(orderCount) },
        { name: 'busy workers', value: String(busyWorkers) },
        { name: 'waiting requests', value: String(queue.length) },
        { name: 'circuit breaker', value: breaker.mode },
      ],
    };
  },
};
