/**
 * The tier role. A request waits for a worker, which does its own work and then blocks on a call to the next
 * tier. The last tier, the database, calls nothing.
 */

import { depositToken } from '#/engine/policies/budget';
import {
  type CallerState,
  createCallerState,
  getBreakerGeneration,
  getBudgetPolicy,
  planRetry,
  reportToBreaker,
  spendRetryToken,
  tryAcquireBreakerPermit,
} from '#/engine/policies/caller';
import { createDeadline, getAttemptTimeoutUs, isExpired } from '#/engine/policies/deadline';
import {
  admitJob,
  createPool,
  finishJob,
  type Pool,
  type Job as PoolJob,
  type PoolPolicy,
  startJobs,
} from '#/engine/policies/pool';
import type { Message, NodeId } from '#/engine/sim';
import { chooseIdBase, createDistribution, sampleDurationUs } from '../service/workload';
import { BACKOFF_TIMER, isRetry, sendRequest, TIMEOUT_TIMER, WORK_TIMER } from './calls';
import type {
  CascadeContext,
  CascadeMessages,
  CascadeParams,
  CascadeRole,
  ReplyKind,
  Request,
} from './types';

/** A request at this tier, with the state of its worker's call to the next tier. */
export interface Job extends PoolJob<number> {
  readonly from: NodeId;
  readonly call: number;
  readonly attempt: number;
  readonly servesRetry: boolean;
  /** Attempts of the downstream call; 0 while the worker does its own work. */
  attempts: number;
  lastDelayUs: number;
  isAwaitingReply: boolean;
  /** True once an attempt has timed out or failed in a way that leaves open whether the work was done. */
  mayHaveRun: boolean;
  /**
   * The circuit breaker's generation (see `policies/breaker`) when the latest attempt was sent, so that
   * outdated results can be ignored. Null if the breaker was disabled.
   */
  breakerGeneration: number | null;
}

export interface TierState extends CallerState {
  /** The tier to call, and the number of tiers below that one. Null and −1 for the database. */
  readonly next: NodeId | null;
  readonly tiersBelowNext: number;
  pool: Pool<Job>;
  /** Job IDs run from `idBase + 1` to `lastId`. */
  lastId: number;
  readonly idBase: number;
  /** The number of downstream calls, their total attempts, and the highest limit on attempts per call so far. */
  callCount: number;
  attempts: number;
  maxAttempts: number;
  /** The number of jobs that ended with a rejection or failure. */
  failed: number;
  /** Replies to attempts that had already timed out. */
  lateReplies: number;
  /** True once `SLOWDOWN_EFFECT` is recorded. */
  hasBeenSlow: boolean;
}

/** Recorded when the database first starts a job while slowed down. */
export const SLOWDOWN_EFFECT = 'slow job';

function createState(ctx: CascadeContext, idBase: number): TierState {
  const tiers = ctx.nodes('tier');
  const index = tiers.indexOf(ctx.self);
  return {
    next: tiers[index + 1] ?? null,
    tiersBelowNext: tiers.length - index - 2,
    pool: createPool(ctx.monotonic()),
    ...createCallerState(ctx.params),
    lastId: idBase,
    idBase,
    callCount: 0,
    attempts: 0,
    maxAttempts: 1,
    failed: 0,
    lateReplies: 0,
    hasBeenSlow: false,
  };
}

const getPoolPolicy = (params: CascadeParams, { next }: TierState): PoolPolicy => ({
  workers: next === null ? params.databaseWorkers : params.workers,
  queueCapacity: params.queueCapacity,
  order: params.order,
  shedsExpired: params.shedsExpired,
  minRemainingUs: params.minRemainingUs,
});

const sendReply = (ctx: CascadeContext, kind: ReplyKind, { from, call, attempt, id }: Job): void =>
  ctx.send(from, kind, { call, attempt, job: id });

/** Starts queued jobs on idle workers. */
function dispatchJobs(ctx: CascadeContext, state: TierState): void {
  const { params } = ctx;
  const { started, shed } = startJobs(state.pool, getPoolPolicy(params, state), ctx.monotonic());
  for (const job of shed) sendReply(ctx, 'rejection', job);
  if (state.next === null && started.length > 0 && params.slowdown > 1 && !state.hasBeenSlow) {
    state.hasBeenSlow = true;
    ctx.record({ kind: 'effect', name: SLOWDOWN_EFFECT });
  }
  for (const { id } of started) {
    const meanUs = state.next === null ? Math.round(params.databaseWorkUs * params.slowdown) : params.workUs;
    ctx.after(
      WORK_TIMER + id,
      sampleDurationUs(ctx, createDistribution(params.workDistribution, meanUs), id),
      id,
    );
  }
}

/** Replies to the caller and frees the worker. */
function endJob(ctx: CascadeContext, state: TierState, job: Job, kind: ReplyKind): void {
  if (finishJob(state.pool, job.id, ctx.monotonic()) === undefined) return;
  if (kind !== 'answer') state.failed++;
  sendReply(ctx, kind, job);
  dispatchJobs(ctx, state);
}

/** Fails a job: with `rejection` if it certainly had no effect, and with `failure` otherwise. */
const giveUp = (ctx: CascadeContext, state: TierState, job: Job): void =>
  endJob(ctx, state, job, job.mayHaveRun ? 'failure' : 'rejection');

