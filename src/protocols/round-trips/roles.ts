/** The phone and server roles. The phone requests dishes sequentially, in parallel, or in one batch. */

import type { Context, NodeId, Role } from '#/engine/sim';

export const REQUEST_STRATEGIES = ['sequential', 'parallel', 'batched'] as const;

export interface MenuMessages {
  request: DishRange;
  answer: DishRange;
}

export interface MenuParams {
  readonly dishes: number;
  /** The server's work time per dish. */
  readonly workUs: number;
  readonly strategy: (typeof REQUEST_STRATEGIES)[number];
  /** How many dishes a sequential or parallel request asks for. */
  readonly batchSize: number;
  /** The phone repeats a request once if it has no answer after this time. 0 means never. */
  readonly hedgeUs: number;
}

type MenuContext = Context<MenuMessages, MenuParams>;
type MenuRole<State> = Role<State, MenuMessages, MenuParams>;

export interface PhoneState {
  /** The operation that opened the menu, or null before that. */
  op: string | null;
  /** The numbers of the dishes received. */
  dishes: number[];
  requests: number;
}

/** Recorded whenever an answer adds dishes to the menu. */
export type MenuProgress = { readonly op: string; readonly dishes: number; readonly trips: number };

/** Dishes are numbered from 1. */
type DishRange = { readonly from: number; readonly count: number };

function sendRequest(ctx: MenuContext, dishes: DishRange): void {
  for (const server of ctx.nodes('server')) ctx.send(server, 'request', dishes);
}

function requestDishes(ctx: MenuContext, state: PhoneState, from: number): void {
  const { dishes, strategy, batchSize, hedgeUs } = ctx.params;
  const count = strategy === 'batched' ? dishes : Math.min(batchSize, dishes - from + 1);
  state.requests++;
  sendRequest(ctx, { from, count });
  if (hedgeUs > 0) ctx.after(`hedge ${from}`, hedgeUs, { from, count });
}

function openMenu(ctx: MenuContext, state: PhoneState, operationId: string): void {
  Object.assign(state, { op: operationId, dishes: [], requests: 0 });
  const { dishes, strategy, batchSize } = ctx.params;
  if (strategy !== 'parallel') requestDishes(ctx, state, 1);
  else for (let dish = 1; dish <= dishes; dish += batchSize) requestDishes(ctx, state, dish);
}

export const phone: MenuRole<PhoneState> = {
  init: (): PhoneState => ({ op: null, dishes: [], requests: 0 }),
  onInvoke: (ctx, state, op) => openMenu(ctx, state, op.id),
  onMessage(ctx, state, message) {
    const { from, count } = message.body;
    // A duplicate answer must not trigger another request.
    if (state.op === null || state.dishes.includes(from)) return;
    if (ctx.params.hedgeUs > 0) ctx.cancel(`hedge ${from}`);
    for (let dish = from; dish < from + count; dish++) state.dishes.push(dish);
    // Parallel requests count as one round trip.
    const trips = ctx.params.strategy === 'parallel' ? 1 : state.requests;
    const progress: MenuProgress = { op: state.op, dishes: state.dishes.length, trips };
    ctx.record({ kind: 'effect', name: 'dishes shown', value: progress });
    const dishCount = ctx.params.dishes;
    if (state.dishes.length >= dishCount)
      ctx.complete(state.op, 'ok', { as: 'value', value: state.dishes.length });
    else if (ctx.params.strategy === 'sequential') requestDishes(ctx, state, from + count);
  },
  onTimer: (ctx, _state, { data }) => sendRequest(ctx, data as DishRange),
  describe: ({ dishes, requests }: PhoneState) => ({
    label: dishes.length === 1 ? '1 dish' : `${dishes.length} dishes`,
    facts: [{ name: 'requests', value: String(requests) }],
  }),
};

interface ServerState {
  jobs: number;
}

/** The server handles any number of requests concurrently. */
export const server: MenuRole<ServerState> = {
  init: () => ({ jobs: 0 }),
  onMessage(ctx, state, { from, body }) {
    const job = `request ${++state.jobs}`;
    ctx.record({ kind: 'effect', name: 'work started', value: job });
    ctx.after(job, body.count * ctx.params.workUs, { dishes: body, to: from });
  },
  onTimer(ctx, _state, timer) {
    const { dishes, to } = timer.data as { dishes: DishRange; to: NodeId };
    ctx.record({ kind: 'effect', name: 'work finished', value: timer.name });
    ctx.send(to, 'answer', dishes);
  },
  describe: ({ jobs }) => ({
    label: jobs === 1 ? '1 request' : `${jobs} requests`,
    facts: [{ name: 'requests', value: String(jobs) }],
  }),
};
