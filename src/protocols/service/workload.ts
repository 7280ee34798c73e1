/**
 * Generates calls and work durations. An `open` workload is a Poisson process, independent of earlier calls.
 * A `regular` one is open too, but its calls come at equal intervals, so that light traffic has no chance bursts.
 * A `closed` workload has a fixed number of users, each of whom thinks, calls, and waits for the result
 * before thinking again. With `none`, there are only the scenario's own calls, and the run ends with them.
 */

import { type Context, type Latency, type Micros, sampleLatency } from '#/engine/sim';
import { second } from '#/engine/units';

export const DISTRIBUTIONS = ['constant', 'uniform', 'exponential', 'long-tailed'] as const;
export type Distribution = (typeof DISTRIBUTIONS)[number];

/**
 * Returns a distribution with the given mean. The long-tailed one is a Pareto distribution with shape 1.5,
 * whose mean is three times its minimum (about 2 % less once truncated).
 */
export function createDistribution(distribution: Distribution, meanUs: Micros): Latency {
  if (distribution === 'constant') return { profile: distribution, us: meanUs };
  if (distribution === 'uniform') return { profile: distribution, minUs: 0, maxUs: 2 * meanUs };
  if (distribution === 'exponential') return { profile: distribution, minUs: 0, meanUs };
  return { profile: distribution, minUs: Math.round(meanUs / 3) };
}

/**
 * Samples a duration. `ctx.choose` has only 2^20 outcomes, too few for a long tail, so its result is used as
 * a seed and combined with `sampleIndex`, which must be different on each call.
 */
export const sampleDurationUs = (
  ctx: Pick<Context, 'choose'>,
  latency: Latency,
  sampleIndex: number,
): Micros =>
  latency.profile === 'constant'
    ? latency.us
    : sampleLatency(latency, ctx.choose(1 << 20), 0, 0, sampleIndex);

export const ARRIVAL_MODES = ['open', 'regular', 'closed', 'none'] as const;

export interface ArrivalParams {
  readonly arrivals: (typeof ARRIVAL_MODES)[number];
  /** The arrival rate of an open or regular workload. */
  readonly callsPerSecond: number;
  /** The number of users in a closed workload, and their mean think time. */
  readonly users: number;
  readonly thinkUs: number;
}

type ArrivalContext = Pick<
  Context<unknown, ArrivalParams>,
  'params' | 'after' | 'choose' | 'monotonic' | 'record'
>;

/** Whether calls arrive at a rate of their own, whatever becomes of earlier ones. */
export const hasArrivalRate = ({ arrivals, callsPerSecond }: ArrivalParams): boolean =>
  (arrivals === 'open' || arrivals === 'regular') && callsPerSecond > 0;

export const isGenerating = (params: ArrivalParams): boolean =>
  params.arrivals === 'closed' || hasArrivalRate(params);

export interface ArrivalState {
  /** Users who are thinking or waiting. */
  activeUsers: number;
  sampleCount: number;
  /** When the next arrival is due, on the monotonic clock. */
  dueAtUs: Micros;
}

const ARRIVAL_TIMER = 'next call';
const THINK_TIMER = 'think time';
/** A closed or idle workload checks regularly for parameter changes. */
const POLL_TIMER = 'check for new calls';
const POLL_INTERVAL_US = 1_000_000;

export const isPollTimer = (name: string): boolean => name === POLL_TIMER;

/** Recorded when an arrival is late because its node was paused or slowed. The value is the delay. */
export const PAUSE_EFFECT = 'workload paused';

export const ID_BLOCK_SIZE = 10_000;

/**
 * Picks a random base for IDs after a restart, so that a reply to a call from before the crash cannot match a
 * new call. `../cascade/meter.ts` finds the base in the trace, and relies on this being the node's first random
 * choice after a restart.
 */
export const chooseIdBase = (ctx: Pick<Context, 'choose'>): number =>
  ID_BLOCK_SIZE * (1 + ctx.choose(1 << 20));

function startThinking(ctx: ArrivalContext, state: ArrivalState, user: number): void {
  const thinkTime = createDistribution('exponential', ctx.params.thinkUs);
  ctx.after(`${THINK_TIMER}: ${user}`, sampleDurationUs(ctx, thinkTime, state.sampleCount++), user);
}

function scheduleArrival(ctx: ArrivalContext, state: ArrivalState): void {
  const { arrivals, callsPerSecond: rate } = ctx.params;
  if (arrivals === 'none') return;
  const isOpen = hasArrivalRate(ctx.params);
  const delayUs = isOpen
    ? sampleDurationUs(
        ctx,
        createDistribution(arrivals === 'regular' ? 'constant' : 'exponential', Math.round(second / rate)),
        state.sampleCount++,
      )
    : POLL_INTERVAL_US;
  state.dueAtUs = ctx.monotonic() + delayUs;
  ctx.after(isOpen ? ARRIVAL_TIMER : POLL_TIMER, delayUs);
}

function addUsers(ctx: ArrivalContext, state: ArrivalState): void {
  if (ctx.params.arrivals !== 'closed') return;
  while (state.activeUsers < ctx.params.users) startThinking(ctx, state, state.activeUsers++);
}

export function startArrivals(ctx: ArrivalContext): ArrivalState {
  const state: ArrivalState = { activeUsers: 0, sampleCount: 0, dueAtUs: 0 };
  addUsers(ctx, state);
  scheduleArrival(ctx, state);
  return state;
}

/**
 * Handles a workload timer, and returns false for any other timer.
 * @param startCall Receives the user's number, or null in an open workload.
 */
export function handleArrivalTimer(
  ctx: ArrivalContext,
  state: ArrivalState,
  timer: { readonly name: string; readonly data: unknown },
  startCall: (user: number | null) => void,
): boolean {
  if (timer.name === ARRIVAL_TIMER || timer.name === POLL_TIMER) {
    const lateUs = ctx.monotonic() - state.dueAtUs;
    if (lateUs > 0) ctx.record({ kind: 'effect', name: PAUSE_EFFECT, value: lateUs });
    if (hasArrivalRate(ctx.params)) startCall(null);
    addUsers(ctx, state);
    scheduleArrival(ctx, state);
    return true;
  }
  if (!timer.name.startsWith(THINK_TIMER)) return false;
  if (retainUser(ctx, state)) startCall(timer.data as number);
  return true;
}

/**
 * Returns true if a user may continue. If there are more users than configured, removes this one and returns
 * false.
 */
function retainUser(ctx: ArrivalContext, state: ArrivalState): boolean {
  const targetUsers = ctx.params.arrivals === 'closed' ? ctx.params.users : 0;
  if (state.activeUsers <= targetUsers) return true;
  state.activeUsers--;
  return false;
}

/** Starts a user's next think time after their call has ended. */
export function releaseUser(ctx: ArrivalContext, state: ArrivalState, user: number | null): void {
  if (user !== null && retainUser(ctx, state)) startThinking(ctx, state, user);
}
