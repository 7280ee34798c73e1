/** Reads from a run's history what became of each order. */

import { getEffects, type RunSnapshot, type Subject } from '#/engine/contracts/spec';
import type { Effect, Micros, RequestRecord, RunHistory } from '#/engine/sim';
import { formatOrderId, type LedgerEntry, type OrderId, type OrderStatus, type OrdersEffects } from './types';

export const getRecorded = <Name extends keyof OrdersEffects>(run: RunHistory, name: Name) =>
  getEffects<OrdersEffects[Name]>(run, name);

export interface OrderHistory extends OrderId {
  readonly amount: number;
  readonly placedAt: Micros;
  readonly placedEvent: number;
  /** What stands for the order in a violation: its request. */
  readonly request: RequestRecord;
  /** True if the app crashed while it waited for the answer. */
  readonly isAbandoned: boolean;
  /** The last status that the app showed. */
  status: OrderStatus;
  readonly changes: Effect<OrdersEffects['status changed']>[];
  /** Its ledger entries, including those on a disk that was lost since. */
  readonly entries: Effect<LedgerEntry>[];
  /** True if the app has crashed since it placed the order. */
  readonly isForgotten: boolean;
}

export const isConfirmed = ({ status }: { readonly status: OrderStatus }): boolean =>
  status === 'confirmed' || status === 'confirmed-late';

export const findTimeout = ({ changes }: OrderHistory) =>
  changes.find(({ value }) => value.status === 'timed-out');

export const isWaiting = ({ status, isForgotten }: OrderHistory): boolean =>
  status === 'pending' && !isForgotten;

/** Returns the time from placing an order to its confirmation, or null if none has come. */
export const getRoundTripUs = (order: OrderHistory): Micros | null =>
  isConfirmed(order) ? (order.changes.at(-1)?.at ?? 0) - order.placedAt : null;

/** Counts orders, not messages, because the network can duplicate an order. */
export const countMisdirected = (run: RunSnapshot): number =>
  new Set(getRecorded(run, 'order misdirected').map(({ value }) => formatOrderId(value))).size;

const sumAmounts = (items: readonly { readonly amount: number }[]): number =>
  items.reduce((sum, { amount }) => sum + amount, 0);

/** Returns the orders that the apps placed, oldest first. */
export function getOrderHistories(run: RunSnapshot): readonly OrderHistory[] {
  // An app that loses its disk uses its order numbers again, so an id can have several orders.
  const ordersById = new Map<string, OrderHistory[]>();
  const getCandidates = ({ value, event }: Effect<OrderId>) =>
    (ordersById.get(formatOrderId(value)) ?? []).filter(({ placedEvent }) => placedEvent <= event);

  // Each request that an app starts places one order.
  const unmatched = run.requests.filter(({ id }) => id !== null);
  const orders = getRecorded(run, 'order placed').map(({ value, at, event }) => {
    const index = unmatched.findIndex(({ node }) => node === value.from);
    if (index < 0) throw new Error(`Order ${formatOrderId(value)} has no request.`);
    const [request] = unmatched.splice(index, 1) as [RequestRecord];
    const order: OrderHistory = {
      ...value,
      placedAt: at,
      placedEvent: event,
      request,
      isAbandoned: run.abandoned.includes(request),
      status: 'pending',
      changes: [],
      entries: [],
      isForgotten: run.outages.some(
        ({ node, from, to }) => node === value.from && from >= at && (to === null || to > at),
      ),
    };
    ordersById.set(formatOrderId(value), [...(ordersById.get(formatOrderId(value)) ?? []), order]);
    return order;
  });
  for (const change of getRecorded(run, 'status changed')) {
    const order = getCandidates(change).at(-1);
    if (!order) continue;
    order.changes.push(change);
    order.status = change.value.status;
  }
  for (const entry of getEffects<LedgerEntry>(run, 'ledger')) {
    const candidates = getCandidates(entry);
    (candidates.findLast(({ entries }) => entries.length === 0) ?? candidates.at(-1))?.entries.push(entry);
  }
  return orders;
}

export const getRequests = (orders: readonly OrderHistory[]): readonly Subject[] =>
  orders.map(({ request }) => request);

/** Compares what was ordered with what was fulfilled. */
export function measureOrders(run: RunSnapshot) {
  const histories = getOrderHistories(run);
  const ledger = getEffects<LedgerEntry>(run, 'ledger');
  const ordered = sumAmounts(histories);
  const fulfilled = sumAmounts(ledger.map(({ value }) => value));
  const fulfilledAsOrdered = sumAmounts(histories.filter(({ entries }) => entries.length > 0));
  const asOrdered = new Set(
    histories.flatMap(({ entries, amount }) =>
      sumAmounts(entries.map(({ value }) => value)) <= amount ? entries : [],
    ),
  );
  const unfulfilled = histories.filter(({ entries, isAbandoned }) => entries.length === 0 && !isAbandoned);
  return {
    histories,
    orders: histories.length,
    ordered,
    fulfilled,
    /** The amount fulfilled beyond what was ordered. */
    extra: fulfilled - fulfilledAsOrdered,
    /** All ledger entries of the orders that were fulfilled too often, or never placed. */
    surplus: ledger.filter((entry) => !asOrdered.has(entry)),
    /** The amount that was ordered but not fulfilled, unless its app crashed. */
    missing: sumAmounts(unfulfilled),
    unfulfilled,
    unfulfilledOrders: unfulfilled.length,
    /** Orders that were confirmed after the app had given up. */
    late: histories.filter((order) => isConfirmed(order) && findTimeout(order) !== undefined),
    /** A confirmation can overtake work in progress, so these only count at the end. */
    confirmedUnfulfilled: run.hasEnded ? unfulfilled.filter(isConfirmed) : [],
  };
}
