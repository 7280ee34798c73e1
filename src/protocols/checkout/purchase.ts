/**
 * The steps of a purchase in the busy shop: payments charges the card, the shop saves the order, the warehouse confirms it,
 * and the customer is thanked. Until then, a worker is busy with it.
 */

import type { Context, NodeId } from '#/sim';
import { ask, type Breaker, type BreakerPolicy, report } from '../policies/breaker';
import { uses } from './habits';
import { has, isSame, type Order } from './order';
import { type Sends, sendFromOutbox, tell } from './outbox';
import type { Call } from './payments';
import type { Request, StoreState } from './store';

export interface Purchase {
  readonly id: number;
  readonly order: Order;
  /** Who waits for an answer; null if the shop has said sorry, and still finds out whether the card was charged. */
  readonly customer: { readonly node: NodeId; readonly buyer: number } | null;
  readonly step: 'pays' | 'ships';
  /** Calls to payments so far, and the era of the circuit breaker at the last one. */
  readonly tries: number;
  readonly era: number;
}

export interface Purchases {
  purchases: Record<string, Purchase>;
  begun: number;
  breaker: Breaker;
  /** Where payments is, as far as the shop knows, and whether it looks that up by itself. */
  address: number;
  looksUp: boolean;
  sends: Sends;
}

const timer = (id: number): string => `wait for purchase ${id}`;
const AGAIN_US = 1_000_000;

const policyOf = (ctx: Context): BreakerPolicy => {
  const failures = ctx.params.openAfter as number;
  return { window: failures, failures, openUs: ctx.params.openUs as number, probes: 1 };
};
const given = (ctx: Context) => ({ nowUs: ctx.monotonic(), policy: policyOf(ctx) });

function mayCall(ctx: Context, state: StoreState): boolean {
  if (state.breaker.mode === 'closed' || !uses(ctx, state.lookedAt, 'breaker')) return true;
  const { allowed, breaker } = ask(state.breaker, given(ctx));
  state.breaker = breaker;
  return allowed;
}

export function begin(ctx: Context, state: StoreState, { from: node, body }: Request): void {
  const { from, n, buyer } = body as unknown as Order & { buyer: number };
  const id = ++state.begun;
  const purchase: Purchase = {
    ...{ id, order: { from, n }, customer: { node, buyer } },
    ...{ step: 'pays', tries: 0, era: 0 },
  };
  if (has(ctx, 'orders', purchase.order) && uses(ctx, state.lookedAt, 'recognises'))
    end(ctx, state, purchase, 'thanks');
  else pay(ctx, state, purchase);
}

/** Answers the customer, if there is one, and frees the worker. */
function end(ctx: Context, state: StoreState, { id, customer }: Purchase, answer: 'thanks' | 'sorry'): void {
  delete state.purchases[id];
  if (customer === null) return;
  ctx.send(customer.node, answer, { buyer: customer.buyer });
  state.busy--;
}

function pay(ctx: Context, state: StoreState, purchase: Purchase): void {
  if (!mayCall(ctx, state)) return giveUp(ctx, state, purchase, purchase.tries > 0);
  const { id, order, tries } = purchase;
  const [payments] = ctx.nodes('payments');
  if (payments === undefined) return;
  state.purchases[id] = { ...purchase, tries: tries + 1, era: state.breaker.memory.era };
  const call: Call = { ...order, purchase: id, nth: tries + 1, address: state.address };
  ctx.send(payments, 'charge', { ...call });
  ctx.after(timer(id), ctx.params.timeoutUs as number, id);
}

/** `isUnclear`: the card may have been charged. Who recognises orders can safely ask until that is clear. */
function giveUp(ctx: Context, state: StoreState, purchase: Purchase, isUnclear: boolean): void {
  end(ctx, state, purchase, 'sorry');
  // Once it asks again, it does so until it knows.
  const mustAsk = isUnclear || purchase.customer === null;
  if (!mustAsk || !uses(ctx, state.lookedAt, 'recognises')) return;
  state.purchases[purchase.id] = { ...purchase, customer: null, tries: 0 };
  ctx.after(timer(purchase.id), AGAIN_US, purchase.id);
}

function failed(ctx: Context, state: StoreState, purchase: Purchase, isUnclear: boolean): void {
  state.breaker = report(state.breaker, 'failure', purchase.era, given(ctx));
  if (purchase.tries < (ctx.params.tries as number)) pay(ctx, state, purchase);
  else giveUp(ctx, state, purchase, isUnclear);
}

/** Payments has answered a call. Answers to earlier calls come too late. */
export function answered(
  ctx: Context,
  state: StoreState,
  isPaid: boolean,
  { purchase: id, nth }: Call,
): void {
  const purchase = state.purchases[id];
  if (purchase === undefined || purchase.step !== 'pays' || purchase.tries !== nth) return;
  // First of all, so that a crash can come just before the order is saved, or just after.
  if (isPaid) save(ctx, state, purchase);
  ctx.cancel(timer(id));
  if (!isPaid) return failed(ctx, state, purchase, false);
  state.breaker = report(state.breaker, 'success', purchase.era, given(ctx));
  if (state.purchases[id] !== undefined) ctx.after(timer(id), ctx.params.timeoutUs as number, id);
}

function save(ctx: Context, state: StoreState, purchase: Purchase): void {
  const { id, order } = purchase;
  if (has(ctx, 'orders', order) && uses(ctx, state.lookedAt, 'recognises'))
    return end(ctx, state, purchase, 'thanks');
  ctx.append('orders', { ...order, message: true });
  tell(ctx, order);
  state.purchases[id] = { ...purchase, step: 'ships' };
}

/** The warehouse has confirmed an order. */
export function confirmed(ctx: Context, state: StoreState, order: Order): void {
  if (!has(ctx, 'sent', order)) ctx.append('sent', { from: order.from, n: order.n });
  ctx.cancel(`tell again ${order.from} ${order.n}`);
  for (const purchase of Object.values(state.purchases)) {
    if (purchase.step !== 'ships' || !isSame(purchase.order, order)) continue;
    ctx.cancel(timer(purchase.id));
    end(ctx, state, purchase, 'thanks');
  }
}

/** A call has got no answer for as long as a timeout would be, or it is time to ask again. */
export function silent(ctx: Context, state: StoreState, id: number): void {
  const purchase = state.purchases[id];
  if (purchase === undefined) return;
  if (purchase.step === 'pays' && purchase.tries === 0) return pay(ctx, state, purchase);
  if (!uses(ctx, state.lookedAt, 'timeouts')) return;
  if (purchase.step === 'pays') return failed(ctx, state, purchase, true);
  end(ctx, state, purchase, 'thanks');
  if (uses(ctx, state.lookedAt, 'outbox')) sendFromOutbox(ctx, state.sends, purchase.order);
}
