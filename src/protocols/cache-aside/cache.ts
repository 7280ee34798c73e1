/** A cache with one entry, which is only in memory. */

import { type CacheRole, EFFECTS } from './types';

/** A lease expires, so that a reader that has crashed doesn't block the others. */
const LEASE_US = 2_000_000;
const LEASE_TOKENS = 1 << 20;

const EXPIRY_TIMER = 'expiry';

export interface CacheState {
  price: number | null;
  /** The token of the only set that will be accepted. It is random, so that a restart doesn't reuse it. */
  lease: number | null;
}

function getContents(state: CacheState): 'entry' | 'lease' | 'nothing' {
  if (state.price !== null) return 'entry';
  if (state.lease !== null) return 'lease';
  return 'nothing';
}

export const cache: CacheRole<CacheState> = {
  init: () => ({ price: null, lease: null }),
  onMessage(ctx, state, { from, kind, body }) {
    const hasLeases = ctx.params.design === 'leases';
    if (kind === 'get') {
      const { id } = body;
      if (state.price !== null) return ctx.send(from, 'hit', { id, price: state.price });
      if (!hasLeases) return ctx.send(from, 'miss', { id, lease: null });
      if (state.lease !== null) return ctx.send(from, 'wait', { id });
      state.lease = ctx.choose(LEASE_TOKENS);
      ctx.after('lease', LEASE_US);
      ctx.send(from, 'miss', { id, lease: state.lease });
    } else if (kind === 'set') {
      if (hasLeases && (body.lease === null || body.lease !== state.lease)) {
        ctx.record({ kind: 'effect', name: EFFECTS.refused, value: body.price });
        return ctx.note('refuses the set, which has no valid lease');
      }
      state.price = body.price;
      state.lease = null;
      ctx.record({ kind: 'effect', name: EFFECTS.filled, value: body.price });
      ctx.cancel('lease');
      if (ctx.params.ttlUs > 0) ctx.after(EXPIRY_TIMER, ctx.params.ttlUs);
      else ctx.cancel(EXPIRY_TIMER);
    } else if (kind === 'delete') {
      if (state.price !== null) ctx.record({ kind: 'effect', name: EFFECTS.emptied });
      const removed = getContents(state);
      ctx.record({ kind: 'effect', name: EFFECTS.deleted, value: removed });
      state.price = null;
      state.lease = null;
      ctx.cancel('lease');
      ctx.cancel(EXPIRY_TIMER);
      ctx.send(from, 'deleted', body);
    }
  },
  onTimer(ctx, state, { name }) {
    if (name === EXPIRY_TIMER) {
      state.price = null;
      ctx.record({ kind: 'effect', name: EFFECTS.emptied });
    } else state.lease = null;
  },
};
