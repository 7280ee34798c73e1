/** The checks behind the checkout properties, and the totals that they share with the result sentences. */

import type { View } from '#/sim';
import { getNodeDisk, getNodeState, getRoleNodes, getRoleStates, sumOverRole } from '../selectors';
import type { CrowdState, Purchase } from './crowd';
import type { CustomerState } from './customer';
import { type PaymentsState, PRICE } from './payments';
import { type CheckoutDisk, formatOrder, type Order, type OrderListKey } from './types';

const countByOrder = (orders: readonly Order[]): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>();
  for (const order of orders) counts.set(formatOrder(order), (counts.get(formatOrder(order)) ?? 0) + 1);
  return counts;
};

const getOrders = (view: View, role: string, key: OrderListKey): readonly Order[] =>
  getRoleNodes(view, role).flatMap((node) => getNodeDisk<CheckoutDisk>(node)[key] ?? []);

/** Results of the `shop` role. An order counts as paid once the shop has saved it. */
interface OrderTotals {
  readonly paid: number;
  readonly parcels: number;
  /** Paid orders without a parcel. */
  readonly missing: number;
  /** Duplicate parcels, and parcels without an order. */
  readonly extra: number;
}

export function getOrderTotals(view: View): OrderTotals {
  const orders = getOrders(view, 'shop', 'orders');
  const parcels = getOrders(view, 'warehouse', 'parcels');
  const [paidCounts, sentCounts] = [countByOrder(orders), countByOrder(parcels)];
  const countSurplus = (a: ReadonlyMap<string, number>, b: ReadonlyMap<string, number>): number =>
    [...a].reduce((sum, [orderKey, count]) => sum + Math.max(0, count - (b.get(orderKey) ?? 0)), 0);
  return {
    paid: orders.length,
    parcels: parcels.length,
    missing: countSurplus(paidCounts, sentCounts),
    extra: countSurplus(sentCounts, paidCounts),
  };
}

export function isEveryParcelOrdered(view: View): boolean {
  const orders = new Set(getOrders(view, 'shop', 'orders').map(formatOrder));
  return getOrders(view, 'warehouse', 'parcels').every((parcel) => orders.has(formatOrder(parcel)));
}

export function hasNoDuplicateParcels(view: View): boolean {
  const orders = countByOrder(getOrders(view, 'shop', 'orders'));
  const parcels = countByOrder(getOrders(view, 'warehouse', 'parcels'));
  return [...parcels].every(([orderKey, count]) => count <= Math.max(1, orders.get(orderKey) ?? 0));
}

export function isEveryConfirmedOrderSaved(view: View): boolean {
  const savedOrders = new Set(getOrders(view, 'shop', 'orders').map(formatOrder));
  return getRoleNodes(view, 'customer').every((node) =>
    Object.entries(getNodeState<CustomerState>(node)?.orders ?? {}).every(
      ([orderNumber, { status }]) =>
        status !== 'confirmed' ||
        savedOrders.has(formatOrder({ from: node.id, orderNumber: Number(orderNumber) })),
    ),
  );
}

const SECOND_US = 1_000_000;
const UNANSWERED_AFTER_US = 6 * SECOND_US;

const getPurchases = (view: View): readonly Purchase[] =>
  getRoleStates<CrowdState>(view, 'crowd').flatMap(({ purchases }) => Object.values(purchases));

const groupByCustomer = <T extends Order>(orders: readonly T[]): ReadonlyMap<string, readonly T[]> => {
  const groups = new Map<string, T[]>();
  for (const order of orders) groups.set(order.from, [...(groups.get(order.from) ?? []), order]);
  return groups;
};

/** Counts the seconds in which fewer than half of the purchases succeeded. */
function countOutageSeconds(purchases: readonly Purchase[]): number {
  const countsBySecond = new Map<number, [succeeded: number, attempted: number]>();
  for (const { atUs, answer } of purchases) {
    const second = Math.floor(atUs / SECOND_US);
    const [succeeded, attempted] = countsBySecond.get(second) ?? [0, 0];
    countsBySecond.set(second, [succeeded + (answer === 'confirmed' ? 1 : 0), attempted + 1]);
  }
  return [...countsBySecond.values()].filter(([succeeded, attempted]) => 2 * succeeded < attempted).length;
}

