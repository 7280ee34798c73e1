/**
 * The retry, budget and circuit breaker steps shared by every role that calls another node.
 * The role itself sends the messages and sets the timers.
 */

import type { Context } from '#/engine/sim';
import { type Breaker, type BreakerPolicy, CLOSED_BREAKER, recordResult, requestPermission } from './breaker';
import { type Budget, type BudgetPolicy, createBudget, withdrawToken } from './budget';
import { type Deadline, isExpired } from './deadline';
import { type BackoffKind, decideRetry, type RetryState } from './retry';

export interface CallerParams {
  readonly retries: number;
  readonly backoff: BackoffKind;
  readonly backoffBaseUs: number;
  readonly backoffCapUs: number;
  /** Enables the retry budget. */
  readonly budget: boolean;
  readonly budgetPercent: number;
  readonly budgetBurst: number;
  /** Enables the circuit breaker. */
  readonly breaker: boolean;
  readonly breakerWindow: number;
  readonly breakerFailures: number;
  readonly breakerOpenUs: number;
  readonly breakerProbes: number;
}

export interface CallerState {
  budget: Budget;
  breaker: Breaker;
  /** Attempts that the breaker did not allow. */
  blockedByBreaker: number;
  /** Retries for which the budget had no token. */
  blockedByBudget: number;
}

type CallerContext = Pick<
  Context<unknown, CallerParams>,
  'self' | 'params' | 'monotonic' | 'choose' | 'note'
>;

export const getBudgetPolicy = (params: CallerParams): BudgetPolicy => ({
  percent: params.budgetPercent,
  burst: params.budgetBurst,
});

const getBreakerPolicy = (params: CallerParams): BreakerPolicy => ({
  window: params.breakerWindow,
  failures: params.breakerFailures,
  openUs: params.breakerOpenUs,
  probes: params.breakerProbes,
});

export const createCallerState = (params: CallerParams): CallerState => ({
  budget: createBudget(getBudgetPolicy(params)),
  breaker: CLOSED_BREAKER,
  blockedByBreaker: 0,
  blockedByBudget: 0,
});

/** Stores the breaker and records a change of mode in the trace, where the meter reads it. */
function updateBreaker(ctx: CallerContext, state: CallerState, breaker: Breaker): void {
  const { mode } = breaker;
  if (mode !== state.breaker.mode)
    ctx.note(`${ctx.self}’s breaker is now ${mode}.`, { kind: 'breaker changed', mode });
  state.breaker = breaker;
}

/**
 * Asks the breaker whether an attempt may be sent now, which may use up a probe. Always true if the breaker
 * is disabled.
 */
export function tryAcquireBreakerPermit(ctx: CallerContext, state: CallerState): boolean {
  if (!ctx.params.breaker) return true;
  const { isAllowed, breaker } = requestPermission(state.breaker, {
    nowUs: ctx.monotonic(),
    policy: getBreakerPolicy(ctx.params),
  });
  updateBreaker(ctx, state, breaker);
  if (!isAllowed) state.blockedByBreaker++;
  return isAllowed;
}

/** Returns the breaker generation to store with an attempt that was just allowed, or null if the breaker is disabled. */
export const getBreakerGeneration = (ctx: CallerContext, state: CallerState): number | null =>
  ctx.params.breaker ? state.breaker.memory.generation : null;

/**
 * Reports an attempt's result to the breaker that allowed it, even if the breaker has since been disabled.
 * Otherwise a probe could stay pending forever.
 */
export function reportToBreaker(
  ctx: CallerContext,
  state: CallerState,
  generation: number | null,
  result: 'success' | 'failure',
): void {
  if (generation === null) return;
  const input = { nowUs: ctx.monotonic(), policy: getBreakerPolicy(ctx.params) };
  updateBreaker(ctx, state, recordResult(state.breaker, result, generation, input));
}

/** Returns the retry state for the next attempt, or null if no retry is left or the backoff would pass the deadline. */
export function planRetry(
  ctx: CallerContext,
  retry: RetryState,
  deadline: Deadline,
  retries = ctx.params.retries,
): RetryState | null {
  const { backoff: kind, backoffBaseUs: baseUs, backoffCapUs: capUs } = ctx.params;
  const decision = decideRetry(retry, { retries, backoff: { kind, baseUs, capUs } }, (n) => ctx.choose(n));
  return decision.shouldRetry && !isExpired(deadline, ctx.monotonic() + decision.delayUs)
    ? decision.state
    : null;
}

/** Takes a token for a retry. Returns false if there is none. Always true if the budget is disabled. */
export function spendRetryToken(ctx: CallerContext, state: CallerState): boolean {
  if (!ctx.params.budget) return true;
  const budget = withdrawToken(state.budget);
  if (budget === null) state.blockedByBudget++;
  else state.budget = budget;
  return budget !== null;
}

/** Notes in the trace that a call ended without a response. */
export function noteCallAbandoned(ctx: CallerContext, callId: string | number, mayHaveRun: boolean): void {
  const label = typeof callId === 'number' ? `call ${callId}` : callId;
  ctx.note(`${label} is given up: it ${mayHaveRun ? 'may have been' : 'was not'} done.`, {
    kind: 'call abandoned',
    callId,
    outcome: mayHaveRun ? 'unknown' : 'failed',
  });
}
