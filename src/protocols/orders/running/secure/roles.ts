/** The lesson's app, router and server, for a run without end: the router attacks a share of the orders. */

import type { Context, Message, Role } from '#/engine/sim';
import { type AppState, app } from '../../app';
import type { OrdersParams } from '../../params';
import { type RouterState, router } from '../../router';
import { type ServerState, server } from '../../server';
import { formatOrderId, type OrdersContext, type OrdersDisk, type OrdersMessages } from '../../types';

export type CafeParams = OrdersParams & {
  readonly fakePercent: number;
  /** Of the orders whose key isn't faked. */
  readonly flipPercent: number;
  readonly holdUs: number;
};
type CafeContext = Context<OrdersMessages, CafeParams, OrdersDisk>;
type CafeRole<State> = Role<State, OrdersMessages, CafeParams, OrdersDisk>;

/** The amount has its fixed place only after a one-digit number. Reusing numbers also bounds every role's memory. */
export const MAX_ORDER_NUMBER = 9;

const override = (ctx: CafeContext, changes: Partial<OrdersContext>): OrdersContext =>
  new Proxy(ctx, {
    get(target, key) {
      const value = Reflect.get(changes, key) ?? Reflect.get(target, key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });

export const returningApp: CafeRole<AppState> = {
  ...app,
  onInvoke(ctx, state, op) {
    state.orderCount %= MAX_ORDER_NUMBER;
    delete state.sessionKeys[formatOrderId({ from: ctx.self, orderNumber: state.orderCount + 1 })];
    app.onInvoke?.(ctx, state, op);
  },
};

/** Keeps only its latest ledger entry. No order arrives twice here, so it needs no IDs. */
export const forgetfulServer: CafeRole<ServerState> = {
  init: server.init,
  onRecover: server.init,
  onMessage: (ctx, state, message) =>
    server.onMessage?.(
      override(ctx, { append: (key, value) => ctx.persist(key, value as never) }),
      state,
      message,
    ),
};

type Share = 'fakePercent' | 'flipPercent';
type Plan = Pick<CafeParams, 'attack' | 'flippedBit' | 'holdUs'>;

interface PlanningState extends RouterState {
  /** By order number. A plan is made at the hello, so that a moved slider can't change an attack halfway. */
  plans: Record<number, Plan>;
  /** In percent. Each hello adds its share, and an attack costs 100, which spreads the attacks evenly. */
  credits: Record<Share, number>;
  flipCount: number;
}

function isDue({ params }: CafeContext, { credits }: PlanningState, share: Share): boolean {
  const credit = credits[share] + params[share];
  credits[share] = credit % 100;
  return credit >= 100;
}

function createPlan(ctx: CafeContext, state: PlanningState): Plan {
  const plan = { flippedBit: 0, holdUs: ctx.params.holdUs };
  if (isDue(ctx, state, 'fakePercent')) return { ...plan, attack: 'impersonate' };
  // Steps of 3 visit all 8 bits, and keep apart the three neighbours that give another digit.
  if (isDue(ctx, state, 'flipPercent'))
    return { ...plan, attack: 'flip', flippedBit: 1 + ((3 * state.flipCount++) % 8) };
  return { ...plan, attack: plan.holdUs > 0 ? 'read' : 'none' };
}

function followPlan(ctx: CafeContext, state: PlanningState, message: Message<OrdersMessages>): void {
  const plan = state.plans[(message.body as OrdersMessages['order']).orderNumber];
  router.onMessage?.(override(ctx, { params: { ...ctx.params, ...plan } }), state, message);
}

export const planningRouter: CafeRole<PlanningState> = {
  init: (ctx) => ({
    ...router.init(ctx),
    plans: {},
    credits: { fakePercent: 0, flipPercent: 0 },
    flipCount: 0,
  }),
  onMessage(ctx, state, message) {
    const { from, kind, body } = message;
    if (kind === 'hello') state.plans[body.orderNumber] = createPlan(ctx, state);
    const holdUs = kind === 'order' && state.plans[body.orderNumber]?.holdUs;
    if (holdUs) ctx.after(`hold ${body.orderNumber}`, holdUs, { from, kind, body });
    else followPlan(ctx, state, message);
  },
  onTimer: (ctx, state, { data }) => followPlan(ctx, state, data as unknown as Message<OrdersMessages>),
};
