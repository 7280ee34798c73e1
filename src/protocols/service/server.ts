/** The service role: a bounded queue and a pool of workers, optionally split by a bulkhead. */

import type { NodeId } from '#/sim';
import { createGauge, type GetGauge, type WorkerState } from '../meter';
import {
  type Compartment,
  type Compartments,
  createCompartments,
  getCompartmentPolicy,
  selectCompartment,
} from '../policies/bulkhead';
import { createDeadline } from '../policies/deadline';
import { admitJob, finishJob, type Job, type Pool, type PoolPolicy, startJobs } from '../policies/pool';
import { paramsOf, stateOf } from '../selectors';
import { sendLookup } from './dependency';
import type { Request, ServiceContext, ServiceParams, ServiceRole } from './types';
import { sampleDurationUs, withMean } from './workload';

/** A job's caller and compartment. */
interface JobOrigin extends Pick<Request, 'call' | 'nth' | 'heavy'> {
  readonly from: NodeId;
  readonly pool: Compartment;
}

export interface ServerState {
  pools: Compartments;
  /** By job ID. */
  origins: Record<string, JobOrigin>;
  requests: number;
}

function getPoolPolicy(params: ServiceParams, compartment: Compartment): PoolPolicy {
  const policy: PoolPolicy = {
    workers: params.refusesAll ? 0 : params.workers,
    queueCapacity: params.refusesAll ? 0 : params.room,
    order: params.order,
    shedsLate: params.shedsLate,
  };
  return getCompartmentPolicy(policy, params, compartment);
}

function rejectJob(ctx: ServiceContext, state: ServerState, job: Job, reason: 'full' | 'late'): void {
  const origin = state.origins[job.id];
  delete state.origins[job.id];
  if (origin !== undefined)
    ctx.send(origin.from, 'refusal', { call: origin.call, nth: origin.nth, job: job.id, why: reason });
}

/** Starts queued jobs on a compartment's idle workers. */
function dispatchJobs(ctx: ServiceContext, state: ServerState, compartment: Compartment): void {
  const { workUs, workShape, slowdown, heavyTimes } = ctx.params;
  const { started, shed } = startJobs(
    state.pools[compartment],
    getPoolPolicy(ctx.params, compartment),
    ctx.monotonic(),
  );
  for (const job of shed) rejectJob(ctx, state, job, 'late');
  for (const { id } of started) {
    const origin = state.origins[id];
    if (origin?.heavy && sendLookup(ctx, { job: id, call: origin.call })) continue;
    const multiplier = slowdown * (origin?.heavy ? heavyTimes : 1);
    const meanUs = Math.round(workUs * multiplier);
    ctx.after(id, sampleDurationUs(ctx, withMean(workShape, meanUs), Number(id.split(' ')[1])));
  }
}

/** Replies to the caller and frees the worker. */
function completeJob(ctx: ServiceContext, state: ServerState, id: string): void {
  const origin = state.origins[id];
  if (origin === undefined || !finishJob(state.pools[origin.pool], id, ctx.monotonic())) return;
  delete state.origins[id];
  ctx.send(origin.from, 'answer', { call: origin.call });
  dispatchJobs(ctx, state, origin.pool);
}

export const server: ServiceRole<ServerState> = {
  init: (ctx): ServerState => ({ pools: createCompartments(ctx.monotonic()), origins: {}, requests: 0 }),
  onMessage(ctx, state, message) {
    if (message.kind === 'found') {
      const { job, call } = message.body;
      if (state.origins[job]?.call === call) completeJob(ctx, state, job);
      return;
    }
    if (message.kind !== 'request') return;
    const { call, nth, leftUs, heavy } = message.body;
    const arrivedUs = ctx.monotonic();
    const job = { id: `job ${++state.requests}`, arrivedUs, deadline: createDeadline(arrivedUs, leftUs) };
    const pool = selectCompartment(ctx.params, heavy);
    state.origins[job.id] = { from: message.from, call, nth, heavy, pool };
    const admission = admitJob(state.pools[pool], getPoolPolicy(ctx.params, pool), job);
    if (admission !== 'admitted') rejectJob(ctx, state, job, admission);
    dispatchJobs(ctx, state, pool);
  },
  onTimer: (ctx, state, { name }) => completeJob(ctx, state, name),
  describe({ pools }: ServerState) {
    const allPools = Object.values(pools);
    const sum = (count: (pool: Pool) => number): string =>
      String(allPools.reduce((total, pool) => total + count(pool), 0));
    return {
      label: `${sum((pool) => pool.busy)} at work, ${sum((pool) => pool.queue.length)} waiting`,
      facts: [
        { name: 'arrived', value: sum((pool) => pool.arrived) },
        { name: 'finished', value: sum((pool) => pool.finished) },
        { name: 'finished too late', value: sum((pool) => pool.wasted) },
        { name: 'rejected, queue full', value: sum((pool) => pool.rejectedFull) },
        { name: 'rejected, too late', value: sum((pool) => pool.rejectedLate) },
      ],
    };
  },
};

/** Returns the state of each worker in a compartment, with blocked workers first. */
function getWorkerStates(
  { pools, origins }: ServerState,
  compartment: Compartment,
  count: number,
): WorkerState[] {
  const jobs = Object.keys(pools[compartment].running);
  const blockedCount = jobs.filter((id) => origins[id]?.heavy).length;
  return Array.from({ length: Math.max(count, jobs.length) }, (_, i) =>
    i < blockedCount ? 'held' : i < jobs.length ? 'working' : 'idle',
  );
}

/** Includes compartments of a previous layout until they have drained. */
function getAllWorkerStates(state: ServerState, params: ServiceParams): (WorkerState | null)[] {
  const activeCompartments: readonly Compartment[] = params.layout === 'split' ? ['quick', 'heavy'] : ['all'];
  const groups = (['all', 'quick', 'heavy'] as const)
    .map((compartment) =>
      getWorkerStates(
        state,
        compartment,
        activeCompartments.includes(compartment) ? getPoolPolicy(params, compartment).workers : 0,
      ),
    )
    .filter((group) => group.length > 0);
  return groups.flatMap((group, i) => (i === 0 ? group : [null, ...group]));
}

export const getServiceGauge: GetGauge = (view, id) => {
  const { nodes } = view;
  const params = paramsOf<ServiceParams>(view);
  const node = nodes.find((n) => n.id === id);
  const state = stateOf<ServerState>(node);
  if (node?.role !== 'service' || state === null) return null;
  // Each of the two compartments has the full queue capacity.
  const queueCapacity = params.room * (params.layout === 'split' ? 2 : 1);
  const gauge = createGauge(Object.values(state.pools), params.workers, queueCapacity);
  // Individual workers are shown only if a dependency can block them.
  return nodes.some(({ role }) => role === 'dependency')
    ? { ...gauge, workerStates: getAllWorkerStates(state, params) }
    : gauge;
};
