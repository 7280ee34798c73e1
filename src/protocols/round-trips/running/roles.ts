/** A phone that opens the menu again and again. Each menu keeps the number of dishes with which it began. */

import type { Context, Role } from '#/engine/sim';
import { ms } from '#/engine/units';
import type { MenuMessages, MenuParams } from '../roles';

export const HEDGE_US = 200 * ms;
/** Nora gives up after this long. Every answer has ended before she opens the next menu. */
export const PATIENCE_US = 2300 * ms;

type DishRange = MenuMessages['request'];
type MenuContext = Context<MenuMessages, MenuParams>;

interface VisitState {
  /** Null between two visits. */
  op: string | null;
  dishCount: number;
  loadedCount: number;
}

function sendRequest(ctx: MenuContext, range: DishRange): void {
  for (const server of ctx.nodes('server')) ctx.send(server, 'request', range);
}

/** Only a batch can be hedged, so an answer is a duplicate only once the menu is complete. */
export const returningPhone: Role<VisitState, MenuMessages, MenuParams> = {
  init: () => ({ op: null, dishCount: 0, loadedCount: 0 }),
  onInvoke(ctx, state, { id }) {
    const { dishes, strategy, hedgeUs } = ctx.params;
    const first = { from: 1, count: strategy === 'batched' ? dishes : 1 };
    Object.assign(state, { op: id, dishCount: dishes, loadedCount: 0 });
    ctx.after('give up', PATIENCE_US);
    sendRequest(ctx, first);
    if (strategy === 'batched' && hedgeUs > 0) ctx.after('hedge', hedgeUs, first);
    if (strategy !== 'parallel') return;
    // Messages that leave in the same microsecond are lost together, but each request must have its own risk.
    for (let from = 2; from <= dishes; from++) ctx.after(`request ${from}`, from - 1, { from, count: 1 });
  },
  onMessage(ctx, state, { body }) {
    if (state.op === null) return;
    state.loadedCount += body.count;
    if (state.loadedCount < state.dishCount) {
      if (ctx.params.strategy === 'sequential') sendRequest(ctx, { from: body.from + 1, count: 1 });
      return;
    }
    ctx.cancel('hedge');
    ctx.cancel('give up');
    ctx.complete(state.op, 'ok', { as: 'value', value: state.loadedCount });
    state.op = null;
  },
  onTimer(ctx, state, { name, data }) {
    if (name !== 'give up') return sendRequest(ctx, data as DishRange);
    if (state.op !== null) ctx.complete(state.op, 'failed', { as: 'timeout' });
    state.op = null;
  },
};
