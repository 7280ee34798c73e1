/** The shop's server: it saves each order, tells the warehouse, and thanks the customer. */

import type { Context, Message, Role } from '#/sim';
import { has, listed, type Order } from './order';
import { noteSent, type Sends, saveAndTell, sendFromOutbox, unsentIn } from './outbox';

export interface ShopState {
  sends: Sends;
}

function onOrder(ctx: Context, state: ShopState, { from, body }: Message): void {
  const order = body as unknown as Order;
  if (!(ctx.params.recognises === true && has(ctx, 'orders', order))) saveAndTell(ctx, state.sends, order);
  ctx.send(from, 'thanks', { n: order.n });
}

export const shop: Role = {
  init: (): ShopState => ({ sends: {} }),
  /** A request that a crash has cut short is not taken up again. Only what stands in the outbox is. */
  onRecover(ctx, durable): ShopState {
    const state: ShopState = { sends: {} };
    for (const order of unsentIn(durable)) sendFromOutbox(ctx, state.sends, order);
    return state;
  },
  onMessage(ctx, state: ShopState, message) {
    if (message.kind === 'order') onOrder(ctx, state, message);
    else noteSent(ctx, message.body as unknown as Order);
  },
  onTimer: (ctx, state: ShopState, { data }) => sendFromOutbox(ctx, state.sends, data as unknown as Order),
  describe(_state, durable) {
    const orders = listed(durable, 'orders').length;
    const unsent = unsentIn(durable).length;
    const saved = orders === 1 ? '1 order' : `${orders} orders`;
    return {
      words: unsent > 0 ? `${saved}, ${unsent} in outbox` : saved,
      facts: [
        { name: 'orders saved', value: String(orders) },
        { name: 'messages in the outbox', value: String(unsent) },
      ],
    };
  },
};
