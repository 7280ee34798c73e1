/** What a run has come to: who has paid, against who gets a parcel. An order is paid once the shop has saved it. */

import type { View } from '#/sim';
import { of } from '../by-role';
import type { CustomerState } from './customer';
import { listed, nameOf, type Order } from './order';

const counted = (orders: readonly Order[]): ReadonlyMap<string, number> => {
  const times = new Map<string, number>();
  for (const order of orders) times.set(nameOf(order), (times.get(nameOf(order)) ?? 0) + 1);
  return times;
};

const listsOf = (view: View, role: string, key: string): readonly Order[] =>
  of(view, role).flatMap(({ durable }) => listed(durable, key));

export interface Totals {
  readonly paid: number;
  readonly parcels: number;
  /** Orders that were paid and have no parcel. */
  readonly missing: number;
  /** Parcels that nobody has paid for: a second one, or one without an order. */
  readonly extra: number;
}

export function totalsOf(view: View): Totals {
  const orders = listsOf(view, 'shop', 'orders');
  const parcels = listsOf(view, 'warehouse', 'parcels');
  const [paidFor, sentFor] = [counted(orders), counted(parcels)];
  const over = (a: ReadonlyMap<string, number>, b: ReadonlyMap<string, number>): number =>
    [...a].reduce((sum, [name, times]) => sum + Math.max(0, times - (b.get(name) ?? 0)), 0);
  return {
    paid: orders.length,
    parcels: parcels.length,
    missing: over(paidFor, sentFor),
    extra: over(sentFor, paidFor),
  };
}

/** Whether every parcel belongs to an order that the shop has saved. */
export function isEveryParcelOrdered(view: View): boolean {
  const orders = new Set(listsOf(view, 'shop', 'orders').map(nameOf));
  return listsOf(view, 'warehouse', 'parcels').every((parcel) => orders.has(nameOf(parcel)));
}

/** Whether no order has more parcels than it was paid for. */
export function isNoParcelDouble(view: View): boolean {
  const orders = counted(listsOf(view, 'shop', 'orders'));
  const parcels = counted(listsOf(view, 'warehouse', 'parcels'));
  return [...parcels].every(([name, times]) => times <= Math.max(1, orders.get(name) ?? 0));
}

/** Whether every customer who was thanked has an order that the shop has saved. */
export function isNobodyThankedForNothing(view: View): boolean {
  const saved = new Set(listsOf(view, 'shop', 'orders').map(nameOf));
  return of(view, 'customer').every(({ id, state }) =>
    Object.entries((state as unknown as CustomerState | null)?.orders ?? {}).every(
      ([n, { saw }]) => saw !== 'thanks' || saved.has(nameOf({ from: id, n: Number(n) })),
    ),
  );
}
