/** The payment service. It bills every call, and recognises an order that it has charged if the shop asked for that. */

import type { Context, Json, Message, NodeId, Role } from '#/sim';
import { type LookedAt, uses } from './habits';
import { has, listed, type Order } from './order';

export interface Charge extends Order {
  readonly amount: number;
}

export interface PaymentsState {
  /** Calls that it has answered, or tried to. */
  calls: number;
  lookedAt: LookedAt;
}

/** A charge as the shop asks for it: `purchase` and `nth` say which call an answer belongs to. */
export interface Call extends Order {
  readonly purchase: number;
  readonly nth: number;
  /** Where the shop thinks that payments is. */
  readonly address: number;
}

export const PRICE = 10;
const CHANGED = 100;
const TAMPERED = 5;

const addressOf = (ctx: Context): number => (ctx.durable('address') as number | undefined) ?? 1;

function onCharge(ctx: Context, state: PaymentsState, { from, body }: Message): void {
  const call = body as unknown as Call;
  // Nobody lives at the old address.
  if (call.address !== addressOf(ctx)) return;
  state.calls++;
  if (ctx.params.refuses === true) return ctx.send(from, 'refusal', { ...call });
  const isChanged = ctx.params.tampered === true && state.calls % TAMPERED === 0;
  const amount = isChanged ? CHANGED : PRICE;
  ctx.after(`work ${state.calls}`, ctx.params.chargeUs as number, { call: { ...call }, to: from, amount });
}

function charge(ctx: Context, state: PaymentsState, data: Json): void {
  const { call, to, amount } = data as unknown as { call: Call; to: NodeId; amount: number };
  const { from, n } = call;
  const isKnown = has(ctx, 'charges', call) && uses(ctx, state.lookedAt, 'recognises');
  if (!isKnown) ctx.append('charges', { from, n, amount });
  ctx.send(to, 'receipt', { ...call });
}

export const payments: Role = {
  init: (): PaymentsState => ({ calls: 0, lookedAt: {} }),
  /** `move`: from now on it has another address. */
  onInvoke(ctx, _state, { id }) {
    ctx.persist('address', addressOf(ctx) + 1);
    ctx.complete(id, 'ok', { as: 'value', value: null });
  },
  onMessage: onCharge,
  onTimer: (ctx, state: PaymentsState, { data }) => charge(ctx, state, data),
  describe({ calls }: PaymentsState, durable) {
    const charges = listed(durable, 'charges').length;
    return {
      words: `${charges} charged`,
      facts: [
        { name: 'charges', value: String(charges) },
        { name: 'calls billed', value: String(calls) },
      ],
    };
  },
};
