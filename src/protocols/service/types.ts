import type { Context, Micros, Role } from '#/sim';
import type { BulkheadPolicy } from '../policies/bulkhead';
import type { CallerParams } from '../policies/caller';
import type { PoolPolicy } from '../policies/pool';
import type { ArrivalParams, Distribution } from './workload';

export interface Request {
  readonly call: string;
  /** The attempt number within the call, from 1. */
  readonly nth: number;
  /** The time left until the caller's deadline, or null if there is none. */
  readonly leftUs: Micros | null;
  readonly heavy: boolean;
}

/** A worker's query to the dependency. Job IDs restart after a crash, so `call` identifies stale replies. */
export type Lookup = { readonly job: string; readonly call: string };

export interface ServiceMessages {
  request: Request;
  answer: { readonly call: string };
  refusal: {
    readonly call: string;
    readonly nth: number;
    readonly job: string;
    readonly why: 'full' | 'late';
  };
  lookup: Lookup;
  found: Lookup;
}

export interface ServiceParams extends CallerParams, ArrivalParams, BulkheadPolicy {
  /** The percentage of calls that are heavy. */
  readonly heavyPercent: number;
  /** The ID of a client whose calls are all heavy, or the empty string. */
  readonly heavyClient: string;
  /** The timeout of one attempt. */
  readonly timeoutUs: number;
  /** The deadline of a whole call, including retries and backoff. 0 disables it. */
  readonly deadlineUs: number;
  readonly workers: number;
  /** The queue capacity. */
  readonly room: number;
  readonly order: PoolPolicy['order'];
  readonly shedsLate: boolean;
  readonly workUs: number;
  readonly workShape: Distribution;
  readonly slowdown: number;
  /** How many times longer heavy work takes. */
  readonly heavyTimes: number;
  /** Makes the service reject every request. */
  readonly refusesAll: boolean;
}

export const DEFAULT_PARAMS: ServiceParams = {
  arrivals: 'open',
  callsPerSecond: 15,
  users: 10,
  thinkUs: 500_000,
  heavyPercent: 0,
  heavyClient: '',
  timeoutUs: 400_000,
  deadlineUs: 0,
  retries: 2,
  backOff: 'full jitter',
  retryPauseUs: 100_000,
  retryCapUs: 2_000_000,
  budget: false,
  budgetPercent: 10,
  budgetBurst: 10,
  breaker: false,
  breakerWindow: 20,
  breakerFailures: 10,
  breakerOpenUs: 1_000_000,
  breakerProbes: 2,
  workers: 2,
  room: 20,
  order: 'first in, first out',
  shedsLate: false,
  workUs: 80_000,
  workShape: 'exponential',
  slowdown: 1,
  heavyTimes: 10,
  layout: 'shared',
  heavyWorkers: 1,
  refusesAll: false,
};

export type ServiceContext = Context<ServiceMessages, ServiceParams>;
export type ServiceRole<State> = Role<State, ServiceMessages, ServiceParams>;
