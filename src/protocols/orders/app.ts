/** The app role. It places orders, sends each to the server and waits for a confirmation until the timeout. */

import type { Json, Message, Observation, Outcome } from '#/engine/sim';
import {
  type AddressCache,
  cacheAddress,
  EMPTY_ADDRESS_CACHE,
  invalidateAddress,
  resolveServer,
} from './address-book';
import { getDeployedField, writeAddress } from './address-field';
import type { OrdersParams } from './params';
import {
  acceptCertificate,
  encodeOrder,
  formatOrderText,
  type SessionKeys,
  sendHello,
} from './secure-channel';
import {
  type AddressField,
  type Certificate,
  formatOrderId,
  type OrderStatus,
  type OrdersContext,
  type OrdersMessages,
  type OrdersRole,
  type PlacedOrder,
  recordEffect,
} from './types';

// The round-trip time estimate for adaptive timeouts. It follows RFC 6298, but without the one-second minimum
// timeout, which would be too long for a fast link.

interface RttEstimate {
  readonly meanUs: number;
  readonly variationUs: number;
}

/** Used until the first round trip has been measured. */
const INITIAL_TIMEOUT_US = 1_000_000;
const CLOCK_GRANULARITY_US = 1_000;

const isTimeoutAdaptive = ({ timeoutMode }: OrdersParams): boolean => timeoutMode === 'adaptive';

function getTimeoutUs(params: OrdersParams, rtt: RttEstimate | null): number {
  if (!isTimeoutAdaptive(params)) return params.timeoutUs;
  if (rtt === null) return INITIAL_TIMEOUT_US;
  const measuredUs = rtt.meanUs + Math.max(CLOCK_GRANULARITY_US, 4 * rtt.variationUs);
  return Math.max(
    params.minTimeoutUs,
    Math.round(params.timeoutFactor * measuredUs + params.timeoutMarginUs),
  );
}

function updateRtt(rtt: RttEstimate | null, sampleUs: number): RttEstimate {
  if (rtt === null) return { meanUs: sampleUs, variationUs: sampleUs / 2 };
  return {
    meanUs: (7 * rtt.meanUs + sampleUs) / 8,
    variationUs: (3 * rtt.variationUs + Math.abs(rtt.meanUs - sampleUs)) / 4,
  };
}

/** Returns whether to resend an order after a timeout. */
export function shouldRetry({ sends: retryPolicy, retries }: OrdersParams, attempts: number): boolean {
  switch (retryPolicy) {
    case 'once':
      return false;
    case 'with retries':
      return attempts <= retries;
    case 'until confirmed':
      return true;
  }
}

export interface AppState {
  /** By order number, from 1. */
  orders: Record<string, PlacedOrder>;
  orderCount: number;
  addressCache: AddressCache;
  rtt: RttEstimate | null;
  field: AddressField | null;
  sessionKeys: SessionKeys;
}

/** The error text that users see for a failed order. */
const ERROR_LABELS: Partial<Record<OrderStatus, string>> = {
  'wrong-address': 'wrong address',
  'invalid-certificate': 'false certificate',
};

export const getTimeoutTimerName = (orderNumber: number): string => `wait for order ${orderNumber}`;

function updateOrder(state: AppState, order: PlacedOrder, changes: Partial<PlacedOrder>): PlacedOrder {
  const updated = { ...order, ...changes };
  state.orders[order.orderNumber] = updated;
  return updated;
}

/** Returns null if the order must go through the router and has no session key yet. */
function createOrderBody(
  ctx: OrdersContext,
  state: AppState,
  { orderNumber, amount }: PlacedOrder,
): OrdersMessages['order'] | null {
  const order = { from: ctx.self, orderNumber };
  if (ctx.nodes('router').length === 0) return { ...order, amount, ...writeAddress(state.field) };
  const key = state.sessionKeys[formatOrderId(order)];
  return key === undefined ? null : encodeOrder(ctx.params, order, formatOrderText(orderNumber, amount), key);
}

