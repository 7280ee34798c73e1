/**
 * The crowd role: many customers who request pages and buy lamps. A customer who gets no answer submits the
 * order again.
 */

import type { Json, Message } from '#/sim';
import { isEnabled, type ReadFlags } from './safeguards';
import type { CheckoutContext, CheckoutMessages, CheckoutRole } from './types';

export interface Purchase {
  readonly atUs: number;
  /** Null until the answer arrives. */
  readonly durationUs: number | null;
  readonly answer: 'confirmed' | 'error' | null;
}

export interface CrowdState {
  /** By customer number, from 0. */
  purchases: Record<string, Purchase>;
  nextBuyer: number;
  pageCount: number;
  /** The number of pages that loaded within a second. */
  fastPageCount: number;
  readFlags: ReadFlags;
}

const FAST_PAGE_US = 1_000_000;
/**
 * If the scenario has a second crowd node, which models phones on a slow connection, it gets every fourth
 * customer.
 */
const SLOW_CUSTOMER_INTERVAL = 4;

const formatCustomer = (buyer: number): string => `customer ${buyer}`;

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
    state.purchases[buyer] = { atUs: ctx.monotonic(), durationUs: null, answer: null };
    submitOrder(ctx, buyer, 1);
    ctx.after(`wait for order ${buyer}`, ctx.params.resubmitAfterUs, buyer);
  }
  if (state.nextBuyer < ctx.params.purchases) ctx.after('next customer', ctx.params.purchaseIntervalUs);
}

function requestPage(ctx: CheckoutContext, state: CrowdState): void {
  const shop = ctx.nodes('store')[0];
  if (shop === undefined) return;
  ctx.send(shop, 'page', ctx.monotonic());
  if (++state.pageCount < 2 * ctx.params.purchases) ctx.after('next page', ctx.params.purchaseIntervalUs / 2);
}

function onMessage(ctx: CheckoutContext, state: CrowdState, { kind, body }: Message<CheckoutMessages>): void {
  if (kind === 'page') {
    if (ctx.monotonic() - body <= FAST_PAGE_US) state.fastPageCount++;
    return;
  }
  if ((kind !== 'confirmed' && kind !== 'error') || !('buyer' in body)) return;
  const { buyer } = body;
  const purchase = state.purchases[buyer];
  if (purchase === undefined || purchase.answer !== null) return;
  ctx.cancel(`wait for order ${buyer}`);
  state.purchases[buyer] = {
    ...purchase,
    durationUs: ctx.monotonic() - purchase.atUs,
    answer: kind,
  };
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

export const crowd: CheckoutRole<CrowdState> = {
  init(ctx): CrowdState {
    ctx.after('next customer', 100_000);
    // Only the first crowd node requests pages.
    if (ctx.nodes('crowd')[0] === ctx.self) ctx.after('next page', 50_000);
    return { purchases: {}, nextBuyer: 0, pageCount: 0, fastPageCount: 0, readFlags: {} };
  },
  onMessage,
  onTimer,
  describe({ purchases, pageCount, fastPageCount }: CrowdState) {
    const allPurchases = Object.values(purchases);
    const errorCount = allPurchases.filter(({ answer }) => answer === 'error').length;
    return {
      label: errorCount > 0 ? `${errorCount} saw an error` : `${allPurchases.length} ordered`,
      emphasis: 'filled',
      facts: [
        { name: 'purchases', value: String(allPurchases.length) },
        { name: 'errors seen', value: String(errorCount) },
        { name: 'pages opened', value: `${fastPageCount} of ${pageCount} within 1 s` },
      ],
    };
  },
};
