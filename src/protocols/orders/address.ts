/** Where an app sends its orders: it asks the address book, and keeps the answer for a while. */

import type { Context, Message, NodeId, Role } from '#/sim';

export interface Address {
  /** Null: it has to ask. */
  readonly place: NodeId | null;
  readonly lookUps: number;
}

export const unknownAddress: Address = { place: null, lookUps: 0 };

/** The kitchen as the app knows it; null where it must wait for the address book, which it has asked then. */
export function kitchenOf(ctx: Context, state: { address: Address }): NodeId | null {
  const book = ctx.nodes('address book')[0];
  if (book === undefined) return ctx.nodes('router')[0] ?? ctx.nodes('kitchen')[0] ?? null;
  const { place, lookUps } = state.address;
  if (place !== null) return place;
  state.address = { place, lookUps: lookUps + 1 };
  ctx.send(book, 'where', null);
  return null;
}

export function forget(state: { address: Address }): void {
  state.address = { ...state.address, place: null };
}

/** Learns the address, uses it at once, and keeps it for as long as it is told. */
export function keep(ctx: Context, state: { address: Address }, message: Message, use: () => void): void {
  state.address = { ...state.address, place: (message.body as { place: NodeId }).place };
  use();
  const keptUs = ctx.params.addressKeptUs as number;
  if (keptUs === 0) forget(state);
  else ctx.after('forget the address', keptUs);
}

interface BookState {
  place: NodeId | null;
  asked: number;
}

/** Says where the kitchen is. Whoever moves the kitchen tells it by the operation `move`. */
export const addressBook: Role = {
  init: (ctx): BookState => ({
    place: (ctx.durable('place') as NodeId | undefined) ?? ctx.nodes('kitchen')[0] ?? null,
    asked: 0,
  }),
  onInvoke(ctx, state: BookState, op) {
    state.place = ctx.nodes('kitchen').at(-1) ?? null;
    ctx.persist('place', state.place);
    ctx.complete(op.id, 'ok', { as: 'value', value: state.place });
  },
  onMessage(ctx, state: BookState, message) {
    state.asked++;
    ctx.send(message.from, 'here', { place: state.place });
  },
  describe: ({ place, asked }: BookState) => ({
    words: asked === 1 ? '1 look-up' : `${asked} look-ups`,
    facts: [{ name: 'says', value: place ?? 'nothing' }],
  }),
};