/** Results of the `store` role. The field names are also the placeholders in its result sentences. */
interface ShopReport {
  readonly customers: number;
  /** Customers who paid, who paid twice, and who paid the wrong amount. */
  readonly paid: number;
  readonly chargedTwice: number;
  readonly wrongAmount: number;
  /** Customers who paid and got no parcel, and customers who got more than one. */
  readonly missing: number;
  readonly doubleParcels: number;
  /** Customers who saw an error, and customers who have waited too long for any answer. */
  readonly errors: number;
  readonly unanswered: number;
  readonly meanLatencyMs: number;
  /** The percentage of pages that loaded within a second. */
  readonly fastPagePercent: number;
  /** The number of seconds in which most purchases failed. */
  readonly outageSeconds: number;
  /** The number of calls to the payment service. */
  readonly calls: number;
}

export function createShopReport(view: View): ShopReport {
  const purchases = getPurchases(view);
  const charges = groupByCustomer(
    getRoleNodes(view, 'payments').flatMap((node) => getNodeDisk<CheckoutDisk>(node).charges ?? []),
  );
  const parcels = groupByCustomer(getOrders(view, 'warehouse', 'parcels'));
  const durationsUs = purchases.flatMap(({ durationUs }) => durationUs ?? []);
  const crowds = getRoleStates<CrowdState>(view, 'crowd');
  const pageCount = crowds.reduce((sum, { pageCount }) => sum + pageCount, 0);
  const fastPageCount = crowds.reduce((sum, { fastPageCount }) => sum + fastPageCount, 0);
  return {
    customers: purchases.length,
    paid: charges.size,
    chargedTwice: [...charges.values()].filter(({ length }) => length > 1).length,
    wrongAmount: [...charges.values()].filter((customerCharges) =>
      customerCharges.some(({ amount }) => amount !== PRICE),
    ).length,
    missing: [...charges.keys()].filter((customer) => !parcels.has(customer)).length,
    doubleParcels: [...parcels.values()].filter(({ length }) => length > 1).length,
    errors: purchases.filter(({ answer }) => answer === 'error').length,
    unanswered: purchases.filter(
      ({ answer, atUs }) => answer === null && view.at - atUs > UNANSWERED_AFTER_US,
    ).length,
    meanLatencyMs: Math.round(
      durationsUs.reduce((sum, us) => sum + us, 0) / Math.max(1, durationsUs.length) / 1000,
    ),
    fastPagePercent: pageCount === 0 ? 100 : Math.floor((100 * fastPageCount) / pageCount),
    outageSeconds: countOutageSeconds(purchases),
    calls: sumOverRole<PaymentsState>(view, 'payments', ({ calls }) => calls),
  };
}

/** The two checks on the shop's monitoring dashboard. Both can pass while customers lose money. */
export const isErrorFree = ({ errors }: ShopReport): boolean => errors === 0;
export const isFast = ({ meanLatencyMs }: ShopReport): boolean => meanLatencyMs < 1000;

/** This and the following checks decide whether the shop survived an incident. The thresholds are arbitrary. */
export const areChargesCorrect = ({ chargedTwice, wrongAmount }: ShopReport): boolean =>
  chargedTwice === 0 && wrongAmount === 0;
export const isEveryParcelSent = ({ missing, doubleParcels }: ShopReport): boolean =>
  missing === 0 && doubleParcels === 0;
export const isDowntimeAcceptable = ({ outageSeconds }: ShopReport): boolean => outageSeconds <= 13;
export const isAvailable = (report: ShopReport): boolean =>
  report.fastPagePercent >= 90 && isDowntimeAcceptable(report);
export const isCallCountAcceptable = ({ calls, customers }: ShopReport): boolean => calls <= 1.1 * customers;

export const hasSurvived = (report: ShopReport): boolean =>
  [areChargesCorrect, isEveryParcelSent, isAvailable, isCallCountAcceptable].every((check) => check(report));
