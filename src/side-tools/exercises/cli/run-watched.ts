/** The CLI's watchdog for long simulations of untrusted code. */

import { CodeError, MAX_TEST_MS, TestTimeoutError, WATCHDOG_MESSAGE, WATCHDOG_MS } from '../model/code-error';
import { runWithTimeout } from '../model/node/sandbox-host';
import type { SandboxHost } from '../model/sandbox/sandbox';

/** Returns a host that stops the code once `MAX_TEST_MS` have passed. */
export function withDeadline(host: SandboxHost): SandboxHost {
  const deadlineMs = performance.now() + MAX_TEST_MS;
  function watch<Result>(work: () => Result): Result {
    if (performance.now() > deadlineMs) throw new TestTimeoutError();
    return host.watch(work);
  }
  return { ...host, watch };
}

/** Steps are started for this long under one timeout. */
const SLICE_MS = 200;

/**
 * Runs a generator of simulations to its end, and arms the watchdog once per slice of steps, not per event.
 * If a slice times out although none of its events was slow, all starts again with a watchdog for each event.
 * @param start Loads its programs on the given host. It must be deterministic, because it may be called twice.
 * @param sliceTimeoutMs A slow built-in function is stopped within this time.
 * @throws {CodeError} If one event takes `WATCHDOG_MS`, or the whole takes `MAX_TEST_MS`.
 */
export async function runWatched<T>(
  host: SandboxHost,
  start: (host: SandboxHost) => Promise<Generator<unknown, T>>,
  sliceTimeoutMs = 2 * WATCHDOG_MS,
): Promise<T> {
  let isArmed = false;
  let eventStartMs: number | null = null;
  function watch<Result>(work: () => Result): Result {
    const nowMs = performance.now();
    if (!isArmed) return host.watch(work);
    eventStartMs = nowMs;
    const result = work();
    if (performance.now() - nowMs >= WATCHDOG_MS) throw new CodeError(WATCHDOG_MESSAGE);
    eventStartMs = null;
    return result;
  }

  const watched = withDeadline({ ...host, watch });
  let steps = await start(watched);
  function runSlice(): IteratorResult<unknown, T> {
    const endMs = performance.now() + SLICE_MS;
    for (;;) {
      const next = steps.next();
      if (next.done || performance.now() >= endMs) return next;
    }
  }
  for (;;) {
    isArmed = true;
    const next = runWithTimeout(runSlice, sliceTimeoutMs)?.value;
    isArmed = false;
    if (!next) break;
    if (next.done) return next.value;
  }
  if (eventStartMs !== null && performance.now() - eventStartMs >= WATCHDOG_MS)
    throw new CodeError(WATCHDOG_MESSAGE);

  // The terminated sandboxes are unusable.
  steps = await start(watched);
  for (;;) {
    const next = steps.next();
    if (next.done) return next.value;
  }
}
