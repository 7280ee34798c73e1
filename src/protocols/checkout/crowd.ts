/** Many customers at once. They open pages and buy lamps. Customers who get no answer tap again. Some may be on a train. */

import type { Context, Json, Message, Role } from '#/sim';
import { type LookedAt, uses } from './habits';

export interface Purchase {
  readonly atUs: number;
  /** How long the answer took; null while there is none. */
  readonly tookUs: number | null;
  readonly answer: 'thanks' | 'sorry' | null;
}

export interface CrowdState {
  /** By customer, from 0. */
  purchases: Record<string, Purchase>;
  nextBuyer: number;
  pages: number;
  /** Pages that opened within a second. */
  quickPages: number;
  lookedAt: LookedAt;
}

const QUICK_US = 1_000_000;
/** One in so many customers is on the train, if there is one. */
const ON_TRAIN = 4;

const named = (buyer: number): string => `customer ${buyer}`;

/** Whether this node speaks for a customer: the second crowd is the one on the train. */
function isOurs(ctx: Context, buyer: number): boolean {
  const [, train] = ctx.nodes('crowd');
  return train === undefined || (buyer % ON_TRAIN === 0) === (ctx.self === train);
}

function tap(ctx: Context, buyer: number, n: number): void {
  const shop = ctx.nodes('store')[0];
  if (shop !== undefined) ctx.send(shop, 'order', { from: named(buyer), n, buyer });
}

function nextBuyer(ctx: Context, state: CrowdState): void {
  const buyer = state.nextBuyer++;
  if (isOurs(ctx, buyer)) {
    state.purchases[buyer] = { atUs: ctx.monotonic(), tookUs: null, answer: null };
    tap(ctx, buyer, 1);
    ctx.after(`wait for order ${buyer}`, ctx.params.tapAgainUs as number, buyer);
  }
  if (state.nextBuyer < (ctx.params.purchases as number))
    ctx.after('next customer', ctx.params.buyEveryUs as number);
}

function nextPage(ctx: Context, state: CrowdState): void {
  const shop = ctx.nodes('store')[0];
  if (shop === undefined) return;
  ctx.send(shop, 'page', ctx.monotonic());
  if (++state.pages < 2 * (ctx.params.purchases as number))
    ctx.after('next page', (ctx.params.buyEveryUs as number) / 2);
}

function onMessage(ctx: Context, state: CrowdState, { kind, body }: Message): void {
  if (kind === 'page') {
    if (ctx.monotonic() - (body as number) <= QUICK_US) state.quickPages++;
    return;
  }
  const { buyer } = body as { readonly buyer: number };
  const purchase = state.purchases[buyer];
  if (purchase === undefined || purchase.answer !== null) return;
  ctx.cancel(`wait for order ${buyer}`);
  state.purchases[buyer] = {
    ...purchase,
    tookUs: ctx.monotonic() - purchase.atUs,
    answer: kind === 'thanks' ? 'thanks' : 'sorry',
  };
}

function onTimer(ctx: Context, state: CrowdState, { name, data }: { name: string; data: Json }): void {
  if (name === 'next customer') return nextBuyer(ctx, state);
  if (name === 'next page') return nextPage(ctx, state);
  // The shop’s page keeps the number of an order, so that a second tap is the same order.
  tap(ctx, data as number, uses(ctx, state.lookedAt, 'recognises') ? 1 : 2);
}

export const crowd: Role = {
  init(ctx): CrowdState {
    ctx.after('next customer', 100_000);
    // Those on the train only buy.
    if (ctx.nodes('crowd')[0] === ctx.self) ctx.after('next page', 50_000);
    return { purchases: {}, nextBuyer: 0, pages: 0, quickPages: 0, lookedAt: {} };
  },
  onMessage,
  onTimer,
  describe({ purchases, pages, quickPages }: CrowdState) {
    const all = Object.values(purchases);
    const sorry = all.filter(({ answer }) => answer === 'sorry').length;
    return {
      words: sorry > 0 ? `${sorry} saw an error` : `${all.length} ordered`,
      emphasis: 'filled',
      facts: [
        { name: 'purchases', value: String(all.length) },
        { name: 'errors seen', value: String(sorry) },
        { name: 'pages opened', value: `${quickPages} of ${pages} within 1 s` },
      ],
    };
  },
};
