/** Result and option types shared by all checkers. */

/** @sideTools */
export type CheckVerdict = 'ok' | 'violated' | 'unknown' | 'not-applicable';

export interface CheckResult {
  readonly verdict: CheckVerdict;
  /** An explanation for the user: the violated rule, the exhausted budget, or why the model doesn't apply. */
  readonly reason: string;
  /** For `violated`: a minimized counterexample, as ascending indices into the history. */
  readonly operations: readonly number[];
  /**
   * For `ok`: an order of history indices that explains the results. There is either one global order
   * (`process` is null) or one per process, depending on the model. Operations that never took effect are
   * omitted.
   */
  readonly witness?: readonly { readonly process: string | null; readonly order: readonly number[] }[];
  /** The number of configurations explored. */
  readonly steps: number;
}

/** Limits after which a checker returns `unknown`. There is no time limit, so that verdicts are deterministic. */
export interface Budget {
  /** The maximum number of configurations to explore. */
  readonly steps: number;
  /** The maximum memory for memoization, as estimated by the checker. */
  readonly bytes: number;
}

export const DEFAULT_BUDGET: Budget = { steps: 5_000_000, bytes: 128 * 1024 * 1024 };

export interface CheckOptions {
  readonly budget?: Partial<Budget>;
  /** Called periodically with the steps so far. To cancel a check, terminate its worker. */
  readonly onProgress?: (steps: number) => void;
}
