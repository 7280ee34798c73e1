/** What a run has come to in numbers: what was ordered, against what was baked. */

import type { View } from '#/sim';
import { of, statesOf } from '../by-role';
import type { AppState } from './app';
import { ledgerOf, nameOf, type OrderNumber, type Placed } from './order';

export interface OrderSeen extends Placed, OrderNumber {}

export const bakedIn = (view: View) => of(view, 'kitchen').flatMap(({ durable }) => ledgerOf(durable));

/** Every order that an app which is up knows of. */
export const ordersIn = (view: View): readonly OrderSeen[] =>
  of(view, 'app').flatMap(({ id, state }) =>
    state === null
      ? []
      : Object.values((state as unknown as AppState).orders).map((order) => ({
          ...order,
          from: id as string,
        })),
  );

export interface Totals {
  readonly orders: number;
  /** Pizzas that were ordered, and that were baked. */
  readonly ordered: number;
  readonly pizzas: number;
  /** Pizzas that nobody had ordered. */
  readonly extra: number;
  /** Orders for which nothing was baked. */
  readonly none: number;
  /** Whether an app still waits for an answer, or has orders to place. */
  readonly isUnderWay: boolean;
}

export function totalsOf(view: View): Totals {
  const orders = ordersIn(view);
  const baked = bakedIn(view);
  const forOrder = new Map<string, number>();
  for (const one of baked) forOrder.set(nameOf(one), (forOrder.get(nameOf(one)) ?? 0) + one.amount);
  const got = (order: OrderNumber): number => forOrder.get(nameOf(order)) ?? 0;
  const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);
  const pizzas = sum(baked.map(({ amount }) => amount));
  const planned = view.params.orders as number;
  return {
    orders: orders.length,
    ordered: sum(orders.map(({ amount }) => amount)),
    pizzas,
    extra: pizzas - sum(orders.map((order) => Math.min(order.amount, got(order)))),
    none: orders.filter((order) => got(order) === 0).length,
    isUnderWay:
      orders.some(({ saw }) => saw === 'nothing yet') ||
      view.messages.some(({ kind }) => kind === 'order') ||
      statesOf<AppState>(view, 'app').some(({ placed }) => placed < planned),
  };
}

/** Says of an order whether anything was baked for it. */
export function bakedFor(view: View): (order: OrderNumber) => boolean {
  const baked = new Set(bakedIn(view).map(nameOf));
  return (order) => baked.has(nameOf(order));
}
