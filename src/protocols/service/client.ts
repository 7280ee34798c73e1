/** The client role. It retries each call until it gets an answer, reaches its deadline or runs out of retries. */

import type { Message, Micros } from '#/sim';
import { depositToken } from '../policies/budget';
import {
  type CallerState,
  createCallerState,
  getBreakerGeneration,
  getBudgetPolicy,
  noteCallAbandoned,
  planRetry,
  reportToBreaker,
  spendRetryToken,
  tryAcquireBreakerPermit,
} from '../policies/caller';
import { createDeadline, type Deadline, getAttemptTimeoutUs, getRemainingUs } from '../policies/deadline';
import { FIRST_ATTEMPT, type RetryState } from '../policies/retry';
import type { ServiceContext, ServiceMessages, ServiceRole } from './types';
import { type ArrivalState, handleArrivalTimer, releaseUser, startArrivals } from './workload';

/** Calls that all users make at the same moment, like phones reconnecting after an outage. */
interface CallBurst {
  /** The operation that completes when the last call ends. */
  readonly op: string;
  readonly size: number;
  /** The number of the first call; the others are consecutive. */
  readonly firstCall: number;
  pendingCalls: number;
  attempts: number;
  readonly startedAtUs: Micros;
  /** The time from the start to the most recent end of a call. */
  durationUs: Micros;
}

function isInBurst({ firstCall, size }: CallBurst, id: string): boolean {
  const callNumber = Number(id.replace('call ', ''));
  return callNumber >= firstCall && callNumber < firstCall + size;
}

function recordBurstCallEnd(ctx: ServiceContext, burst: CallBurst | undefined, id: string): void {
  if (burst === undefined || !isInBurst(burst, id)) return;
  burst.pendingCalls--;
  burst.durationUs = ctx.monotonic() - burst.startedAtUs;
  if (burst.pendingCalls === 0) ctx.complete(burst.op, 'ok', { as: 'value', value: burst.durationUs });
}

/** A logical request, which may take several attempts. */
interface Call {
  /** The user who made the call in a closed workload, or null. */
  readonly user: number | null;
  readonly isHeavy: boolean;
  readonly startedAtUs: Micros;
  readonly deadline: Deadline;
  readonly retry: RetryState;
  /** True once an attempt has timed out. */
  readonly mayHaveRun: boolean;
  /** The breaker generation of the pending attempt. Null between attempts, or if the breaker is disabled. */
  readonly breakerGeneration: number | null;
}

export interface ClientState extends CallerState {
  arrivals: ArrivalState;
  /** Pending calls by ID. */
  calls: Record<string, Call>;
  callCount: number;
  attempts: number;
  answered: number;
  abandoned: number;
  /** Attempts that the service rejected. */
  rejections: number;
  /** Replies to calls that had already ended. */
  lateReplies: number;
  /** The most recent burst, if any. */
  burst?: CallBurst;
}

const getTimeoutTimerName = (id: string): string => `timeout of ${id}`;
const getBackoffTimerName = (id: string): string => `pause before retrying ${id}`;

function sendAttempt(ctx: ServiceContext, state: ClientState, id: string, call: Call): void {
  const service = ctx.nodes('service')[0];
  if (service === undefined) return;
  const nowUs = ctx.monotonic();
  if (!tryAcquireBreakerPermit(ctx, state)) return abandonCall(ctx, state, id, call);
  state.attempts++;
  if (state.burst && isInBurst(state.burst, id)) state.burst.attempts++;
  state.calls[id] = { ...call, breakerGeneration: getBreakerGeneration(ctx, state) };
  ctx.send(service, 'request', {
    call: id,
    attempt: call.retry.attempts,
    remainingUs: getRemainingUs(call.deadline, nowUs),
    heavy: call.isHeavy,
  });
  ctx.after(getTimeoutTimerName(id), getAttemptTimeoutUs(ctx.params.timeoutUs, call.deadline, nowUs), id);
}

/** Decides at random whether a new call is heavy, which means that it needs `heavyFactor` times more work. */
function drawIsHeavy(ctx: ServiceContext): boolean {
  const { heavyClient, heavyPercent } = ctx.params;
  return heavyClient === ctx.self || (heavyPercent > 0 && ctx.choose(100) < heavyPercent);
}

function startCall(
  ctx: ServiceContext,
  state: ClientState,
  id: string,
  user: number | null,
  isHeavy: boolean,
): void {
  const startedAtUs = ctx.monotonic();
  const remainingUs = ctx.params.deadlineUs;
  const deadline = createDeadline(startedAtUs, remainingUs > 0 ? remainingUs : null);
  const call: Call = {
    user,
    isHeavy,
    startedAtUs,
    deadline,
    retry: FIRST_ATTEMPT,
    mayHaveRun: false,
    breakerGeneration: null,
  };
  state.callCount++;
  state.budget = depositToken(state.budget, getBudgetPolicy(ctx.params));
  sendAttempt(ctx, state, id, call);
}