function sendAttempt(ctx: CascadeContext, state: TierState, job: Job): void {
  const { params } = ctx;
  const now = ctx.monotonic();
  if (state.next === null || isExpired(job.deadline, now)) return giveUp(ctx, state, job);
  if (!tryAcquireBreakerPermit(ctx, state)) return giveUp(ctx, state, job);
  job.breakerGeneration = getBreakerGeneration(ctx, state);
  const timeoutUs = params.timeoutUs + state.tiersBelowNext * params.timeoutStepUs;
  const attemptTimeoutUs = getAttemptTimeoutUs(timeoutUs, job.deadline, now);
  state.attempts++;
  job.isAwaitingReply = true;
  const request = { call: job.id, attempt: job.attempts };
  sendRequest(ctx, state.next, isRetry(job) ? { ...request, servesRetry: true } : request, attemptTimeoutUs);
}

/** Starts the downstream call, once the worker has done its own work. */
function callNextTier(ctx: CascadeContext, state: TierState, job: Job): void {
  state.callCount++;
  if (ctx.params.budget) state.budget = depositToken(state.budget, getBudgetPolicy(ctx.params));
  job.attempts = 1;
  sendAttempt(ctx, state, job);
}

function handleFailedAttempt(ctx: CascadeContext, state: TierState, job: Job): void {
  job.isAwaitingReply = false;
  reportToBreaker(ctx, state, job.breakerGeneration, 'failure');
  state.maxAttempts = Math.max(state.maxAttempts, ctx.params.retries + 1);
  const retry = planRetry(ctx, job, job.deadline);
  if (retry === null || !spendRetryToken(ctx, state)) return giveUp(ctx, state, job);
  job.attempts = retry.attempts;
  job.lastDelayUs = retry.lastDelayUs;
  ctx.after(BACKOFF_TIMER + job.id, retry.lastDelayUs, job.id);
}

function handleReply(ctx: CascadeContext, state: TierState, job: Job, kind: ReplyKind): void {
  if (kind === 'answer') {
    reportToBreaker(ctx, state, job.breakerGeneration, 'success');
    return endJob(ctx, state, job, 'answer');
  }
  if (kind === 'failure') job.mayHaveRun = true;
  handleFailedAttempt(ctx, state, job);
}

function handleTimeout(ctx: CascadeContext, state: TierState, job: Job): void {
  job.mayHaveRun = true;
  handleFailedAttempt(ctx, state, job);
}

function handleRequest(
  ctx: CascadeContext,
  state: TierState,
  from: NodeId,
  { call, attempt, servesRetry = false, remainingUs }: Request,
): void {
  const arrivedUs = ctx.monotonic();
  const job: Job = {
    id: ++state.lastId,
    arrivedUs,
    deadline: createDeadline(arrivedUs, remainingUs ?? null),
    from,
    call,
    attempt,
    servesRetry,
    attempts: 0,
    lastDelayUs: 0,
    isAwaitingReply: false,
    mayHaveRun: false,
    breakerGeneration: null,
  };
  const policy = getPoolPolicy(ctx.params, state);
  const isClosed = ctx.params.rejectsAll && ctx.self === ctx.nodes('tier')[0];
  if (
    admitJob(state.pool, isClosed ? { ...policy, workers: 0, queueCapacity: 0 } : policy, job) !== 'admitted'
  )
    sendReply(ctx, 'rejection', job);
  dispatchJobs(ctx, state);
}

function onMessage(
  ctx: CascadeContext,
  state: TierState,
  { from, kind, body }: Message<CascadeMessages>,
): void {
  if (kind === 'request') return handleRequest(ctx, state, from, body);
  const { call, attempt } = body;
  const job = state.pool.running[call];
  if (job === undefined || !job.isAwaitingReply || job.attempts !== attempt) {
    if (kind === 'answer') state.lateReplies++;
    return;
  }
  ctx.cancel(TIMEOUT_TIMER + call);
  handleReply(ctx, state, job, kind);
}

export const tier: CascadeRole<TierState> = {
  init: (ctx) => createState(ctx, 0),
  onRecover: (ctx) => createState(ctx, chooseIdBase(ctx)),
  onMessage,
  onTimer(ctx, state, { data }) {
    const job = state.pool.running[data as number];
    if (job === undefined) return;
    if (job.isAwaitingReply) handleTimeout(ctx, state, job);
    else if (job.attempts > 0) sendAttempt(ctx, state, job);
    else if (state.next === null) endJob(ctx, state, job, 'answer');
    else callNextTier(ctx, state, job);
  },
  describe({ pool, next, failed }: TierState) {
    const blockedCount = Object.values(pool.running).filter(({ attempts }) => attempts > 0).length;
    return {
      label: `${pool.busy} at work, ${pool.queue.length} waiting`,
      facts: [
        ...(next === null ? [] : [{ name: `waiting for ${next}`, value: String(blockedCount) }]),
        { name: 'arrived', value: String(pool.arrived) },
        { name: 'finished', value: String(pool.finished) },
        { name: 'of these, not done', value: String(failed) },
        { name: 'rejected, queue full', value: String(pool.rejectedFull) },
        { name: 'rejected, too late', value: String(pool.rejectedLate) },
      ],
    };
  },
};
