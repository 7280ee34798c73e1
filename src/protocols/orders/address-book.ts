/** Service discovery: apps look up the server in an address book and cache the result. */

import type { NodeId } from '#/engine/sim';
import { type OrdersContext, type OrdersRole, recordEffect, SERVER_ROLE } from './types';

export interface AddressCache {
  /** The server's node, or null if a lookup is needed. */
  readonly address: NodeId | null;
  readonly lookupCount: number;
}

export const EMPTY_ADDRESS_CACHE: AddressCache = { address: null, lookupCount: 0 };

/** Returns where to send orders. On a cache miss, sends a lookup and returns null. */
export function resolveServer(ctx: OrdersContext, state: { addressCache: AddressCache }): NodeId | null {
  const addressBookNode = ctx.nodes('address book')[0];
  if (addressBookNode === undefined) return ctx.nodes('router')[0] ?? ctx.nodes(SERVER_ROLE)[0] ?? null;
  const { address, lookupCount } = state.addressCache;
  if (address !== null) return address;
  state.addressCache = { address, lookupCount: lookupCount + 1 };
  recordEffect(ctx, 'address looked up', null);
  ctx.send(addressBookNode, 'lookup', null);
  return null;
}

export function invalidateAddress(state: { addressCache: AddressCache }): void {
  state.addressCache = { ...state.addressCache, address: null };
}

/** Caches the address until its TTL expires. `onResolved` can use it even if the TTL is 0. */
export function cacheAddress(
  ctx: OrdersContext,
  state: { addressCache: AddressCache },
  address: NodeId | null,
  onResolved: () => void,
): void {
  state.addressCache = { ...state.addressCache, address };
  onResolved();
  const ttlUs = ctx.params.addressTtlUs;
  if (ttlUs === 0) invalidateAddress(state);
  else ctx.after('address expiry', ttlUs);
}

interface AddressBookState {
  address: NodeId | null;
  lookupCount: number;
}

/** Answers lookups. The `move` operation points it to the last server. */
export const addressBook: OrdersRole<AddressBookState> = {
  init: (ctx): AddressBookState => ({
    address: ctx.durable('address') ?? ctx.nodes(SERVER_ROLE)[0] ?? null,
    lookupCount: 0,
  }),
  onInvoke(ctx, state, op) {
    state.address = ctx.nodes(SERVER_ROLE).at(-1) ?? null;
    ctx.persist('address', state.address);
    ctx.complete(op.id, 'ok', { as: 'value', value: state.address });
  },
  onMessage(ctx, state, message) {
    state.lookupCount++;
    ctx.send(message.from, 'address', { address: state.address });
  },
  describe: ({ address, lookupCount }: AddressBookState) => ({
    label: lookupCount === 1 ? '1 lookup' : `${lookupCount} lookups`,
    facts: [{ name: 'says', value: address ?? 'nothing' }],
  }),
};
