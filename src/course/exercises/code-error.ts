/** In UTF-16 code units. */
export const MAX_SOURCE_LENGTH = 50_000;

/** How long the sandbox may work on one event before it is terminated, in milliseconds of real time. */
export const WATCHDOG_MS = 2_000;

export const WATCHDOG_MESSAGE =
  'The code was stopped after working on one event for 2 s. Look for a very large array or an endless loop, such as a retry whose `catch` hides a typo.';

/** The real time that one file of a batch gets. The work budget can't count time in built-in functions. */
export const MAX_TEST_MS = 180_000;

export const TEST_TIMEOUT_MESSAGE = `The test was stopped after ${MAX_TEST_MS / 60_000} minutes. Look for very large arrays or texts.`;

/** A problem with a learner's code that leaves no run to show. Its message says what to do. */
export class CodeError extends Error {
  /** @param line Starts at 1. */
  constructor(
    message: string,
    readonly line: number | null = null,
  ) {
    super(message);
  }
}
