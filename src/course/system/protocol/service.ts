/** A service or a database. A request waits for a worker, which does its own work and then makes each call in turn. */

import { depositToken } from '#/engine/policies/budget';
import {
  type CallerParams,
  type CallerState,
  createCallerState,
  getBreakerGeneration,
  getBudgetPolicy,
  planRetry,
  reportToBreaker,
  spendRetryToken,
  tryAcquireBreakerPermit,
} from '#/engine/policies/caller';
import {
  admitJob,
  createPool,
  finishJob,
  type Pool,
  type Job as PoolJob,
  type PoolPolicy,
  startJobs,
} from '#/engine/policies/pool';
import type { NodeId } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { type Call, getPart, listCallsFrom, listFallbacks, type Part, type System } from '../system';
import {
  createAttempt,
  createBalancer,
  createTimeouts,
  drawWorkUs,
  listReplicas,
  type RefCounter,
  sendReply,
  startRefs,
  startTimeout,
  type Timeouts,
  takeExpired,
} from './attempts';
import { getPrefetch } from './queue';
import {
  type Ending,
  type Reply,
  type Request,
  type SystemContext,
  type SystemRole,
  type Tracer,
  USER_CALL,
} from './types';

/** The settings of every call's backoff, retry budget and circuit breaker. */
export const CALL_POLICY = {
  backoff: 'full jitter',
  backoffBaseUs: 50 * ms,
  backoffCapUs: second,
  budgetPercent: 10,
  budgetBurst: 10,
  breakerWindow: 20,
  breakerFailures: 10,
  breakerOpenUs: 5 * second,
  breakerProbes: 1,
} as const;

const POLL_TIMER = 'poll';
/** How often a consumer tells its queues how much room it has. Each reply does so too. */
const POLL_INTERVAL_US = 250 * ms;

interface Step {
  readonly call: Call;
  readonly callIndex: number;
  /** How many of the following steps stand in for this one's cache. A hit skips them. */
  readonly fallbackCount: number;
  /** By the index of the request's kind. */
  readonly isSkipped: readonly boolean[];
  readonly params: CallerParams;
  readonly pickReplica: ReturnType<typeof createBalancer>;
}

interface Job {
  readonly from: NodeId;
  readonly request: Request;
  /** −1 until the job's own work is done. */
  step: number;
  attempts: number;
  lastDelayUs: number;
  breakerGeneration: number | null;
  /** The cache that missed, and the step after which it is filled. */
  miss: { readonly cache: NodeId; readonly lastStep: number } | null;
}

interface StepState extends CallerState {
  readonly timeouts: Timeouts;
  openCalls: number;
  turn: number;
}

interface ServiceState extends RefCounter {
  readonly pool: Pool<PoolJob<number>>;
  /** By the ref of their request. */
  readonly jobs: Record<number, Job>;
  /** For each attempt that awaits its reply, the ref of its job. */
  readonly open: Record<number, number>;
  readonly steps: readonly StepState[];
  /** By the index of a call, the jobs that came through it. */
  readonly jobCounts: number[];
}

/** Lists the calls that a part makes itself: its own, each followed by those that stand in for a cache. */
export const listSentCalls = (system: System, part: Part): Call[] =>
  listCallsFrom(system, part.id).flatMap((call) => [call, ...listFallbacks(system, call.to)]);

function listSteps(system: System, part: Part): Step[] {
  const createStep = (call: Call, skips: readonly string[]): Step => ({
    call,
    callIndex: system.calls.indexOf(call),
    fallbackCount: listFallbacks(system, call.to).length,
    isSkipped: system.kinds.map(({ id }) => skips.includes(id)),
    params: { ...CALL_POLICY, retries: call.retries, budget: call.hasBudget, breaker: call.hasBreaker },
    pickReplica: createBalancer(getPart(system, call.to)),
  });
  return listCallsFrom(system, part.id).flatMap((call) => [
    createStep(call, call.skips),
    ...listFallbacks(system, call.to).map((next) => createStep(next, [...call.skips, ...next.skips])),
  ]);
}

/** The policies read their settings from the context, and each call has its own. */
const withParams = (ctx: SystemContext, params: CallerParams) => ({
  self: ctx.self,
  params,
  monotonic: () => ctx.monotonic(),
  choose: (n: number) => ctx.choose(n),
  note: () => {},
});

