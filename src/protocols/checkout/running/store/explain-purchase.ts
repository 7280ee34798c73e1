/** Says what became of a purchase, from its own messages and the crash that it met. */

import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { second } from '#/engine/units';
import { describeDrop } from '../explain-order';
import type { ParcelParams } from '../roles';
import { BACKGROUND_TIMEOUT_US, LIMITS, type StoreMessages } from './roles';

/** `dashboard`: the team watches the errors. With `metrics`, it also checks each order. */
export type StoreParams = ParcelParams & { readonly dashboard: boolean };

/** With each new order, the check flags those that were paid this long ago, and have no parcel. */
export const DEADLINE_US = 3 * second;

export type PurchaseState = 'unreached' | 'rejected' | 'unpaid' | 'waiting' | 'lost' | 'doubled' | 'shipped';

export interface TrackedPurchase {
  readonly invoked: EntryOf<'invoked'>;
  readonly number: number;
  request?: LoggedMessage;
  /** Of each kind of call: the first, the first that arrived, and the latest few. */
  charges: readonly LoggedMessage[];
  ships: readonly LoggedMessage[];
  callCount: number;
  /** The shop's “thanks” or error. */
  answer?: LoggedMessage;
  /** For a rejection: how many workers waited for ever, and how many for a retry. */
  workers?: { readonly stuck: number; readonly retrying: number };
  /** Whether the shop has it in memory or in its outbox, and whether a worker waits for it. */
  isHeld: boolean;
  hasWorker: boolean;
  chargedAt: readonly Micros[];
  shippedAt?: Micros;
  /** The shop's crash while it waited for the receipt. */
  crashedAt?: Micros;
  flaggedAt?: Micros;
  state?: PurchaseState;
  /** `wrong` is final, so its outcome can't tell of a later flag. */
  isReportedWrong?: boolean;
}

type LaneMark = Explanation['marks'][number];

export const hasArrived = ({ end }: LoggedMessage): boolean => end?.type === 'delivered';

export const getErrorReason = ({ answer }: TrackedPurchase) =>
  answer?.sent.kind === 'error' ? (answer.sent.body as StoreMessages['error']).reason : undefined;

function describeRejection(purchase: TrackedPurchase, params: StoreParams): string {
  const reason = getErrorReason(purchase);
  const rejection = `The shop rejected #${purchase.number}.`;
  if (reason === 'charges')
    return `${LIMITS.charges} charges had no receipt yet, which is our simulation’s limit. ${rejection}`;
  // Orders that are already being paid still enter a full outbox.
  if (reason === 'outbox')
    return `The outbox had reached our simulation’s limit of ${LIMITS.outbox} orders. ${rejection}`;
  const { stuck = 0, retrying = 0 } = purchase.workers ?? {};
  const busy = `All ${params.workers} workers were busy`;
  if (stuck > 0) return `${busy}, ${stuck} of them for ever. ${rejection}`;
  return retrying > 0 ? `${busy}, ${retrying} of them with a retry. ${rejection}` : `${busy}. ${rejection}`;
}

/** Returns the failure that explains most, or undefined if there was none. */
function describeCause(
  purchase: TrackedPurchase,
  state: PurchaseState,
  params: StoreParams,
): string | undefined {
  const { number, charges, ships, crashedAt } = purchase;
  const shipDrop = ships[0] && describeDrop(ships[0]);
  if (shipDrop) return `The “ship” for #${number} ${shipDrop}.`;
  if (crashedAt !== undefined) return `The shop crashed before it had a receipt, and forgot #${number}.`;
  const charge = (state === 'lost' && charges.find(hasArrived)) || charges[0];
  if (!charge || (ships.length > 0 && charges.length === 1)) return undefined;
  const chargeDrop = describeDrop(charge);
  if (chargeDrop) return `A charge for #${number} ${chargeDrop}.`;
  const receiptDrop = charge.reply && describeDrop(charge.reply);
  if (receiptDrop) return `A receipt for #${number} ${receiptDrop}.`;
  return `A receipt for #${number} missed the timeout of ${formatDuration(params.timeoutUs)}.`;
}

