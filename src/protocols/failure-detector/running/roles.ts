/** The roles of a running shop: the protocol's monitor as a load balancer, and servers that can pause. */

import type { Message, NodeId, Role } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { monitor, type ResponderState, responder } from '..';
import { isReady } from '../peer';
import type { DetectorDisk, DetectorMessages, DetectorParams, MonitorState } from '../types';

export interface ShopParams extends DetectorParams {
  /** The length of each of B's pauses. 0 disables them. */
  readonly pauseUs: number;
}

type ShopRole<State> = Role<State, DetectorMessages, ShopParams, DetectorDisk>;

export const SERVERS = ['A', 'B'] as const;
/** Fires when an order that hasn't been taken counts as stuck. Only the judge acts on it. */
export const ORDER_TIMER = 'order deadline';
/** A server's only timer has one of these names, so that the trace shows its pauses. */
export const TICK_TIMERS = { running: 'running', paused: 'paused' } as const;

const MAX_VERDICTS = 8;
const TICK_US = 500 * ms;
/** A pause begins while an order is on its way, also after a restart, and never ends at the moment of a timeout. */
const TICK_OFFSET_US = 50 * ms;
const BETWEEN_PAUSES_US = 4 * second;

/** The servers take turns, by the order's number. */
export const getTurn = (order: number) => SERVERS[order % SERVERS.length] as NodeId;

export const balancer: ShopRole<MonitorState> = {
  ...monitor,
  onTimer(ctx, state, timer) {
    // Orders come from customers here, and not from the monitor's own timer.
    if (timer.name !== 'orders' && timer.name !== ORDER_TIMER) monitor.onTimer?.(ctx, state, timer);
  },
  onInvoke(ctx, { peers }, operation) {
    const verdicts = ctx.durable('verdicts') ?? [];
    if (verdicts.length > MAX_VERDICTS)
      ctx.persist('verdicts', [...new Map(verdicts.map((verdict) => [verdict.peer, verdict])).values()]);
    const id = Number(operation.value);
    const peer = [getTurn(id), getTurn(id + 1)].find(
      (name) => !peers[name] || isReady(peers[name], ctx.params),
    );
    if (!peer) return ctx.complete(operation.id, 'failed', { as: 'error' });
    ctx.record({ kind: 'effect', name: 'order sent', value: { peer, id } });
    ctx.send(peer, 'order', id);
    ctx.after(ORDER_TIMER, ctx.params.timeoutUs + 1);
    ctx.complete(operation.id, 'ok', { as: 'value' });
  },
};

interface ServerState extends ResponderState {
  isPaused: boolean;
  /** How long it has been paused, or running. */
  elapsedUs: number;
  inbox: Message<DetectorMessages>[];
}

/** Server B pauses again and again. It reads `pauseUs` at each tick, so that a pause follows its slider. */
export const pausingServer: ShopRole<ServerState> = {
  init(ctx) {
    ctx.after(TICK_TIMERS.running, TICK_US - ((ctx.monotonic() + TICK_US - TICK_OFFSET_US) % TICK_US));
    return { ...responder.init(ctx), isPaused: false, elapsedUs: 0, inbox: [] };
  },
  onMessage(ctx, state, message) {
    if (state.isPaused) state.inbox.push(message);
    else responder.onMessage?.(ctx, state, message);
  },
  onTimer(ctx, state) {
    const pauseUs = ctx.self === 'B' ? ctx.params.pauseUs : 0;
    state.elapsedUs += TICK_US;
    if (state.isPaused ? state.elapsedUs >= pauseUs : pauseUs > 0 && state.elapsedUs >= BETWEEN_PAUSES_US) {
      state.isPaused = !state.isPaused;
      state.elapsedUs = 0;
    }
    ctx.after(state.isPaused ? TICK_TIMERS.paused : TICK_TIMERS.running, TICK_US);
    if (!state.isPaused)
      for (const message of state.inbox.splice(0)) responder.onMessage?.(ctx, state, message);
  },
};
