/**
 * Limits the total work of testing one file. Work is counted, so the limit is the same on every machine. It is
 * counted as if nothing were cached, so it doesn't depend on what a worker has run before.
 */

import { CodeError } from './code-error';

/** The cost of each kind of work. One unit takes roughly 20 µs. */
export const WORK = {
  /** One input to a node. */
  step: 5,
  /** 10,000 calls and loop iterations, beyond the first of a step. Priced high, since right solutions need few. */
  poll: 60,
  /** A batch of promise jobs. */
  jobs: 2,
  /** One character that goes in or out. */
  character: 1 / 400,
} as const;

/** About three times what the most expensive right solution in `attempts/` needs. */
const DEFAULT_WORK_LIMIT = 8_000_000;

export const TOO_MUCH_WORK =
  'The test was stopped, because the code needs too much computing in all. Look for a long loop in a handler, a timer that fires every few milliseconds, or large data that is sent or saved again and again.';

export class WorkBudget {
  spent = 0;

  constructor(readonly limit = DEFAULT_WORK_LIMIT) {}

  /** @throws {CodeError} If the budget is used up. */
  spend(units: number): void {
    this.spent += units;
    if (this.spent > this.limit) throw new CodeError(TOO_MUCH_WORK);
  }

  /** @param spent Work that was done elsewhere, and counts towards the limit. */
  refill(spent = 0): void {
    this.spent = spent;
  }
}