function describeResult(purchase: TrackedPurchase, state: PurchaseState, params: StoreParams): string {
  const { invoked, charges, ships, chargedAt, shippedAt = 0, isHeld } = purchase;
  const stuck = isHeld && !params.timeouts ? 'Without a timeout, its worker waits for ever. ' : '';
  switch (state) {
    case 'unreached':
      return `Order #${purchase.number} found the shop down.`;
    case 'rejected':
      return describeRejection(purchase, params);
    case 'unpaid':
      return `${stuck}The customer paid nothing, and gets no lamp.`;
    case 'waiting':
      return ships.length > 0
        ? 'The shop has saved the order, and keeps trying.'
        : `The shop keeps asking, with the same key and a timeout of ${formatDuration(BACKGROUND_TIMEOUT_US)}.`;
    case 'lost':
      return `${stuck}The customer paid${chargedAt.length > 1 ? ' twice' : ''}, and gets no lamp.`;
    case 'doubled':
      return 'The retry had no key, so the customer paid twice.';
    case 'shipped': {
      const key = charges.filter(hasArrived).length > 1 ? 'Payments knew the repeat by its key. ' : '';
      return `${key}The customer paid once, and the lamp left after ${formatDuration(shippedAt - invoked.at)}.`;
    }
  }
}

/** Says what the customer and the team noticed. */
function describeAlerts(
  purchase: TrackedPurchase,
  state: PurchaseState,
  params: StoreParams,
): string | undefined {
  const hasError = getErrorReason(purchase) === 'timeout';
  const { flaggedAt, chargedAt, answer } = purchase;
  if (flaggedAt !== undefined) {
    const flag = `check flagged the order ${formatDuration(flaggedAt - (chargedAt[0] ?? 0))} after the payment.`;
    // A customer whom a crashed shop never answers does notice something.
    return hasError || !answer ? `The ${flag}` : `The customer saw no error, but the ${flag}`;
  }
  if (hasError && state === 'shipped') return 'Before that, the customer saw an error.';
  if (hasError && (params.dashboard || state === 'waiting')) return 'The customer saw an error.';
  return params.dashboard && state === 'lost' ? 'The dashboard counted no error for it.' : undefined;
}

/** Says why the stage of a lost order shows no flag for it. */
function describePendingCheck(
  { flaggedAt }: TrackedPurchase,
  state: PurchaseState,
  params: StoreParams,
): string | undefined {
  if (!params.metrics || state !== 'lost' || flaggedAt !== undefined) return undefined;
  return `The check will flag it after waiting ${formatDuration(DEADLINE_US)} for a parcel.`;
}

function listMarks(purchase: TrackedPurchase): LaneMark[] {
  const { chargedAt, shippedAt, crashedAt, flaggedAt } = purchase;
  const marks = chargedAt.map(
    (at, index): LaneMark =>
      index === 0
        ? { node: 'payments', at, label: 'paid', tone: 'stored' }
        : { node: 'payments', at, label: 'paid again', tone: 'harm' },
  );
  if (shippedAt !== undefined) marks.push({ node: 'warehouse', at: shippedAt, label: 'lamp', tone: 'ok' });
  if (crashedAt !== undefined) marks.push({ node: 'shop', at: crashedAt, label: 'crash', tone: 'fault' });
  if (flaggedAt !== undefined)
    marks.push({ node: 'payments', at: flaggedAt, label: 'flagged', tone: 'waiting' });
  return marks;
}

/** Returns the explanation of the purchase as it is now. Messages that are still under way get their ends later. */
export function explainPurchase(
  purchase: TrackedPurchase,
  state: PurchaseState,
  params: StoreParams,
): () => Explanation {
  const text = [describeCause, describeResult, describeAlerts, describePendingCheck]
    .flatMap((describe) => describe(purchase, state, params) ?? [])
    .join(' ');
  const marks = listMarks(purchase);
  const { request, charges, ships, answer, callCount } = purchase;
  const messages = [request, ...charges, ...charges.map(({ reply }) => reply), ...ships, answer];
  return () => ({
    text,
    omitsRepeats: callCount > charges.length + ships.length,
    marks,
    entries: listEntries(messages),
  });
}
