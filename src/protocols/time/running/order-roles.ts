/** Shop and Billing for a run without end. Shop's “declined” stands for the bank, so it carries no timestamp. */

import { defineProtocol, type HybridTimestamp, nodeId, type Role } from '#/engine/sim';
import { clockStore } from '../clock-store';
import { createBoundedReplica } from '../replica';
import { timeServer } from '../time-server';
import { INITIAL_CLOCK, maxClock } from '../timestamp';
import type { StoreParams, TimeDisk, TimeMessages } from '../types';

export interface OrderMessages extends TimeMessages {
  declined: { readonly call: string };
}

interface WriterState {
  latestTimestamp: HybridTimestamp;
}

const CANCELLATION_SUFFIX = ' cancelled';
const MAX_CACHED_REPLIES = 4;

/** Returns the id of the order that a write belongs to. */
export const getOrderId = (call: string): string => call.replace(CANCELLATION_SUFFIX, '');

const writer: Role<WriterState, OrderMessages, StoreParams, TimeDisk> = {
  init: () => ({ latestTimestamp: INITIAL_CLOCK }),
  onInvoke(ctx, { latestTimestamp }, { id }) {
    ctx.send(nodeId('A'), 'write', { call: id, key: '', value: 'ordered', latestTimestamp });
    ctx.complete(id, 'ok', { as: 'value', value: null });
  },
  onMessage(ctx, state, { kind, body }) {
    if (kind === 'declined') {
      const call = `${body.call}${CANCELLATION_SUFFIX}`;
      ctx.send(nodeId('B'), 'write', { call, key: '', value: 'cancelled', ...state });
    }
    if (kind !== 'done') return;
    state.latestTimestamp = maxClock(state.latestTimestamp, body.clock);
    if (ctx.self === 'shop') ctx.send(nodeId('bank'), 'declined', { call: body.call });
  },
  describe: () => ({ label: '', facts: [] }),
};

const replica = createBoundedReplica(MAX_CACHED_REPLIES);

/** Forgets the writes that T hasn't answered when the next one arrives. */
const orderReplica: typeof replica = {
  ...replica,
  onMessage(ctx, state, message) {
    if (message.kind === 'write') state.awaitingTimestamp = {};
    replica.onMessage?.(ctx, state, message);
  },
};

const { protocol } = clockStore;

export const orderProtocol = defineProtocol<OrderMessages, StoreParams, TimeDisk>({
  name: protocol.name,
  roles: { client: writer, replica: orderReplica, time: timeServer },
  assumes: protocol.assumes,
  params: { ...(protocol.params as unknown as StoreParams), gossipUs: 0 },
  configKeys: ['home'],
});
