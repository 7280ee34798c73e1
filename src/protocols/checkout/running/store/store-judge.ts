/** Follows each purchase to its charges and its parcel. It is wrong if it is paid twice, or paid and never shipped. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { getOrderNumber } from '../../customer';
import type { Order } from '../../types';
import { describeDrop } from '../explain-order';
import {
  DEADLINE_US,
  explainPurchase,
  getErrorReason,
  hasArrived,
  type PurchaseState,
  type StoreParams,
  type TrackedPurchase,
} from './explain-purchase';
import type { StoreMessages } from './roles';

/**
 * `exhausted`: it was rejected, because every worker waits for ever.
 * `paid-twice`: Payments has charged it twice. `lost`: it is paid, and nothing can ship it.
 * `unnoticed`: it is lost, and its customer saw no error.
 * `caught` and `late`: the check had flagged it by the time of its outcome, and it is lost, or right.
 */
export type StoreTag = Status | 'exhausted' | 'paid-twice' | 'lost' | 'unnoticed' | 'caught' | 'late';

export interface StoreFacts {
  /** The orders for which a worker waits, oldest first. */
  readonly workers: readonly { readonly number: number; readonly isStuck: boolean }[];
  /** These count orders. */
  readonly paidCount: number;
  readonly shippedCount: number;
  readonly doubledCount: number;
  readonly lostCount: number;
  readonly errorCount: number;
  /** Null without the check. */
  readonly flaggedCount: number | null;
  /** Flagged, and still without a parcel. */
  readonly overdueCount: number;
}

/** More than can be under way at once. */
const RECENT_CALLS = 2;
const REPLY_KINDS = ['receipt', 'shipped'];

const STATUSES: Readonly<Record<PurchaseState, Status>> = {
  unreached: 'error',
  rejected: 'error',
  unpaid: 'error',
  waiting: 'unknown',
  lost: 'wrong',
  doubled: 'wrong',
  shipped: 'right',
};

const isUnderWay = (message: LoggedMessage | undefined) => message !== undefined && !message.end;

const addCall = (calls: readonly LoggedMessage[], message: LoggedMessage) => [
  ...calls.filter(
    (call, index) => index === 0 || call === calls.find(hasArrived) || index > calls.length - RECENT_CALLS,
  ),
  message,
];

const hasCallUnderWay = ({ request, charges, ships }: TrackedPurchase) =>
  [request, ...charges, ...charges.map(({ reply }) => reply), ...ships].some(isUnderWay);

/** Returns undefined while the purchase takes its usual course, or is on its retry. */
function getState(purchase: TrackedPurchase, params: StoreParams): PurchaseState | undefined {
  const { request, ships, chargedAt, isHeld } = purchase;
  const reason = getErrorReason(purchase);
  if (request?.end?.type === 'dropped') return 'unreached';
  if (reason && reason !== 'timeout') return 'rejected';
  if (purchase.shippedAt !== undefined) return chargedAt.length > 1 ? 'doubled' : 'shipped';
  const mayCallAgain = isHeld && params.timeouts && (ships.length === 0 || params.outbox);
  if (!mayCallAgain && !hasCallUnderWay(purchase)) return chargedAt.length > 0 ? 'lost' : 'unpaid';
  return mayCallAgain && (reason || ships.some(describeDrop)) ? 'waiting' : undefined;
}

function listTags(purchase: TrackedPurchase, state: PurchaseState, params: StoreParams): StoreTag[] {
  const { chargedAt, flaggedAt, workers } = purchase;
  const reason = getErrorReason(purchase);
  const [isLost, isRight] = [state === 'lost', state === 'shipped'];
  const tags = {
    exhausted: workers?.stuck === params.workers,
    'paid-twice': chargedAt.length > 1,
    lost: isLost,
    unnoticed: isLost && !reason,
    caught: isLost && flaggedAt !== undefined,
    late: isRight && flaggedAt !== undefined,
  };
  return [
    STATUSES[state],
    ...Object.entries(tags).flatMap(([tag, holds]) => (holds ? (tag as StoreTag) : [])),
  ];
}

