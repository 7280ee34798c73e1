/** Service discovery: apps look up the kitchen in an address book and cache the result. */

import type { NodeId } from '#/sim';
import type { OrdersContext, OrdersRole } from './types';

export interface AddressCache {
  /** The kitchen's node, or null if a lookup is needed. */
  readonly place: NodeId | null;
  readonly lookupCount: number;
}

export const EMPTY_ADDRESS_CACHE: AddressCache = { place: null, lookupCount: 0 };

/** Returns where to send orders. On a cache miss, sends a lookup and returns null. */
export function resolveKitchen(ctx: OrdersContext, state: { address: AddressCache }): NodeId | null {
  const addressBookNode = ctx.nodes('address book')[0];
  if (addressBookNode === undefined) return ctx.nodes('router')[0] ?? ctx.nodes('kitchen')[0] ?? null;
  const { place, lookupCount } = state.address;
  if (place !== null) return place;
  state.address = { place, lookupCount: lookupCount + 1 };
  ctx.send(addressBookNode, 'lookup', null);
  return null;
}

export function invalidateAddress(state: { address: AddressCache }): void {
  state.address = { ...state.address, place: null };
}

/** Caches the address until its TTL expires. `onResolved` can use it even if the TTL is 0. */
export function cacheAddress(
  ctx: OrdersContext,
  state: { address: AddressCache },
  place: NodeId | null,
  onResolved: () => void,
): void {
  state.address = { ...state.address, place };
  onResolved();
  const ttlUs = ctx.params.addressTtlUs;
  if (ttlUs === 0) invalidateAddress(state);
  else ctx.after('address expiry', ttlUs);
}

interface AddressBookState {
  place: NodeId | null;
  lookupCount: number;
}

/** Answers lookups. The `move` operation points it to the last kitchen. */
export const addressBook: OrdersRole<AddressBookState> = {
  init: (ctx): AddressBookState => ({
    place: ctx.durable('place') ?? ctx.nodes('kitchen')[0] ?? null,
    lookupCount: 0,
  }),
  onInvoke(ctx, state, op) {
    state.place = ctx.nodes('kitchen').at(-1) ?? null;
    ctx.persist('place', state.place);
    ctx.complete(op.id, 'ok', { as: 'value', value: state.place });
  },
  onMessage(ctx, state, message) {
    state.lookupCount++;
    ctx.send(message.from, 'address', { place: state.place });
  },
  describe: ({ place, lookupCount }: AddressBookState) => ({
    label: lookupCount === 1 ? '1 look-up' : `${lookupCount} look-ups`,
    facts: [{ name: 'says', value: place ?? 'nothing' }],
  }),
};
