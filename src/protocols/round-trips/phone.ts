/** A phone that loads a menu: it asks for one dish after another, for all at the same time, or for all in one request. */

import type { Context, Role } from '#/sim';

export const WAYS = ['one by one', 'together', 'in one request'] as const;
export type Way = (typeof WAYS)[number];

export interface PhoneState {
  /** The call that opened the menu; null before. */
  op: string | null;
  /** The numbers of the dishes that have come. */
  dishes: number[];
  requests: number;
}

/** Dishes are numbered from 1. */
export interface Dishes {
  readonly from: number;
  readonly count: number;
}

function ask(ctx: Context, state: PhoneState, from: number, count: number): void {
  const server = ctx.nodes('server')[0];
  if (server === undefined) return;
  state.requests++;
  ctx.send(server, 'request', { from, count });
}

function open(ctx: Context, state: PhoneState, op: string): void {
  Object.assign(state, { op, dishes: [], requests: 0 });
  const all = ctx.params.dishes as number;
  const way = ctx.params.way as Way;
  if (way === 'in one request') ask(ctx, state, 1, all);
  else if (way === 'one by one') ask(ctx, state, 1, 1);
  else for (let n = 1; n <= all; n++) ask(ctx, state, n, 1);
}

export const phone: Role = {
  init: (): PhoneState => ({ op: null, dishes: [], requests: 0 }),
  onInvoke: (ctx, state: PhoneState, op) => open(ctx, state, op.id),
  onMessage(ctx, state: PhoneState, message) {
    const { from, count } = message.body as unknown as Dishes;
    // A copy of an answer brings nothing, and must not set off another request.
    if (state.op === null || state.dishes.includes(from)) return;
    for (let n = from; n < from + count; n++) state.dishes.push(n);
    const all = ctx.params.dishes as number;
    if (state.dishes.length >= all) ctx.complete(state.op, 'ok', { as: 'value', value: state.dishes.length });
    else if (ctx.params.way === 'one by one') ask(ctx, state, from + 1, 1);
  },
  describe: ({ dishes, requests }: PhoneState) => ({
    words: dishes.length === 1 ? '1 dish' : `${dishes.length} dishes`,
    emphasis: 'filled',
    facts: [{ name: 'requests', value: String(requests) }],
  }),
};
