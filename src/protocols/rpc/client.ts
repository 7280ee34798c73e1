/**
 * The client role. It sends a charge, waits for a reply until the timeout, and may retry. The response it
 * observed is tracked separately from the call's outcome.
 */

import {
  decideRetry,
  FIRST_ATTEMPT,
  type RandomInt,
  type RetryPolicy,
  type RetryState,
} from '#/engine/policies/retry';
import type { Message, Operation } from '#/engine/sim';
import type { RpcContext, RpcMessages, RpcParams, RpcRole } from './types';

type Response = 'receipt' | 'error reply' | 'timeout';

interface Call {
  readonly amount: number;
  readonly retry: RetryState;
  readonly response: Response | null;
  readonly lateReplies: number;
}

export interface ClientState {
  calls: Record<string, Call>;
}

export const getTimeoutTimerName = (callId: string): string => `timeout of ${callId}`;
const getRetryTimerName = (callId: string): string => `pause before retrying ${callId}`;

/**
 * Creates a random source for jitter with at most sixteen outcomes, few enough for the model checker to try
 * each.
 */
const createCoarseRandom =
  (ctx: RpcContext): RandomInt =>
  (bound) =>
    bound <= 16 ? ctx.choose(bound) : Math.floor((ctx.choose(16) * bound) / 16);

const getRetryPolicy = ({ retries, backoff, backoffBaseUs, backoffCapUs }: RpcParams): RetryPolicy => ({
  retries,
  backoff: { kind: backoff, baseUs: backoffBaseUs, capUs: backoffCapUs },
});

function sendCharge(ctx: RpcContext, callId: string, amount: number): void {
  const server = ctx.nodes('server')[0];
  if (server === undefined) return;
  ctx.send(server, 'charge', { call: callId, amount });
  ctx.after(getTimeoutTimerName(callId), ctx.params.timeoutUs, callId);
}

function onInvoke(ctx: RpcContext, state: ClientState, op: Operation): void {
  const amount = typeof op.value === 'number' ? op.value : 0;
  state.calls[op.id] = { amount, retry: FIRST_ATTEMPT, response: null, lateReplies: 0 };
  sendCharge(ctx, op.id, amount);
}

function onMessage(ctx: RpcContext, state: ClientState, message: Message<RpcMessages>): void {
  if (message.kind === 'charge') return;
  const { body } = message;
  const call = state.calls[body.call];
  if (call === undefined) return;
  const isReceipt = message.kind === 'receipt';
  const observation = isReceipt
    ? ({ as: 'value', value: message.body.charged } as const)
    : ({ as: 'error', value: message.body.code } as const);
  const errorOutcome = observation.value === 'declined' ? 'failed' : 'unknown';
  const outcome = isReceipt ? 'ok' : errorOutcome;
  if (call.response !== null) {
    state.calls[body.call] = { ...call, lateReplies: call.lateReplies + 1 };
    ctx.complete(body.call, outcome, observation);
    return;
  }
  state.calls[body.call] = { ...call, response: isReceipt ? 'receipt' : 'error reply' };
  ctx.cancel(getTimeoutTimerName(body.call));
  ctx.cancel(getRetryTimerName(body.call));
  ctx.complete(body.call, outcome, observation);
}

function onTimer(ctx: RpcContext, state: ClientState, timer: { name: string; data: unknown }): void {
  const id = timer.data as string;
  const call = state.calls[id];
  if (call === undefined || call.response !== null) return;
  if (timer.name === getRetryTimerName(id)) return sendCharge(ctx, id, call.amount);
  const decision = decideRetry(call.retry, getRetryPolicy(ctx.params), createCoarseRandom(ctx));
  if (!decision.shouldRetry) {
    state.calls[id] = { ...call, response: 'timeout' };
    ctx.note(
      `${ctx.self} gives up on ${id} after ${call.retry.attempts === 1 ? 'one try' : `${call.retry.attempts} tries`}.`,
    );
    ctx.complete(id, 'unknown', { as: 'timeout' });
    return;
  }
  state.calls[id] = { ...call, retry: decision.state };
  if (decision.delayUs > 0) ctx.after(getRetryTimerName(id), decision.delayUs, id);
  else sendCharge(ctx, id, call.amount);
}

function formatStatus(calls: readonly Call[]): string {
  const last = calls.at(-1);
  if (!last) return 'idle';
  if (last.response === null)
    return last.retry.attempts > 1 ? `waiting, try ${last.retry.attempts}` : 'waiting';
  return { receipt: 'has a receipt', 'error reply': 'got an error', timeout: 'gave up waiting' }[
    last.response
  ];
}

export const client: RpcRole<ClientState> = {
  init: (): ClientState => ({ calls: {} }),
  onInvoke,
  onMessage,
  onTimer,
  describe(state: ClientState) {
    const calls = Object.keys(state.calls).map((id) => state.calls[id] as Call);
    return {
      label: formatStatus(calls),
      facts: Object.keys(state.calls).map((id) => {
        const call = state.calls[id] as Call;
        const lateSuffix = call.lateReplies > 0 ? `, then ${call.lateReplies} late` : '';
        return { name: id, value: `${call.response ?? 'waiting'}, ${call.retry.attempts} sent${lateSuffix}` };
      }),
    };
  },
};