function sendOrder(ctx: OrdersContext, state: AppState, order: PlacedOrder): void {
  const server = resolveServer(ctx, state);
  if (server === null) return;
  const body = createOrderBody(ctx, state, order);
  if (body === null) return sendHello(ctx, server, order.orderNumber);
  const timeoutUs = getTimeoutUs(ctx.params, state.rtt);
  const sentAtUs = isTimeoutAdaptive(ctx.params) ? ctx.monotonic() : 0;
  updateOrder(state, order, { attempts: order.attempts + 1, timeoutUs, sentAtUs });
  ctx.send(server, 'order', body);
  ctx.after(getTimeoutTimerName(order.orderNumber), timeoutUs, order.orderNumber);
}

/** Creates and sends an order. `op` is the ID of the operation to complete, or null for a generated order. */
function placeOrder(ctx: OrdersContext, state: AppState, amount: number, op: string | null): void {
  const orderNumber = ++state.orderCount;
  const timeoutUs = getTimeoutUs(ctx.params, state.rtt);
  const order: PlacedOrder = {
    orderNumber,
    amount,
    attempts: 0,
    status: 'pending',
    timeoutUs,
    sentAtUs: 0,
    op,
  };
  state.orders[orderNumber] = order;
  if (op === null) ctx.record({ kind: 'request', id: orderNumber, f: 'order', value: amount });
  recordEffect(ctx, 'order placed', { from: ctx.self, orderNumber, amount });
  ctx.persist('last number', orderNumber);
  // Start the timeout now, in case the lookup or handshake never completes.
  ctx.after(getTimeoutTimerName(orderNumber), timeoutUs, orderNumber);
  sendOrder(ctx, state, order);
}

function setStatus(
  ctx: OrdersContext,
  state: AppState,
  order: PlacedOrder,
  status: OrderStatus,
): PlacedOrder {
  recordEffect(ctx, 'status changed', { from: ctx.self, orderNumber: order.orderNumber, status });
  return updateOrder(state, order, { status });
}

/** Resends the most recent timed-out order under its original number. */
function resendOrder(ctx: OrdersContext, state: AppState, op: string): void {
  const order = Object.values(state.orders).findLast(({ status }) => status === 'timed-out');
  if (order === undefined) ctx.complete(op, 'failed', { as: 'error', value: 'nothing to send again' });
  else sendOrder(ctx, state, setStatus(ctx, state, { ...order, op }, 'pending'));
}

function getResponse({ amount }: PlacedOrder, status: OrderStatus): readonly [Outcome, Observation] {
  if (status === 'confirmed') return ['ok', { as: 'value', value: amount }];
  if (status === 'timed-out') return ['unknown', { as: 'timeout' }];
  return ['failed', { as: 'error', value: ERROR_LABELS[status] ?? status }];
}

function endOrder(ctx: OrdersContext, state: AppState, order: PlacedOrder, status: OrderStatus): void {
  const isLate = order.status === 'timed-out';
  if (order.status !== 'pending' && !isLate) return;
  if (isLate && status !== 'confirmed') return;
  setStatus(ctx, state, order, isLate ? 'confirmed-late' : status);
  const [outcome, observation] = getResponse(order, status);
  if (order.op === null) ctx.record({ kind: 'response', id: order.orderNumber, outcome, observation });
  ctx.cancel(getTimeoutTimerName(order.orderNumber));
  if (order.op !== null) ctx.complete(order.op, outcome, observation);
}

function onConfirmation(ctx: OrdersContext, state: AppState, order: PlacedOrder): void {
  if (isTimeoutAdaptive(ctx.params) && order.attempts === 1) {
    state.rtt = updateRtt(state.rtt, ctx.monotonic() - order.sentAtUs);
  }
  endOrder(ctx, state, order, 'confirmed');
}

function onCertificate(
  ctx: OrdersContext,
  state: AppState,
  order: PlacedOrder,
  certificate: Certificate,
): void {
  const key = acceptCertificate(ctx, certificate);
  if (order.status !== 'pending' || order.attempts > 0) return;
  if (key === null) return endOrder(ctx, state, order, 'invalid-certificate');
  state.sessionKeys[formatOrderId(certificate)] = key;
  sendOrder(ctx, state, order);
}