/** Starts one call per user. The operation completes when all of them have ended. */
function startBurst(ctx: ServiceContext, state: ClientState, op: string): void {
  const size = ctx.params.users;
  const firstCall = state.callCount + 1;
  state.burst = {
    op,
    size,
    firstCall,
    pendingCalls: size,
    attempts: 0,
    startedAtUs: ctx.monotonic(),
    durationUs: 0,
  };
  for (let callNumber = firstCall; callNumber < firstCall + size; callNumber++)
    startCall(ctx, state, `call ${callNumber}`, null, false);
}

/**
 * Ends a call. Returns true if it was started by an operation, which must then be completed, and false if the
 * workload generated it.
 */
function endCall(ctx: ServiceContext, state: ClientState, id: string, call: Call): boolean {
  delete state.calls[id];
  recordBurstCallEnd(ctx, state.burst, id);
  ctx.cancel(getTimeoutTimerName(id));
  ctx.cancel(getBackoffTimerName(id));
  releaseUser(ctx, state.arrivals, call.user);
  return !id.startsWith('call ');
}

function abandonCall(ctx: ServiceContext, state: ClientState, id: string, call: Call): void {
  state.abandoned++;
  noteCallAbandoned(ctx, id, call.mayHaveRun);
  if (!endCall(ctx, state, id, call)) return;
  if (call.mayHaveRun) ctx.complete(id, 'unknown', { as: 'timeout' });
  else ctx.complete(id, 'failed', { as: 'error', value: 'rejected' });
}

/** Retries after a timeout or rejection, if the retry limit, deadline and budget allow it. */
function handleFailedAttempt(ctx: ServiceContext, state: ClientState, id: string, call: Call): void {
  ctx.cancel(getTimeoutTimerName(id));
  reportToBreaker(ctx, state, call.breakerGeneration, 'failure');
  const retry = planRetry(ctx, call.retry, call.deadline);
  if (retry === null || !spendRetryToken(ctx, state)) return abandonCall(ctx, state, id, call);
  state.calls[id] = { ...call, retry, breakerGeneration: null };
  ctx.after(getBackoffTimerName(id), retry.lastDelayUs, id);
}

function onMessage(ctx: ServiceContext, state: ClientState, { kind, body }: Message<ServiceMessages>): void {
  const id = body.call;
  const call = state.calls[id];
  if (kind === 'rejection') {
    state.rejections++;
    // Ignore the rejection of an earlier attempt.
    if (call !== undefined && body.attempt === call.retry.attempts) handleFailedAttempt(ctx, state, id, call);
    return;
  }
  if (call === undefined) {
    state.lateReplies++;
    return;
  }
  reportToBreaker(ctx, state, call.breakerGeneration, 'success');
  state.answered++;
  const durationUs = ctx.monotonic() - call.startedAtUs;
  if (endCall(ctx, state, id, call)) ctx.complete(id, 'ok', { as: 'value', value: durationUs });
}

export const client: ServiceRole<ClientState> = {
  init: (ctx): ClientState => ({
    arrivals: startArrivals(ctx),
    ...createCallerState(ctx.params),
    calls: {},
    callCount: 0,
    attempts: 0,
    answered: 0,
    abandoned: 0,
    rejections: 0,
    lateReplies: 0,
  }),
  onInvoke(ctx, state, op) {
    if (op.f === 'reconnect') return startBurst(ctx, state, op.id);
    if (op.f === 'call') return startCall(ctx, state, op.id, null, op.value === 'heavy');
    ctx.complete(op.id, 'failed', { as: 'error', value: `there is no ${op.f} here` });
  },
  onMessage,
  onTimer(ctx, state, timer) {
    const onArrival = (user: number | null) =>
      startCall(ctx, state, `call ${state.callCount + 1}`, user, drawIsHeavy(ctx));
    if (handleArrivalTimer(ctx, state.arrivals, timer, onArrival)) return;
    const id = timer.data as string;
    const call = state.calls[id];
    if (call === undefined) return;
    if (timer.name === getBackoffTimerName(id)) sendAttempt(ctx, state, id, call);
    else handleFailedAttempt(ctx, state, id, { ...call, mayHaveRun: true });
  },
  describe(state: ClientState) {
    const {
      callCount,
      attempts,
      answered,
      abandoned,
      rejections,
      lateReplies,
      blockedByBudget,
      blockedByBreaker,
      breaker,
    } = state;
    return {
      label: `${answered} of ${callCount} answered`,
      emphasis: 'filled',
      facts: [
        { name: 'waiting', value: String(Object.keys(state.calls).length) },
        { name: 'gave up', value: String(abandoned) },
        { name: 'requests sent', value: String(attempts) },
        { name: 'rejected', value: String(rejections) },
        { name: 'answered too late', value: String(lateReplies) },
        { name: 'retries not in the budget', value: String(blockedByBudget) },
        { name: 'breaker', value: `${breaker.mode}, stopped ${blockedByBreaker}` },
      ],
    };
  },
};
