/** Follows each order to its parcels. A paid order is wrong once it has two, or once nothing can bring it one. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { getOrderNumber } from '../customer';
import type { Order } from '../types';
import {
  type Crash,
  countLost,
  explainOrder,
  isLost,
  type OrderMessage,
  type OrderState,
  type TrackedOrder,
} from './explain-order';
import { hasOutbox, type ParcelMessages, repeatsMessages, type ShopParams } from './roles';

/**
 * `impatient`: it was doubled although none of its messages was dropped, and no crash hit it.
 * `mass-loss`: it is one of at least three orders that one crash has lost, and no other order of that crash still waits.
 * `late`: it has one parcel, from a “ship” that left later than in a healthy shop.
 */
export type ParcelTag = Status | 'impatient' | 'mass-loss' | 'late';

export interface ParcelFacts {
  /** The numbers of the orders whose “ship” the shop will send or repeat. */
  readonly pending: readonly number[];
  /** The paid orders with the latest news, by number. */
  readonly paid: readonly Pick<TrackedOrder, 'number' | 'parcelCount' | 'state'>[];
  /** Whether the shop is down, and crashed between an order's two steps. */
  readonly isInterrupted: boolean;
  readonly lostCount: number;
  /** Parcels for an order that already had one. */
  readonly extraCount: number;
  readonly waitingCount: number;
}

const STATUSES: Readonly<Record<OrderState, Status>> = {
  unreached: 'error',
  rejected: 'error',
  waiting: 'unsynced',
  lost: 'wrong',
  shipped: 'right',
  ignored: 'right',
  doubled: 'wrong',
};
/** More than can be under way at once. */
const RECENT_SHIPS = 6;
/** How many fit the stage. */
export const SHOWN_ORDERS = 6;
const REPLY_KINDS = ['shipped', 'error'];

const isUnderWay = ({ end }: OrderMessage) => !end;
/** An erased order can still get its lamp from a “ship” that is under way. */
const isDecided = (order: TrackedOrder) => order.parcelCount > 0 || isLost(order);
const isDropped = (message?: OrderMessage) => message?.end?.type === 'dropped';

/** Returns undefined while the order takes its usual course to its first parcel. */
function getState(order: TrackedOrder): OrderState | undefined {
  const { request, ships, parcelCount } = order;
  if (isDropped(request)) return 'unreached';
  if (order.savedAt === undefined) return request?.reply && 'rejected';
  if (parcelCount > 1) return 'doubled';
  if (parcelCount === 1) return order.arrivals.length > 1 ? 'ignored' : 'shipped';
  if (isLost(order)) return 'lost';
  if (!order.isPending) return order.state;
  return order.wasQueued || ships.some(isDropped) || (order.crash && ships.length === 0)
    ? 'waiting'
    : order.state;
}

function listTags(order: TrackedOrder, state: OrderState, { notifyDelayUs }: ShopParams): ParcelTag[] {
  const { ships, arrivals, crash, savedAt = 0 } = order;
  const tags: ParcelTag[] = [STATUSES[state]];
  const hasFault = crash || ships.some((ship) => isDropped(ship) || isDropped(ship.reply));
  if (state === 'doubled' && !hasFault) tags.push('impatient');
  if (state === 'lost' && countLost(crash) >= 3) tags.push('mass-loss');
  if (STATUSES[state] === 'right' && (arrivals[0]?.sent.at ?? 0) > savedAt + notifyDelayUs) tags.push('late');
  return tags;
}

