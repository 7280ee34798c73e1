/** The coordinator of one transaction. It logs its decision before it tells any other node. */

import type { NodeId } from '#/engine/sim';
import { type BookingContext, type BookingRole, type Decision, SOLD_OUT, type Vote } from './types';

export interface CoordinatorState {
  /** The operation that waits for the decision. Null unless votes are being collected. */
  call: string | null;
  votes: Record<string, Vote>;
}

/** Sends the decision to the participant at `index`, and schedules the next participant. */
function announce(ctx: BookingContext, decision: Decision, index = 0): void {
  const participants = ctx.nodes('participant');
  ctx.send(participants[index] as NodeId, decision);
  if (index + 1 < participants.length) ctx.after('send', ctx.params.sendIntervalUs, index + 1);
}

function decide(ctx: BookingContext, state: CoordinatorState, decision: Decision): void {
  ctx.cancel('timeout');
  ctx.persist('log', decision);
  if (state.call !== null) {
    const error = Object.values(state.votes).includes('no') ? SOLD_OUT : 'aborted';
    if (decision === 'commit') ctx.complete(state.call, 'ok', { as: 'value', value: 'booked' });
    else ctx.complete(state.call, 'failed', { as: 'error', value: error });
    state.call = null;
  }
  announce(ctx, decision);
}

function formatPhase(log: string | undefined): string {
  if (log === undefined) return 'ready';
  if (log === 'started') return 'collects votes';
  return `decided to ${log}`;
}

export const coordinator: BookingRole<CoordinatorState> = {
  init: () => ({ call: null, votes: {} }),
  onInvoke(ctx, state, { id }) {
    // The participants have one item each, so there is only one transaction.
    if (ctx.durable('log') !== undefined) return ctx.complete(id, 'failed', { as: 'error', value: SOLD_OUT });
    ctx.persist('log', 'started');
    state.call = id;
    for (const participant of ctx.nodes('participant')) ctx.send(participant, 'prepare');
    ctx.after('timeout', ctx.params.voteTimeoutUs);
  },
  onMessage(ctx, state, message) {
    if (message.kind === 'inquiry') {
      // Presumed abort: a transaction that is not in the log has not committed.
      const record = ctx.durable('log') ?? 'abort';
      if (record !== 'started') ctx.send(message.from, record);
    } else if (message.kind === 'vote' && state.call !== null) {
      state.votes[message.from] = message.body;
      if (message.body === 'no') decide(ctx, state, 'abort');
      else if (ctx.nodes('participant').every((id) => state.votes[id])) decide(ctx, state, 'commit');
    }
  },
  onTimer(ctx, state, { name, data }) {
    if (name === 'timeout') decide(ctx, state, 'abort');
    else announce(ctx, ctx.durable('log') as Decision, data as number);
  },
  /** Without a logged decision, no participant can have committed, so it is safe to abort. */
  onRecover(ctx, { log }) {
    const state: CoordinatorState = { call: null, votes: {} };
    if (log === 'started') decide(ctx, state, 'abort');
    else if (log !== undefined) announce(ctx, log);
    return state;
  },
  describe: ({ votes }, { log }) => ({
    label: formatPhase(log),
    facts: [
      { name: 'log', value: log ?? 'empty' },
      { name: 'votes', value: String(Object.keys(votes).length) },
    ],
  }),
};