function onMessage(ctx: OrdersContext, state: AppState, message: Message<OrdersMessages>): void {
  if (message.kind === 'address') {
    return cacheAddress(ctx, state, message.body.address, () => {
      for (const order of Object.values(state.orders)) {
        if (order.attempts === 0 && order.status === 'pending') sendOrder(ctx, state, order);
      }
    });
  }
  if (message.kind === 'lookup') return;
  const order = state.orders[message.body.orderNumber];
  if (order === undefined) return;
  if (message.kind === 'confirmation') onConfirmation(ctx, state, order);
  else if (message.kind === 'certificate') onCertificate(ctx, state, order, message.body);
  else if (message.kind === 'wrong address') {
    if (ctx.params.repeatsLookup) invalidateAddress(state);
    endOrder(ctx, state, order, 'wrong-address');
  }
}

function onTimer(ctx: OrdersContext, state: AppState, timer: { name: string; data: Json }): void {
  if (timer.name === 'address expiry') return invalidateAddress(state);
  if (timer.name === 'next order') {
    placeOrder(ctx, state, 1, null);
    if (state.orderCount < ctx.params.orders) ctx.after('next order', ctx.params.intervalUs);
    return;
  }
  const order = state.orders[timer.data as number];
  if (order === undefined || order.status !== 'pending') return;
  if (shouldRetry(ctx.params, order.attempts)) sendOrder(ctx, state, order);
  else endOrder(ctx, state, order, 'timed-out');
}

function getFirstOrderDelayUs(ctx: OrdersContext): number {
  const { initialDelayUs, staggerUs, spreadUs } = ctx.params;
  const appIndex = ctx.nodes('app').indexOf(ctx.self);
  const jitterUs = spreadUs > 0 ? Math.floor((ctx.choose(1000) * spreadUs) / 1000) : 0;
  return initialDelayUs + appIndex * staggerUs + jitterUs;
}

const createState = (ctx: OrdersContext): AppState => ({
  orders: {},
  orderCount: ctx.durable('last number') ?? 0,
  addressCache: EMPTY_ADDRESS_CACHE,
  rtt: null,
  field: getDeployedField(ctx),
  sessionKeys: {},
});

export const app: OrdersRole<AppState> = {
  init(ctx): AppState {
    if (ctx.params.orders > 0) ctx.after('next order', getFirstOrderDelayUs(ctx));
    return createState(ctx);
  },
  /** Goes on with the orders that it has not placed yet. It has forgotten those that were pending. */
  onRecover(ctx): AppState {
    const state = createState(ctx);
    if (state.orderCount < ctx.params.orders) ctx.after('next order', ctx.params.intervalUs);
    return state;
  },
  /**
   * `deploy` switches to the new address field name, and `resend` resends a timed-out order. Only a server
   * moves. Any other operation places an order.
   */
  onInvoke(ctx, state, op) {
    if (op.f === 'resend') return resendOrder(ctx, state, op.id);
    if (op.f === 'move' || op.f === 'move out')
      return ctx.complete(op.id, 'failed', { as: 'error', value: `there is no ${op.f} here` });
    if (op.f !== 'deploy') return placeOrder(ctx, state, typeof op.value === 'number' ? op.value : 1, op.id);
    state.field = 'deliverTo';
    ctx.persist('field', state.field);
    ctx.complete(op.id, 'ok', { as: 'value', value: state.field });
  },
  onMessage,
  onTimer,
  describe(state: AppState) {
    const countWithStatus = (status: OrderStatus) =>
      Object.values(state.orders).filter((order) => order.status === status).length;
    const { orderCount, field, addressCache } = state;
    const timedOutCount = countWithStatus('timed-out') + countWithStatus('confirmed-late');
    const ordersLabel = orderCount === 1 ? '1 order' : `${orderCount} orders`;
    const statusLabel = timedOutCount === 0 ? ordersLabel : `${timedOutCount} given up`;
    return {
      label: field === null ? statusLabel : `writes “${field}”`,
      facts: [
        { name: 'orders', value: String(orderCount) },
        { name: 'confirmed', value: String(countWithStatus('confirmed')) },
        { name: 'given up', value: String(timedOutCount) },
        ...(addressCache.lookupCount > 0
          ? [{ name: 'kitchen is', value: addressCache.address ?? 'to be looked up' }]
          : []),
      ],
    };
  },
};
