/**
 * The client role, which generates the calls of all users. It retries each call until it gets an answer,
 * reaches its deadline or runs out of retries.
 */

import { noteCallAbandoned, planRetry } from '#/engine/policies/caller';
import { createDeadline, type Deadline, getAttemptTimeoutUs } from '#/engine/policies/deadline';
import type { Message, NodeId, Observation, Outcome } from '#/engine/sim';
import {
  type ArrivalState,
  chooseIdBase,
  handleArrivalTimer,
  releaseUser,
  startArrivals,
} from '../service/workload';
import { BACKOFF_TIMER, sendRequest, TIMEOUT_TIMER } from './calls';
import type { CascadeContext, CascadeMessages, CascadeRole } from './types';

interface Call {
  /** The simulated user who waits for this call under closed-loop arrivals; otherwise null. */
  readonly user: number | null;
  /** The ID of the operation to complete, or null for generated load. */
  readonly op: string | null;
  readonly startedAtUs: number;
  readonly deadline: Deadline;
  attempts: number;
  lastDelayUs: number;
  /** False during backoff. */
  isAwaitingReply: boolean;
  /** True once an attempt has timed out or failed in a way that leaves open whether the work was done. */
  mayHaveRun: boolean;
}

export interface ClientState {
  /** The first tier, which receives all of the users' requests. */
  readonly next: NodeId | null;
  arrivals: ArrivalState;
  calls: Record<string, Call>;
  /** Call IDs run from `idBase + 1` to `lastId`. */
  lastId: number;
  readonly idBase: number;
  attempts: number;
  /** The highest limit on attempts per call so far. The limit can change during a run. */
  maxAttempts: number;
  answered: number;
  abandoned: number;
  /** Answers to attempts that had already timed out. */
  lateReplies: number;
}

function sendAttempt(ctx: CascadeContext, state: ClientState, id: number, call: Call): void {
  if (state.next === null) return;
  const { params } = ctx;
  const now = ctx.monotonic();
  const timeoutUs = getAttemptTimeoutUs(params.userTimeoutUs, call.deadline, now);
  state.attempts++;
  call.isAwaitingReply = true;
  sendRequest(ctx, state.next, { call: id, attempt: call.attempts }, timeoutUs);
}

function startCall(ctx: CascadeContext, state: ClientState, user: number | null, op: string | null): void {
  const startedAtUs = ctx.monotonic();
  const remainingUs = ctx.params.deadlineUs;
  const id = ++state.lastId;
  const call: Call = {
    user,
    op,
    startedAtUs,
    deadline: createDeadline(startedAtUs, remainingUs > 0 ? remainingUs : null),
    attempts: 1,
    lastDelayUs: 0,
    isAwaitingReply: false,
    mayHaveRun: false,
  };
  state.calls[id] = call;
  if (op === null) ctx.record({ kind: 'request', id, f: 'call' });
  sendAttempt(ctx, state, id, call);
}

/** Tells the user how a call ended. */
function respond(
  ctx: CascadeContext,
  id: number,
  { op }: Call,
  outcome: Outcome,
  observation: Observation,
): void {
  if (op === null) ctx.record({ kind: 'response', id, outcome, observation });
  else ctx.complete(op, outcome, observation);
}

/** @param observation How the last attempt ended. */
function giveUp(
  ctx: CascadeContext,
  state: ClientState,
  id: number,
  call: Call,
  observation: Observation,
): void {
  state.abandoned++;
  delete state.calls[id];
  noteCallAbandoned(ctx, id, call.mayHaveRun);
  releaseUser(ctx, state.arrivals, call.user);
  respond(ctx, id, call, call.mayHaveRun ? 'unknown' : 'failed', observation);
}

function handleFailedAttempt(
  ctx: CascadeContext,
  state: ClientState,
  id: number,
  call: Call,
  observation: Observation,
): void {
  call.isAwaitingReply = false;
  const { userRetries } = ctx.params;
  state.maxAttempts = Math.max(state.maxAttempts, userRetries + 1);
  const retry = planRetry(ctx, call, call.deadline, userRetries);
  if (retry === null) return giveUp(ctx, state, id, call, observation);
  call.attempts = retry.attempts;
  call.lastDelayUs = retry.lastDelayUs;
  ctx.after(BACKOFF_TIMER + id, retry.lastDelayUs, id);
}

function onMessage(ctx: CascadeContext, state: ClientState, { kind, body }: Message<CascadeMessages>): void {
  const { call: id, attempt } = body;
  const call = state.calls[id];
  if (call === undefined || !call.isAwaitingReply || call.attempts !== attempt) {
    if (kind === 'answer') state.lateReplies++;
    return;
  }
  ctx.cancel(TIMEOUT_TIMER + id);
  if (kind !== 'answer') {
    if (kind === 'failure') call.mayHaveRun = true;
    return handleFailedAttempt(ctx, state, id, call, {
      as: 'error',
      value: kind === 'failure' ? 'failed' : 'rejected',
    });
  }
  state.answered++;
  delete state.calls[id];
  releaseUser(ctx, state.arrivals, call.user);
  respond(ctx, id, call, 'ok', { as: 'value', value: ctx.monotonic() - call.startedAtUs });
}

function createState(ctx: CascadeContext, idBase: number): ClientState {
  return {
    next: ctx.nodes('tier')[0] ?? null,
    arrivals: startArrivals(ctx),
    calls: {},
    lastId: idBase,
    idBase,
    attempts: 0,
    maxAttempts: 1,
    answered: 0,
    abandoned: 0,
    lateReplies: 0,
  };
}

export const client: CascadeRole<ClientState> = {
  init: (ctx) => createState(ctx, 0),
  onRecover: (ctx) => createState(ctx, chooseIdBase(ctx)),
  onInvoke(ctx, state, op) {
    if (op.f === 'call') return startCall(ctx, state, null, op.id);
    ctx.complete(op.id, 'failed', { as: 'error', value: `there is no ${op.f} here` });
  },
  onMessage,
  onTimer(ctx, state, timer) {
    if (handleArrivalTimer(ctx, state.arrivals, timer, (user) => startCall(ctx, state, user, null))) return;
    const id = timer.data as number;
    const call = state.calls[id];
    if (call === undefined) return;
    if (!call.isAwaitingReply) return sendAttempt(ctx, state, id, call);
    call.mayHaveRun = true;
    handleFailedAttempt(ctx, state, id, call, { as: 'timeout' });
  },
  describe(state: ClientState) {
    const { answered, abandoned, attempts, lateReplies } = state;
    const callCount = state.lastId - state.idBase;
    return {
      label: `${answered} of ${callCount} ${state.idBase > 0 ? 'since restart' : 'answered'}`,
      facts: [
        { name: 'calls', value: String(callCount) },
        { name: 'requests', value: String(attempts) },
        { name: 'given up', value: String(abandoned) },
        { name: 'answers too late', value: String(lateReplies) },
      ],
    };
  },
};
