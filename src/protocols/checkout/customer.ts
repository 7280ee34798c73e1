/** A customer: each call buys one lamp. They wait for the shop's thanks, and never ask a second time. */

import type { Context, Json, Message, Operation, Role } from '#/sim';
import type { Order } from './order';

type Saw = 'nothing yet' | 'thanks' | 'silence';

export interface CustomerState {
  /** By number, from 1. */
  orders: Record<string, { readonly op: string; readonly saw: Saw }>;
  placed: number;
}

const waiting = (n: number): string => `wait for order ${n}`;

function buy(ctx: Context, state: CustomerState, op: Operation): void {
  const shop = ctx.nodes('shop')[0];
  if (shop === undefined) return;
  const n = ++state.placed;
  state.orders[n] = { op: op.id, saw: 'nothing yet' };
  ctx.send(shop, 'order', { from: ctx.self, n });
  ctx.after(waiting(n), ctx.params.patienceUs as number, n);
}

function end(ctx: Context, state: CustomerState, n: number, saw: Saw): void {
  const order = state.orders[n];
  if (order === undefined || order.saw === 'thanks') return;
  state.orders[n] = { ...order, saw };
  if (saw === 'silence') return ctx.complete(order.op, 'unknown', { as: 'timeout' });
  ctx.cancel(waiting(n));
  ctx.complete(order.op, 'ok', { as: 'value', value: 'thanks' });
}

export const customer: Role = {
  init: (): CustomerState => ({ orders: {}, placed: 0 }),
  onInvoke: buy,
  onMessage: (ctx, state: CustomerState, { body }: Message) =>
    end(ctx, state, (body as unknown as Order).n, 'thanks'),
  onTimer: (ctx, state: CustomerState, { data }: { readonly data: Json }) =>
    end(ctx, state, data as number, 'silence'),
  describe(state: CustomerState) {
    const seen = Object.values(state.orders).map(({ saw }) => saw);
    const count = (what: Saw) => seen.filter((saw) => saw === what).length;
    return {
      words: count('silence') > 0 ? `${count('silence')} got no answer` : `${state.placed} ordered`,
      emphasis: 'filled',
      facts: [
        { name: 'ordered', value: String(state.placed) },
        { name: 'thanked', value: String(count('thanks')) },
      ],
    };
  },
};
