/**
 * Retry and backoff as pure functions over plain data; the calling role sends the messages and sets the
 * timers. The backoff strategies follow Brooker, "Exponential Backoff and Jitter" (AWS Architecture Blog,
 * 2015). All times are integer microseconds.
 */

/** Returns a uniform integer in [0, n), for n up to 2^20. Roles pass `ctx.choose`, which keeps policies pure. */
export type RandomInt = (n: number) => number;

const MAX_RANGE = 1 << 20;

/**
 * Returns a uniform integer in [min, max], without drawing if there is only one. A range wider than 2^20 is
 * sampled on a grid of 2^20 points.
 */
export function randomBetween(random: RandomInt, min: number, max: number): number {
  const span = max - min + 1;
  if (span <= 1) return min;
  if (span <= MAX_RANGE) return min + random(span);
  return min + Math.floor((random(MAX_RANGE) * span) / MAX_RANGE);
}

export const BACKOFF_KINDS = [
  'fixed',
  'exponential',
  'full jitter',
  'equal jitter',
  'decorrelated jitter',
] as const;
export type BackoffKind = (typeof BACKOFF_KINDS)[number];

interface Backoff {
  readonly kind: BackoffKind;
  /** The first delay, or every delay for `fixed`. */
  readonly baseUs: number;
  /** The maximum delay. Ignored by `fixed`. */
  readonly capUs: number;
  /** What an exponential delay is multiplied by after each retry. Defaults to 2. */
  readonly factor?: number;
}

/** Computes min(cap, base · factor^retryIndex) step by step, which avoids overflow. */
function getExponentialDelayUs({ baseUs, capUs, factor = 2 }: Backoff, retryIndex: number): number {
  let delayUs = baseUs;
  for (let i = 0; i < retryIndex && delayUs < capUs && delayUs > 0; i++) delayUs *= factor;
  return Math.min(capUs, Math.round(delayUs));
}

/**
 * Returns the delay before a retry.
 * @param retryIndex 0 for the first retry.
 * @param previousUs The previous delay, or 0.
 */
export function getBackoffUs(
  backoff: Backoff,
  retryIndex: number,
  previousUs: number,
  random: RandomInt,
): number {
  switch (backoff.kind) {
    case 'fixed':
      return backoff.baseUs;
    case 'exponential':
      return getExponentialDelayUs(backoff, retryIndex);
    case 'full jitter':
      return randomBetween(random, 0, getExponentialDelayUs(backoff, retryIndex));
    case 'equal jitter': {
      const delayUs = getExponentialDelayUs(backoff, retryIndex);
      const half = Math.floor(delayUs / 2);
      return delayUs - half + randomBetween(random, 0, half);
    }
    case 'decorrelated jitter': {
      const lastDelayUs = Math.max(backoff.baseUs, previousUs);
      return Math.min(backoff.capUs, randomBetween(random, backoff.baseUs, 3 * lastDelayUs));
    }
  }
}

export interface RetryState {
  readonly attempts: number;
  /** The delay before the latest attempt; 0 for the first. */
  readonly lastDelayUs: number;
}

export interface RetryPolicy {
  /** The maximum number of attempts after the first. */
  readonly retries: number;
  readonly backoff: Backoff;
}

type RetryDecision =
  | { readonly shouldRetry: true; readonly delayUs: number; readonly state: RetryState }
  | { readonly shouldRetry: false };

export const FIRST_ATTEMPT: RetryState = { attempts: 1, lastDelayUs: 0 };

/** Decides whether to retry after a failed attempt, and after what delay. */
export function decideRetry(state: RetryState, policy: RetryPolicy, random: RandomInt): RetryDecision {
  if (state.attempts > policy.retries) return { shouldRetry: false };
  const delayUs = getBackoffUs(policy.backoff, state.attempts - 1, state.lastDelayUs, random);
  return { shouldRetry: true, delayUs, state: { attempts: state.attempts + 1, lastDelayUs: delayUs } };
}
