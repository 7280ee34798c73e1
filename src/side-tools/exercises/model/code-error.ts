/** How long the sandbox may work on one event before it is terminated, in milliseconds of real time. */
export const WATCHDOG_MS = 2_000;

export const WATCHDOG_MESSAGE =
  'The code was stopped after working on one event for 2 s. Look for a very large array or an endless loop, such as a retry whose `catch` hides a typo.';

/** The real time that one file of a batch gets. The work budget can't count time in built-in functions. */
export const MAX_TEST_MS = 180_000;

export const TEST_TIMEOUT_MESSAGE = `The test was stopped after ${MAX_TEST_MS / 60_000} minutes, without a verdict. The computer may be slow or busy: test again when it has less to do. If other code is tested quickly, look for very large arrays or texts.`;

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

/** The test has used up `MAX_TEST_MS`. That depends on the machine, so it says nothing about the code. */
export class TestTimeoutError extends CodeError {
  constructor() {
    super(TEST_TIMEOUT_MESSAGE);
  }
}
