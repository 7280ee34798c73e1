/** How the busy shop has done: for its customers, and for a team that looks only at its dashboard. */

import type { View } from '#/sim';
import { of, statesOf, totalOf } from '../by-role';
import type { CrowdState, Purchase } from './crowd';
import { listed, type Order } from './order';
import { type Charge, type PaymentsState, PRICE } from './payments';

const SECOND = 1_000_000;
const LONG_US = 6 * SECOND;

const purchasesIn = (view: View): readonly Purchase[] =>
  statesOf<CrowdState>(view, 'crowd').flatMap(({ purchases }) => Object.values(purchases));

const byCustomer = <T extends Order>(orders: readonly T[]): ReadonlyMap<string, readonly T[]> => {
  const all = new Map<string, T[]>();
  for (const order of orders) all.set(order.from, [...(all.get(order.from) ?? []), order]);
  return all;
};

/** Seconds in which fewer than half of the customers who wanted to buy could. */
function downSeconds(purchases: readonly Purchase[]): number {
  const seconds = new Map<number, [bought: number, tried: number]>();
  for (const { atUs, answer } of purchases) {
    const second = Math.floor(atUs / SECOND);
    const [bought, tried] = seconds.get(second) ?? [0, 0];
    seconds.set(second, [bought + (answer === 'thanks' ? 1 : 0), tried + 1]);
  }
  return [...seconds.values()].filter(([bought, tried]) => 2 * bought < tried).length;
}

const lists = <T extends Order>(view: View, role: string, key: string): readonly T[] =>
  of(view, role).flatMap(({ durable }) => listed(durable, key) as readonly T[]);

export interface Judgement {
  readonly customers: number;
  /** Customers who have paid, and of those the ones who paid twice, or another amount than the price. */
  readonly paid: number;
  readonly twice: number;
  readonly wrong: number;
  /** Customers who paid and get no parcel, and who get more than one. */
  readonly missing: number;
  readonly double: number;
  /** Who saw an error, and who has waited for so long that they won’t get an answer. */
  readonly errors: number;
  readonly unanswered: number;
  /** The average answer, in milliseconds. */
  readonly took: number;
  /** Of 100 pages, how many opened within a second. */
  readonly pages: number;
  readonly down: number;
  readonly calls: number;
}

export function judge(view: View): Judgement {
  const purchases = purchasesIn(view);
  const charges = byCustomer(lists<Charge>(view, 'payments', 'charges'));
  const parcels = byCustomer(lists(view, 'warehouse', 'parcels'));
  const times = purchases.flatMap(({ tookUs }) => tookUs ?? []);
  const crowds = statesOf<CrowdState>(view, 'crowd');
  const opened = crowds.reduce((sum, { pages }) => sum + pages, 0);
  const quick = crowds.reduce((sum, { quickPages }) => sum + quickPages, 0);
  return {
    customers: purchases.length,
    paid: charges.size,
    twice: [...charges.values()].filter(({ length }) => length > 1).length,
    wrong: [...charges.values()].filter((own) => own.some(({ amount }) => amount !== PRICE)).length,
    missing: [...charges.keys()].filter((customer) => !parcels.has(customer)).length,
    double: [...parcels.values()].filter(({ length }) => length > 1).length,
    errors: purchases.filter(({ answer }) => answer === 'sorry').length,
    unanswered: purchases.filter(({ answer, atUs }) => answer === null && view.at - atUs > LONG_US).length,
    took: Math.round(times.reduce((sum, us) => sum + us, 0) / Math.max(1, times.length) / 1000),
    pages: opened === 0 ? 100 : Math.floor((100 * quick) / opened),
    down: downSeconds(purchases),
    calls: totalOf<PaymentsState>(view, 'payments', ({ calls }) => calls),
  };
}

/** What dashboards show: green in many a run in which customers lose money. */
export const isErrorFree = ({ errors }: Judgement): boolean => errors === 0;
export const isFast = ({ took }: Judgement): boolean => took < 1000;

/** When a storm counts as survived. The limits are a choice; all four must hold. */
export const isMoneyRight = ({ twice, wrong }: Judgement): boolean => twice === 0 && wrong === 0;
export const isEveryParcelSent = ({ missing, double }: Judgement): boolean => missing === 0 && double === 0;
export const areCheckoutsOpen = ({ down }: Judgement): boolean => down <= 13;
export const isOpen = (judgement: Judgement): boolean => judgement.pages >= 90 && areCheckoutsOpen(judgement);
export const isBillFair = ({ calls, customers }: Judgement): boolean => calls <= 1.1 * customers;

export const isSurvived = (judgement: Judgement): boolean =>
  [isMoneyRight, isEveryParcelSent, isOpen, isBillFair].every((check) => check(judgement));
