/**
 * The crowd role: many customers who request pages and buy lamps. A customer who gets no answer submits the
 * order again.
 */

import type { Json, Message } from '#/engine/sim';
import { isEnabled, type ReadFlags } from './safeguards';
import type { CheckoutContext, CheckoutMessages, CheckoutRole } from './types';

interface CrowdState {
  /** By customer number, from 0. Null until the answer arrives. */
  answers: Record<string, 'confirmed' | 'error' | null>;
  nextBuyer: number;
  nextPage: number;
  pageCount: number;
  /** The number of pages that loaded within a second. */
  fastPageCount: number;
  readFlags: ReadFlags;
}

const FIRST_PURCHASE_US = 100_000;
const FIRST_PAGE_US = 50_000;
export const FAST_PAGE_US = 1_000_000;
/**
 * If the scenario has a second crowd node, which models phones on a slow connection, it gets every fourth
 * customer.
 */
const SLOW_CUSTOMER_INTERVAL = 4;

export const formatCustomer = (buyer: number): string => `customer ${buyer}`;

/** Returns whether this crowd node simulates the given customer. */
function ownsCustomer(ctx: CheckoutContext, buyer: number): boolean {
  const [, slowCrowd] = ctx.nodes('crowd');
  return slowCrowd === undefined || (buyer % SLOW_CUSTOMER_INTERVAL === 0) === (ctx.self === slowCrowd);
}

function submitOrder(ctx: CheckoutContext, buyer: number, orderNumber: number): void {
  const shop = ctx.nodes('store')[0];
  if (shop !== undefined) ctx.send(shop, 'order', { from: formatCustomer(buyer), orderNumber, buyer });
}

function startNextPurchase(ctx: CheckoutContext, state: CrowdState): void {
  const buyer = state.nextBuyer++;
  if (ownsCustomer(ctx, buyer)) {
    ctx.record({ kind: 'request', id: buyer, f: 'buy' });
    state.answers[buyer] = null;
    submitOrder(ctx, buyer, 1);
    ctx.after(`wait for order ${buyer}`, ctx.params.resubmitAfterUs, buyer);
  }
  if (state.nextBuyer < ctx.params.purchases) ctx.after('next customer', ctx.params.purchaseIntervalUs);
}

function requestPage(ctx: CheckoutContext, state: CrowdState): void {
  const shop = ctx.nodes('store')[0];
  if (shop === undefined) return;
  ctx.record({ kind: 'effect', name: 'page requested' });
  state.pageCount++;
  ctx.send(shop, 'page', ctx.monotonic());
  if (++state.nextPage < 2 * ctx.params.purchases) ctx.after('next page', ctx.params.purchaseIntervalUs / 2);
}

function onMessage(ctx: CheckoutContext, state: CrowdState, { kind, body }: Message<CheckoutMessages>): void {
  if (kind === 'page') {
    if (ctx.monotonic() - body > FAST_PAGE_US) return;
    ctx.record({ kind: 'effect', name: 'page loaded fast', value: body });
    state.fastPageCount++;
    return;
  }
  if ((kind !== 'confirmed' && kind !== 'error') || !('buyer' in body)) return;
  const { buyer } = body;
  if (state.answers[buyer] !== null) return;
  state.answers[buyer] = kind;
  ctx.record(
    kind === 'confirmed'
      ? { kind: 'response', id: buyer, outcome: 'ok', observation: { as: 'value', value: 'thanks' } }
      : { kind: 'response', id: buyer, outcome: 'failed', observation: { as: 'error', value: 'error' } },
  );
  ctx.cancel(`wait for order ${buyer}`);
}

function onTimer(
  ctx: CheckoutContext,
  state: CrowdState,
  { name, data }: { name: string; data: Json },
): void {
  if (name === 'next customer') return startNextPurchase(ctx, state);
  if (name === 'next page') return requestPage(ctx, state);
  // With deduplication, the page reuses the order number for the second submission.
  submitOrder(ctx, data as number, isEnabled(ctx, state.readFlags, 'deduplicates') ? 1 : 2);
}

/**
 * Starts or restarts the crowd. Customers arrive on a fixed schedule, so those who were due while the node was
 * down never order.
 */
function start(ctx: CheckoutContext): CrowdState {
  const { purchases, purchaseIntervalUs } = ctx.params;
  /** Sets the timer for the next arrival, and returns that arrival's index. */
  const schedule = (timer: string, firstUs: number, intervalUs: number, count: number): number => {
    const index = Math.max(0, Math.floor((ctx.monotonic() - firstUs) / intervalUs) + 1);
    if (index < count) ctx.after(timer, firstUs + index * intervalUs - ctx.monotonic());
    return index;
  };
  const nextBuyer = schedule('next customer', FIRST_PURCHASE_US, purchaseIntervalUs, purchases);
  // Only the first crowd node requests pages.
  const pages = ctx.nodes('crowd')[0] === ctx.self ? 2 * purchases : 0;
  const nextPage = schedule('next page', FIRST_PAGE_US, purchaseIntervalUs / 2, pages);
  return { answers: {}, nextBuyer, nextPage, pageCount: 0, fastPageCount: 0, readFlags: {} };
}

export const crowd: CheckoutRole<CrowdState> = {
  init: start,
  onMessage,
  onTimer,
  describe({ answers, pageCount, fastPageCount }: CrowdState) {
    const allPurchases = Object.values(answers);
    const errorCount = allPurchases.filter((answer) => answer === 'error').length;
    return {
      label: errorCount > 0 ? `${errorCount} saw an error` : `${allPurchases.length} ordered`,
      facts: [
        { name: 'purchases', value: String(allPurchases.length) },
        { name: 'errors seen', value: String(errorCount) },
        { name: 'pages opened', value: `${fastPageCount} of ${pageCount} within 1 s` },
      ],
    };
  },
};
