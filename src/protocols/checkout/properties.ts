/** Measures runs of both shops, for properties and summaries. */

import type { View } from '#/sim';
import { diskOf, nodesOf, stateOf, statesOf, totalOf } from '../selectors';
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
  nodesOf(view, role).flatMap((node) => diskOf<CheckoutDisk>(node)[key] ?? []);

/** Results of the small shop. An order counts as paid once the shop has saved it. */
interface Totals {
  readonly paid: number;
  readonly parcels: number;
  /** Paid orders without a parcel. */
  readonly missing: number;
  /** Duplicate parcels, and parcels without an order. */
  readonly extra: number;
}

export function getTotals(view: View): Totals {
  const orders = getOrders(view, 'shop', 'orders');
  const parcels = getOrders(view, 'warehouse', 'parcels');
  const [paidCounts, sentCounts] = [countByOrder(orders), countByOrder(parcels)];
  const countSurplus = (a: ReadonlyMap<string, number>, b: ReadonlyMap<string, number>): number =>
    [...a].reduce((sum, [name, count]) => sum + Math.max(0, count - (b.get(name) ?? 0)), 0);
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
  return [...parcels].every(([name, count]) => count <= Math.max(1, orders.get(name) ?? 0));
}

export function isEveryConfirmedOrderSaved(view: View): boolean {
  const savedOrders = new Set(getOrders(view, 'shop', 'orders').map(formatOrder));
  return nodesOf(view, 'customer').every((node) =>
    Object.entries(stateOf<CustomerState>(node)?.orders ?? {}).every(
      ([n, { status }]) =>
        status !== 'thanks' || savedOrders.has(formatOrder({ from: node.id, n: Number(n) })),
    ),
  );
}

const SECOND_US = 1_000_000;
const UNANSWERED_AFTER_US = 6 * SECOND_US;

const getPurchases = (view: View): readonly Purchase[] =>
  statesOf<CrowdState>(view, 'crowd').flatMap(({ purchases }) => Object.values(purchases));

const groupByCustomer = <T extends Order>(orders: readonly T[]): ReadonlyMap<string, readonly T[]> => {
  const groups = new Map<string, T[]>();
  for (const order of orders) groups.set(order.from, [...(groups.get(order.from) ?? []), order]);
  return groups;
};

/** Counts the seconds in which fewer than half of the purchases succeeded. */
function countDownSeconds(purchases: readonly Purchase[]): number {
  const seconds = new Map<number, [bought: number, tried: number]>();
  for (const { atUs, answer } of purchases) {
    const second = Math.floor(atUs / SECOND_US);
    const [bought, tried] = seconds.get(second) ?? [0, 0];
    seconds.set(second, [bought + (answer === 'thanks' ? 1 : 0), tried + 1]);
  }
  return [...seconds.values()].filter(([bought, tried]) => 2 * bought < tried).length;
}

/** Results of the busy shop. The field names are also the placeholders in its result sentences. */
interface ShopReport {
  readonly customers: number;
  /** Customers who paid, who paid twice, and who paid the wrong amount. */
  readonly paid: number;
  readonly twice: number;
  readonly wrong: number;
  /** Customers who paid and got no parcel, and customers who got more than one. */
  readonly missing: number;
  readonly double: number;
  /** Customers who saw an error, and customers who have waited too long for any answer. */
  readonly errors: number;
  readonly unanswered: number;
  /** The mean response time in milliseconds. */
  readonly took: number;
  /** The percentage of pages that loaded within a second. */
  readonly pages: number;
  readonly down: number;
  readonly calls: number;
}

export function createShopReport(view: View): ShopReport {
  const purchases = getPurchases(view);
  const charges = groupByCustomer(
    nodesOf(view, 'payments').flatMap((node) => diskOf<CheckoutDisk>(node).charges ?? []),
  );
  const parcels = groupByCustomer(getOrders(view, 'warehouse', 'parcels'));
  const durationsUs = purchases.flatMap(({ durationUs }) => durationUs ?? []);
  const crowds = statesOf<CrowdState>(view, 'crowd');
  const pageCount = crowds.reduce((sum, { pages }) => sum + pages, 0);
  const fastPageCount = crowds.reduce((sum, { fastPages }) => sum + fastPages, 0);
  return {
    customers: purchases.length,
    paid: charges.size,
    twice: [...charges.values()].filter(({ length }) => length > 1).length,
    wrong: [...charges.values()].filter((customerCharges) =>
      customerCharges.some(({ amount }) => amount !== PRICE),
    ).length,
    missing: [...charges.keys()].filter((customer) => !parcels.has(customer)).length,
    double: [...parcels.values()].filter(({ length }) => length > 1).length,
    errors: purchases.filter(({ answer }) => answer === 'sorry').length,
    unanswered: purchases.filter(
      ({ answer, atUs }) => answer === null && view.at - atUs > UNANSWERED_AFTER_US,
    ).length,
    took: Math.round(durationsUs.reduce((sum, us) => sum + us, 0) / Math.max(1, durationsUs.length) / 1000),
    pages: pageCount === 0 ? 100 : Math.floor((100 * fastPageCount) / pageCount),
    down: countDownSeconds(purchases),
    calls: totalOf<PaymentsState>(view, 'payments', ({ calls }) => calls),
  };
}

/** The dashboard's checks. They pass in many runs in which customers lose money. */
export const isErrorFree = ({ errors }: ShopReport): boolean => errors === 0;
export const isFast = ({ took }: ShopReport): boolean => took < 1000;

/** The four criteria for surviving an incident. The thresholds are arbitrary. */
export const areChargesCorrect = ({ twice, wrong }: ShopReport): boolean => twice === 0 && wrong === 0;
export const isEveryParcelSent = ({ missing, double }: ShopReport): boolean => missing === 0 && double === 0;
export const isCheckoutAvailable = ({ down }: ShopReport): boolean => down <= 13;
export const isAvailable = (report: ShopReport): boolean => report.pages >= 90 && isCheckoutAvailable(report);
export const isCallCountAcceptable = ({ calls, customers }: ShopReport): boolean => calls <= 1.1 * customers;

export const hasSurvived = (report: ShopReport): boolean =>
  [areChargesCorrect, isEveryParcelSent, isAvailable, isCallCountAcceptable].every((check) => check(report));
