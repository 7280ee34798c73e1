/** The parameters of the service protocol, and their defaults. */

import type { BulkheadPolicy } from '#/engine/policies/bulkhead';
import type { CallerParams } from '#/engine/policies/caller';
import type { PoolPolicy } from '#/engine/policies/pool';
import type { ArrivalParams, Distribution } from './workload';

export interface ServiceParams extends CallerParams, ArrivalParams, BulkheadPolicy {
  /** The percentage of calls that are heavy. */
  readonly heavyPercent: number;
  /** The ID of a client whose calls are all heavy, or the empty string. */
  readonly heavyClient: string;
  /** The timeout of one attempt. */
  readonly timeoutUs: number;
  /** The deadline of a whole call, including retries and backoff. 0 disables it. */
  readonly deadlineUs: number;
  /** How much the wait of the `phones` role grows after each failure. A `client` always doubles it. */
  readonly backoffGrowthPercent: number;
  /** A phone that has lost its connection waits for a random part of this time before its first call. */
  readonly firstCallJitterUs: number;
  readonly workers: number;
  readonly queueCapacity: number;
  readonly order: PoolPolicy['order'];
  readonly shedsExpired: boolean;
  readonly workUs: number;
  readonly workDistribution: Distribution;
  readonly slowdown: number;
  /** How many times longer heavy work takes. */
  readonly heavyFactor: number;
  /** How long a worker waits for the dependency before it rejects the request. 0 waits forever. */
  readonly lookupTimeoutUs: number;
  /** Makes the service reject every request. */
  readonly rejectsAll: boolean;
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
  backoff: 'full jitter',
  backoffBaseUs: 100_000,
  backoffCapUs: 2_000_000,
  backoffGrowthPercent: 100,
  firstCallJitterUs: 0,
  budget: false,
  budgetPercent: 10,
  budgetBurst: 10,
  breaker: false,
  breakerWindow: 20,
  breakerFailures: 10,
  breakerOpenUs: 1_000_000,
  breakerProbes: 2,
  workers: 2,
  queueCapacity: 20,
  order: 'first in, first out',
  shedsExpired: false,
  workUs: 80_000,
  workDistribution: 'exponential',
  slowdown: 1,
  heavyFactor: 10,
  lookupTimeoutUs: 0,
  layout: 'shared',
  heavyWorkers: 1,
  rejectsAll: false,
};