export function createService(system: System, part: Part, tracer: Tracer | null): SystemRole<ServiceState> {
  const steps = listSteps(system, part);
  const poolPolicy: PoolPolicy = {
    workers: part.workers,
    queueCapacity: part.queueLimit,
    order: 'first in, first out',
    shedsExpired: false,
  };
  const subscriptions = system.calls.flatMap((call, index) => {
    const source = getPart(system, call.from);
    if (call.to !== part.id || source.type !== 'queue') return [];
    return { index, queue: listReplicas(source)[0] as NodeId, prefetch: getPrefetch(system, call) };
  });
  const pickOwnReplica = createBalancer(part);
  const getStep = (job: Job) => steps[job.step] as Step;
  const getStepState = (state: ServiceState, job: Job) => state.steps[job.step] as StepState;
  const setJobTimer = (ctx: SystemContext, ref: number, delayUs: number) => ctx.after(`${ref}`, delayUs, ref);

  function pollQueues(ctx: SystemContext, { jobCounts }: ServiceState): void {
    ctx.after(POLL_TIMER, POLL_INTERVAL_US);
    const isStandby = part.type === 'database' && pickOwnReplica(ctx, 0) !== ctx.self;
    if (isStandby || ctx.params.refusingPart === part.id) return;
    for (const { index, queue, prefetch } of subscriptions)
      ctx.send(queue, 'poll', { call: index, room: prefetch - (jobCounts[index] as number) });
  }

  function countJob({ jobCounts }: ServiceState, { call }: Request, change: number): void {
    if (call !== USER_CALL) (jobCounts[call] as number) += change;
  }

  function startQueuedJobs(ctx: SystemContext, state: ServiceState): void {
    for (const { id } of startJobs(state.pool, poolPolicy, ctx.monotonic()).started) {
      tracer?.onStarted(id, ctx.self);
      setJobTimer(ctx, id, drawWorkUs(ctx, part, id));
    }
  }

  function acceptRequest(ctx: SystemContext, state: ServiceState, from: NodeId, request: Request): void {
    const { ref } = request;
    if (ctx.params.refusingPart === part.id) return sendReply(ctx, tracer, from, ref, 'refusal');
    if (admitJob(state.pool, poolPolicy, { id: ref, arrivedUs: ctx.monotonic(), deadline: null }) === 'full')
      return sendReply(ctx, tracer, from, ref, 'rejection');
    countJob(state, request, 1);
    state.jobs[ref] = {
      from,
      request,
      step: -1,
      attempts: 0,
      lastDelayUs: 0,
      breakerGeneration: null,
      miss: null,
    };
    if (state.pool.busy < part.workers) startQueuedJobs(ctx, state);
    else tracer?.onQueued(ref, ctx.self);
  }

  function releaseWorker(ctx: SystemContext, state: ServiceState, job: Job): void {
    finishJob(state.pool, job.request.ref, ctx.monotonic());
    startQueuedJobs(ctx, state);
  }

  function endJob(ctx: SystemContext, state: ServiceState, job: Job, reply: Reply): void {
    delete state.jobs[job.request.ref];
    countJob(state, job.request, -1);
    sendReply(ctx, tracer, job.from, job.request.ref, reply);
    if (part.type !== 'loop') releaseWorker(ctx, state, job);
  }

  function startNextCall(ctx: SystemContext, state: ServiceState, job: Job): void {
    do job.step++;
    while (steps[job.step]?.isSkipped[job.request.kind]);
    if (job.miss && job.step > job.miss.lastStep) {
      ctx.send(job.miss.cache, 'fill', { key: job.request.key });
      job.miss = null;
    }
    if (job.step >= steps.length) return endJob(ctx, state, job, 'answer');
    const { call, params } = getStep(job);
    const stepState = getStepState(state, job);
    job.attempts = 1;
    job.lastDelayUs = 0;
    stepState.openCalls++;
    if (call.bulkhead > 0 && stepState.openCalls > call.bulkhead) return block(ctx, state, job, 'bulkhead');
    if (call.hasBudget) stepState.budget = depositToken(stepState.budget, getBudgetPolicy(params));
    sendAttempt(ctx, state, job);
  }

  function sendAttempt(ctx: SystemContext, state: ServiceState, job: Job): void {
    const { callIndex, params, pickReplica } = getStep(job);
    const stepState = getStepState(state, job);
    if (params.breaker) {
      const caller = withParams(ctx, params);
      if (!tryAcquireBreakerPermit(caller, stepState)) return block(ctx, state, job, 'breaker');
      job.breakerGeneration = getBreakerGeneration(caller, stepState);
    }
    const request = createAttempt(tracer, state, job.request, callIndex, job.attempts);
    state.open[request.ref] = job.request.ref;
    ctx.send(pickReplica(ctx, stepState.turn++), 'request', request);
    startTimeout(ctx, stepState.timeouts, request.ref);
  }

  function block(ctx: SystemContext, state: ServiceState, job: Job, policy: 'breaker' | 'bulkhead'): void {
    const { ref } = createAttempt(tracer, state, job.request, getStep(job).callIndex, job.attempts);
    tracer?.onEnded(ref, policy);
    failCall(ctx, state, job);
  }

  function failCall(ctx: SystemContext, state: ServiceState, job: Job): void {
    getStepState(state, job).openCalls--;
    job.miss = null;
    if (getStep(job).call.isOptional) startNextCall(ctx, state, job);
    else endJob(ctx, state, job, 'failure');
  }

  /** @param from The replica that replied, or null after a timeout. */
  function endAttempt(
    ctx: SystemContext,
    state: ServiceState,
    ref: number,
    ending: Ending,
    from: NodeId | null,
  ): void {
    const jobRef = state.open[ref];
    if (jobRef === undefined) return;
    delete state.open[ref];
    tracer?.onEnded(ref, ending);
    const job = state.jobs[jobRef] as Job;
    const { params, fallbackCount } = getStep(job);
    const stepState = getStepState(state, job);
    const isAnswered = ending === 'answer' || ending === 'miss';
    if (params.breaker) {
      const result = isAnswered ? 'success' : 'failure';
      reportToBreaker(withParams(ctx, params), stepState, job.breakerGeneration, result);
    }
    if (isAnswered) {
      stepState.openCalls--;
      if (ending === 'miss') job.miss = { cache: from as NodeId, lastStep: job.step + fallbackCount };
      else job.step += fallbackCount;
      return startNextCall(ctx, state, job);
    }
    const caller = withParams(ctx, params);
    const retry = planRetry(caller, job, null);
    if (retry === null || !spendRetryToken(caller, stepState)) return failCall(ctx, state, job);
    job.attempts = retry.attempts;
    job.lastDelayUs = retry.lastDelayUs;
    setJobTimer(ctx, jobRef, retry.lastDelayUs);
  }

  return {
    init(ctx) {
      if (subscriptions.length > 0) ctx.after(POLL_TIMER, 0);
      return {
        lastRef: startRefs(ctx),
        pool: createPool(ctx.monotonic()),
        jobs: {},
        open: {},
        jobCounts: system.calls.map(() => 0),
        steps: steps.map(({ call, params }, index) => ({
          ...createCallerState(params),
          timeouts: createTimeouts(index, call.timeoutMs),
          openCalls: 0,
          // Callers start at different replicas, so that they don't move in step.
          turn: ctx.choose(1024),
        })),
      };
    },
    onMessage(ctx, state, { from, kind, body }) {
      if (kind === 'request') acceptRequest(ctx, state, from, body);
      else if (kind !== 'fill' && kind !== 'poll') endAttempt(ctx, state, body.ref, kind, from);
    },
    onTimer(ctx, state, timer) {
      if (timer.name === POLL_TIMER) return pollQueues(ctx, state);
      const data = timer.data as number | { timeouts: number };
      if (typeof data !== 'number') {
        const { timeouts } = state.steps[data.timeouts] as StepState;
        for (const ref of takeExpired(ctx, timeouts, state.open))
          endAttempt(ctx, state, ref, 'timeout', null);
        return;
      }
      const job = state.jobs[data] as Job;
      if (job.step >= 0) return sendAttempt(ctx, state, job);
      if (part.type === 'loop') releaseWorker(ctx, state, job);
      startNextCall(ctx, state, job);
    },
  };
}