export function createParcelsJudge(
  params: ShopParams,
  report: (outcome: Outcome<ParcelTag>) => void,
): RunningJudge<ParcelFacts> {
  const orders = new Map<number, TrackedOrder>();
  const ledger = new Ledger<OrderMessage['subject']>((sent) => {
    const order = orders.get(asMessage<ParcelMessages>(sent).body.orderNumber);
    return order && { order, crash: order.crash };
  }, REPLY_KINDS);
  let paid: readonly TrackedOrder[] = [];
  let isInterrupted = false;
  let lostCount = 0;
  let extraCount = 0;

  function show(order: TrackedOrder): void {
    if (order.savedAt === undefined || paid.includes(order)) return;
    paid = [...paid.slice(1 - SHOWN_ORDERS), order].sort((a, b) => a.number - b.number);
  }

  function judge(order: TrackedOrder, nowUs: Micros): void {
    const state = getState(order);
    if (!state) return;
    if (!order.isPending && !order.ships.some(isUnderWay)) orders.delete(order.number);
    if (state === order.state) return;
    order.state = state;
    if (state === 'lost') lostCount++;
    show(order);
    const { id, startUs } = order;
    const tags = listTags(order, state, params);
    const explain = explainOrder(order, state, params);
    const { crash } = order;
    report({
      id,
      node: 'customers',
      startUs,
      endUs: nowUs,
      status: STATUSES[state],
      listTags: () => tags.filter((tag) => tag !== 'mass-loss' || crash?.erased.every(isDecided)),
      explain,
    });
  }

  function onSent(order: TrackedOrder, message: OrderMessage): void {
    const { kind, at } = message.sent;
    if (kind === 'order') order.request = message;
    // The customer is thanked right after the first “ship”, unless that must wait.
    else if (kind === 'confirmed') order.wasQueued = order.shipCount === 0;
    else if (kind === 'ship') {
      order.ships = [...order.ships.slice(0, 1), ...order.ships.slice(1).slice(1 - RECENT_SHIPS), message];
      order.shipCount++;
      order.isPending = repeatsMessages(params);
    }
    judge(order, at);
  }

  function onEnded(order: TrackedOrder, message: OrderMessage, end: EntryOf<'delivered' | 'dropped'>): void {
    if (end.type === 'delivered') {
      if (end.kind === 'shipped') order.isPending = false;
      if (end.kind === 'ship') {
        order.arrivals = [...order.arrivals, message].slice(0, 3);
        // The warehouse has yet to handle it, and then saves a parcel or only confirms.
        return;
      }
    }
    judge(order, end.at);
  }

  function onPersisted({ key, value, at }: EntryOf<'persisted'>): void {
    const order = orders.get((value as Order).orderNumber);
    if (!order) return;
    if (key === 'orders') {
      order.savedAt = at;
      order.isPending = true;
      show(order);
      return;
    }
    if (order.parcelCount++ > 0) extraCount++;
    // A confirmation follows if the shop waits for one, and belongs in the explanation.
    if (!repeatsMessages(params)) judge(order, at);
  }

  function onShopCrashed(at: Micros): void {
    const pending = [...orders.values()].filter(({ isPending }) => isPending);
    isInterrupted = pending.some((order) => order.ships.length === 0 && !order.crash && !order.wasQueued);
    const crash: Crash = { at, erased: hasOutbox(params) ? [] : pending };
    for (const order of pending) {
      order.crash = crash;
      order.isPending = hasOutbox(params);
    }
    for (const order of pending) judge(order, at);
  }

  return {
    onEntry(entry: Entry) {
      const message = ledger.read(entry);
      if (entry.type === 'invoked') {
        const number = getOrderNumber(entry.op);
        orders.set(number, {
          id: entry.op,
          startUs: entry.at,
          number,
          isPending: false,
          ships: [],
          shipCount: 0,
          arrivals: [],
          parcelCount: 0,
        });
      } else if (message?.subject && message.end) onEnded(message.subject.order, message, message.end);
      else if (message?.subject) onSent(message.subject.order, message);
      else if (entry.type === 'persisted') onPersisted(entry);
      else if (entry.type === 'crashed' && entry.node === 'shop') onShopCrashed(entry.at);
      else if (entry.type === 'restarted' && entry.node === 'shop') isInterrupted = false;
    },
    getFacts: () => ({
      pending: [...orders.values()].filter(({ isPending }) => isPending).map(({ number }) => number),
      paid: paid.map(({ number, parcelCount, state }) => ({ number, parcelCount, ...(state && { state }) })),
      isInterrupted,
      lostCount,
      extraCount,
      waitingCount: [...orders.values()].filter(({ state }) => state === 'waiting').length,
    }),
  };
}