export function createStoreJudge(
  params: StoreParams,
  report: (outcome: Outcome<StoreTag>) => void,
): RunningJudge<StoreFacts> {
  const purchases = new Map<number, TrackedPurchase>();
  const ledger = new Ledger(
    (sent) => purchases.get(asMessage<StoreMessages>(sent).body.orderNumber),
    REPLY_KINDS,
  );
  const counts = {
    paidCount: 0,
    shippedCount: 0,
    doubledCount: 0,
    lostCount: 0,
    errorCount: 0,
    overdueCount: 0,
  };
  let flaggedCount = 0;

  const listAll = () => [...purchases.values()];
  const isStuck = (purchase: TrackedPurchase) =>
    !params.timeouts && !hasCallUnderWay(purchase) && !isUnderWay(purchase.ships[0]?.reply);
  const isUnchecked = ({ chargedAt, shippedAt, flaggedAt }: TrackedPurchase) =>
    params.metrics && chargedAt.length > 0 && shippedAt === undefined && flaggedAt === undefined;

  function decide(purchase: TrackedPurchase, state: PurchaseState, nowUs: Micros): void {
    const { op: id, node, at: startUs } = purchase.invoked;
    const tags = listTags(purchase, state, params);
    purchase.isReportedWrong = STATUSES[state] === 'wrong';
    report({
      id,
      node,
      startUs,
      endUs: nowUs,
      status: STATUSES[state],
      listTags: () => tags,
      explain: explainPurchase(purchase, state, params),
    });
  }

  function judge(purchase: TrackedPurchase, nowUs: Micros): void {
    const state = getState(purchase, params);
    if (!state || state === purchase.state) return;
    // An outcome keeps the stage of its moment. So a lost order stays open until the check has flagged it, unless a
    // retry has already used up the time that a request may take.
    const awaitsCheck =
      state === 'lost' && !purchase.state && purchase.charges.length === 1 && isUnchecked(purchase);
    purchase.state = state;
    if (state === 'lost') counts.lostCount++;
    if (!awaitsCheck) decide(purchase, state, nowUs);
  }

  function onAnswered(purchase: TrackedPurchase, message: LoggedMessage): void {
    purchase.answer = message;
    purchase.hasWorker = false;
    const reason = getErrorReason(purchase);
    if (reason) counts.errorCount++;
    purchase.isHeld &&= reason ? params.deduplicates : params.outbox;
    if (reason !== 'workers') return;
    const busy = listAll().filter(({ hasWorker }) => hasWorker);
    purchase.workers = {
      stuck: busy.filter(isStuck).length,
      retrying: busy.filter(({ charges, ships }) => charges.length > 1 && ships.length === 0).length,
    };
  }

  function onSent(purchase: TrackedPurchase, message: LoggedMessage): void {
    const { kind, at } = message.sent;
    if (kind === 'order') purchase.request = message;
    else if (kind === 'error' || kind === 'confirmed') onAnswered(purchase, message);
    else if (kind === 'charge' || kind === 'ship') {
      if (purchase.callCount++ === 0) Object.assign(purchase, { isHeld: true, hasWorker: true });
      if (kind === 'charge') purchase.charges = addCall(purchase.charges, message);
      else purchase.ships = addCall(purchase.ships, message);
      // No answer will tell when the shop drops an order from the background, and it never sends this again.
      if (kind === 'ship' && !purchase.hasWorker && !params.outbox) purchase.isHeld = false;
    }
    judge(purchase, at);
  }

  function onEnded(
    purchase: TrackedPurchase,
    message: LoggedMessage,
    end: EntryOf<'delivered' | 'dropped'>,
  ): void {
    if (end.type === 'dropped' && end.kind === 'order') counts.errorCount++;
    if (end.type === 'delivered') {
      if (end.kind === 'shipped') purchase.isHeld = false;
      const isIgnored =
        end.kind === 'receipt' && !(purchase.isHeld && purchase.charges.at(-1)?.reply === message);
      // Otherwise, its receiver has yet to handle it.
      if (!isIgnored) return;
    }
    judge(purchase, end.at);
  }

  function onPersisted({ key, value, at }: EntryOf<'persisted'>): void {
    const purchase = purchases.get((value as Order).orderNumber);
    if (purchase && key === 'charges') {
      purchase.chargedAt = [...purchase.chargedAt, at];
      counts[purchase.chargedAt.length === 1 ? 'paidCount' : 'doubledCount']++;
    } else if (purchase && key === 'parcels') {
      purchase.shippedAt = at;
      counts.shippedCount++;
      if (purchase.flaggedAt !== undefined) counts.overdueCount--;
    }
  }

  function onShopCrashed(at: Micros): void {
    for (const purchase of listAll().filter(({ isHeld }) => isHeld)) {
      const isSaved = purchase.ships.length > 0;
      if (!isSaved && (!purchase.state || purchase.state === 'waiting')) purchase.crashedAt = at;
      purchase.isHeld = isSaved && params.outbox;
      purchase.hasWorker = false;
      judge(purchase, at);
    }
  }

  function onInvoked(invoked: EntryOf<'invoked'>): void {
    for (const purchase of listAll()) {
      const { number, state, chargedAt, isHeld, hasWorker } = purchase;
      if (isUnchecked(purchase) && invoked.at - (chargedAt[0] ?? 0) >= DEADLINE_US) {
        purchase.flaggedAt = invoked.at;
        flaggedCount++;
        counts.overdueCount++;
        if (state && !purchase.isReportedWrong) decide(purchase, state, invoked.at);
      }
      // Repeats from the outbox can't change an order that has shipped.
      const isActive = state === 'shipped' ? hasWorker : isHeld;
      if (state && state !== 'waiting' && !isActive && !isUnchecked(purchase)) purchases.delete(number);
    }
    const number = getOrderNumber(invoked.op);
    purchases.set(number, {
      invoked,
      number,
      charges: [],
      ships: [],
      callCount: 0,
      isHeld: false,
      hasWorker: false,
      chargedAt: [],
    });
  }

  return {
    onEntry(entry: Entry) {
      const message = ledger.read(entry);
      if (entry.type === 'invoked') onInvoked(entry);
      else if (message?.subject && message.end) onEnded(message.subject, message, message.end);
      else if (message?.subject) onSent(message.subject, message);
      else if (entry.type === 'persisted') onPersisted(entry);
      else if (entry.type === 'crashed' && entry.node === 'shop') onShopCrashed(entry.at);
    },
    getFacts: () => ({
      ...counts,
      flaggedCount: params.metrics ? flaggedCount : null,
      workers: listAll()
        .filter(({ hasWorker }) => hasWorker)
        .map((purchase) => ({ number: purchase.number, isStuck: isStuck(purchase) })),
    }),
  };
}
