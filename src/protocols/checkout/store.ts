/** The busy shop: a few workers take pages and purchases, one after another. Each is a job until it is answered. */

import type { Context, Json, Message, NodeId, Role } from '#/sim';
import { closedBreaker } from '../policies/breaker';
import { type LookedAt, uses } from './habits';
import { listed, type Order } from './order';
import { sendFromOutbox, unsentIn } from './outbox';
import type { Call } from './payments';
import { answered, begin, confirmed, type Purchases, silent } from './purchase';
import { found, search } from './team';

export interface StoreState extends Purchases {
  /** Requests that wait for a worker. */
  queue: readonly Request[];
  busy: number;
  lookedAt: LookedAt;
}

export interface Request {
  readonly from: NodeId;
  readonly kind: string;
  readonly body: Json;
}

/** Gives work to idle workers. */
export function next(ctx: Context, state: StoreState): void {
  while (state.busy < (ctx.params.workers as number) && state.queue.length > 0) {
    const [request, ...rest] = state.queue as [Request, ...Request[]];
    state.queue = rest;
    state.busy++;
    if (request.kind === 'page')
      ctx.after(`job ${request.body}`, ctx.params.pageUs as number, { ...request });
    else begin(ctx, state, request);
  }
}

const opening = (): StoreState => ({
  ...{ queue: [], busy: 0, lookedAt: {} },
  ...{ purchases: {}, begun: 0, breaker: closedBreaker, address: 1, looksUp: false, sends: {} },
});

function onMessage(ctx: Context, state: StoreState, { from, kind, body }: Message): void {
  if (kind === 'page' || kind === 'order') state.queue = [...state.queue, { from, kind, body }];
  else if (kind === 'shipped') confirmed(ctx, state, body as unknown as Order);
  else answered(ctx, state, kind === 'receipt', body as unknown as Call);
  next(ctx, state);
}

function onTimer(ctx: Context, state: StoreState, { name, data }: { name: string; data: Json }): void {
  if (name.startsWith('job')) {
    const { from, body } = data as unknown as Request;
    ctx.send(from, 'page', body);
    state.busy--;
  } else if (name.startsWith('tell again')) sendFromOutbox(ctx, state.sends, data as unknown as Order);
  else if (name === 'team') found(ctx, state);
  else silent(ctx, state, data as number);
  next(ctx, state);
}

export const store: Role = {
  init: opening,
  /** Everybody whom it was serving is forgotten. What stands in the outbox is sent. */
  onRecover(ctx, durable): StoreState {
    const state = opening();
    const unsent = unsentIn(durable);
    if (unsent.length > 0 && uses(ctx, state.lookedAt, 'outbox'))
      for (const order of unsent) sendFromOutbox(ctx, state.sends, order);
    return state;
  },
  /** `search`: payments doesn’t answer at the address that the shop knows. */
  onInvoke(ctx, state: StoreState, { id }) {
    search(ctx, state);
    ctx.complete(id, 'ok', { as: 'value', value: null });
  },
  onMessage,
  onTimer,
  describe({ busy, queue, breaker }: StoreState, durable) {
    const orders = listed(durable, 'orders').length;
    return {
      words: queue.length > 0 ? `${queue.length} waiting` : `${orders} orders`,
      facts: [
        { name: 'orders saved', value: String(orders) },
        { name: 'busy workers', value: String(busy) },
        { name: 'waiting requests', value: String(queue.length) },
        { name: 'circuit breaker', value: breaker.mode },
      ],
    };
  },
};
