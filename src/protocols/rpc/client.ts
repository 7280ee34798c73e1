/**
 * The client role. It sends a charge, waits for a reply until the timeout, and may retry. The response it
 * observed is tracked separately from the call's outcome.
 */

import type { Message, Operation } from '#/sim';
import {
  decideRetry,
  FIRST_ATTEMPT,
  type RandomInt,
  type RetryPolicy,
  type RetryState,
} from '../policies/retry';
import type { RpcContext, RpcMessages, RpcParams, RpcRole } from './types';

type Response = 'receipt' | 'error reply' | 'time-out';

interface Call {
  readonly amount: number;
  readonly retry: RetryState;
  readonly response: Response | null;
  readonly lateReplies: number;
}

export interface ClientState {
  calls: Record<string, Call>;
}

const timeoutTimer = (call: string): string => `time-out of ${call}`;
const retryTimer = (call: string): string => `pause before retrying ${call}`;

/** Limits jitter to sixteen values, few enough for the model checker to try each. */
const coarseRandom =
  (ctx: RpcContext): RandomInt =>
  (n) =>
    n <= 16 ? ctx.choose(n) : Math.floor((ctx.choose(16) * n) / 16);

const getRetryPolicy = ({ retries, backOff, retryPauseUs, retryCapUs }: RpcParams): RetryPolicy => ({
  retries,
  backoff: { kind: backOff, baseUs: retryPauseUs, capUs: retryCapUs },
});

function send(ctx: RpcContext, call: string, amount: number): void {
  const server = ctx.nodes('server')[0];
  if (server === undefined) return;
  ctx.send(server, 'charge', { call, amount });
  ctx.after(timeoutTimer(call), ctx.params.timeoutUs, call);
}

function onInvoke(ctx: RpcContext, state: ClientState, op: Operation): void {
  const amount = typeof op.value === 'number' ? op.value : 0;
  state.calls[op.id] = { amount, retry: FIRST_ATTEMPT, response: null, lateReplies: 0 };
  send(ctx, op.id, amount);
}

function onMessage(ctx: RpcContext, state: ClientState, message: Message<RpcMessages>): void {
  if (message.kind === 'charge') return;
  const { body } = message;
  const call = state.calls[body.call];
  if (call === undefined) return;
  const isReceipt = message.kind === 'receipt';
  const seen = isReceipt
    ? ({ as: 'value', value: message.body.charged } as const)
    : ({ as: 'error', value: message.body.code } as const);
  const outcome = isReceipt ? 'ok' : message.body.code === 'declined' ? 'failed' : 'unknown';
  if (call.response !== null) {
    state.calls[body.call] = { ...call, lateReplies: call.lateReplies + 1 };
    ctx.complete(body.call, outcome, seen);
    return;
  }
  state.calls[body.call] = { ...call, response: isReceipt ? 'receipt' : 'error reply' };
  ctx.cancel(timeoutTimer(body.call));
  ctx.cancel(retryTimer(body.call));
  ctx.complete(body.call, outcome, seen);
}

function onTimer(ctx: RpcContext, state: ClientState, timer: { name: string; data: unknown }): void {
  const id = timer.data as string;
  const call = state.calls[id];
  if (call === undefined || call.response !== null) return;
  if (timer.name === retryTimer(id)) return send(ctx, id, call.amount);
  const decision = decideRetry(call.retry, getRetryPolicy(ctx.params), coarseRandom(ctx));
  if (!decision.shouldRetry) {
    state.calls[id] = { ...call, response: 'time-out' };
    ctx.note(
      `${ctx.self} gives up on ${id} after ${call.retry.attempts === 1 ? 'one try' : `${call.retry.attempts} tries`}.`,
    );
    ctx.complete(id, 'unknown', { as: 'timeout' });
    return;
  }
  state.calls[id] = { ...call, retry: decision.state };
  if (decision.delayUs > 0) ctx.after(retryTimer(id), decision.delayUs, id);
  else send(ctx, id, call.amount);
}

function formatStatus(calls: readonly Call[]): string {
  const last = calls.at(-1);
  if (!last) return 'idle';
  if (last.response === null)
    return last.retry.attempts > 1 ? `waiting, try ${last.retry.attempts}` : 'waiting';
  return { receipt: 'has a receipt', 'error reply': 'got an error', 'time-out': 'gave up waiting' }[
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
      emphasis: 'filled',
      facts: Object.keys(state.calls).map((id) => {
        const call = state.calls[id] as Call;
        const late = call.lateReplies > 0 ? `, then ${call.lateReplies} late` : '';
        return { name: id, value: `${call.response ?? 'waiting'}, ${call.retry.attempts} sent${late}` };
      }),
    };
  },
};
