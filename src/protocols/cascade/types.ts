import type { CallerParams } from '#/engine/policies/caller';
import type { PoolPolicy } from '#/engine/policies/pool';
import type { Context, Micros, Role } from '#/engine/sim';
import type { ArrivalParams, Distribution } from '../service/workload';

export interface Request {
  /** The caller's call ID, and the attempt number within that call, from 1. */
  readonly call: number;
  readonly attempt: number;
  /** Set if the caller works for a retry from a tier above it, or from a user. */
  readonly servesRetry?: boolean;
  /** How long the caller will wait for this attempt. Sent only if deadline propagation is enabled. */
  readonly remainingUs?: Micros;
}

export interface Reply {
  readonly call: number;
  readonly attempt: number;
  /** The job ID that the callee assigned to the request. */
  readonly job: number;
}

/** Bodies are kept small, because a run can have a million messages. */
export interface CascadeMessages {
  request: Request;
  /** The work was done. */
  answer: Reply;
  /** The work was certainly not done. */
  rejection: Reply;
  /** The callee gave up and does not know whether the work was done. */
  failure: Reply;
}

export type ReplyKind = Exclude<keyof CascadeMessages, 'request'>;

/** Parameters apply to all tiers alike. Of the tiers' retry parameters, only the backoff also applies to users. */
export interface CascadeParams extends CallerParams, ArrivalParams {
  /** The timeout of one user attempt. */
  readonly userTimeoutUs: number;
  readonly userRetries: number;
  /** The deadline of a whole user call, including retries and backoff. 0 disables it. */
  readonly deadlineUs: number;
  /** Workers and mean work time of every tier but the last, which is the database. */
  readonly workers: number;
  readonly workUs: number;
  readonly databaseWorkers: number;
  readonly databaseWorkUs: number;
  readonly workDistribution: Distribution;
  /** A multiplier on the database's work time. */
  readonly slowdown: number;
  /** The queue capacity of each tier. */
  readonly queueCapacity: number;
  readonly order: PoolPolicy['order'];
  /** The timeout of the tier above the database. Each tier further up waits `timeoutStepUs` longer. */
  readonly timeoutUs: number;
  readonly timeoutStepUs: number;
  /** Makes each request carry the time that its caller will still wait. */
  readonly propagatesDeadline: boolean;
  /** Makes tiers reject requests whose deadline has passed. */
  readonly shedsExpired: boolean;
  /** With `shedsExpired`, queued requests with less time left than this are rejected too. */
  readonly minRemainingUs: number;
  /** Makes the first tier reject every request. */
  readonly rejectsAll: boolean;
}

export const DEFAULT_PARAMS: CascadeParams = {
  arrivals: 'open',
  callsPerSecond: 2_000,
  users: 1_000,
  thinkUs: 500_000,
  userTimeoutUs: 1_000_000,
  userRetries: 0,
  deadlineUs: 0,
  workers: 240,
  workUs: 2_000,
  databaseWorkers: 20,
  databaseWorkUs: 6_000,
  workDistribution: 'exponential',
  slowdown: 1,
  queueCapacity: 500,
  order: 'first in, first out',
  timeoutUs: 50_000,
  timeoutStepUs: 100_000,
  retries: 2,
  backoff: 'exponential',
  backoffBaseUs: 20_000,
  backoffCapUs: 1_000_000,
  budget: false,
  budgetPercent: 10,
  budgetBurst: 100,
  breaker: false,
  breakerWindow: 100,
  breakerFailures: 50,
  breakerOpenUs: 1_000_000,
  breakerProbes: 5,
  propagatesDeadline: false,
  shedsExpired: false,
  minRemainingUs: 0,
  rejectsAll: false,
};

export type CascadeContext = Context<CascadeMessages, CascadeParams>;
export type CascadeRole<State> = Role<State, CascadeMessages, CascadeParams>;
