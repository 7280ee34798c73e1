import { expect, it } from 'vitest';
import { CodeError, WATCHDOG_MESSAGE } from '../model/code-error';
import { watchedHost } from '../model/exercises.fixture';
import type { SandboxHost } from '../model/sandbox/sandbox';
import { runWatched } from './run-watched';

/** Blocks without using the processor. */
const block = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

function* runEvents({ watch }: SandboxHost, durationsMs: readonly number[]) {
  yield;
  return durationsMs.map((ms) => watch(() => block(ms))).length;
}

it('finishes a step that outlasts its timeout, if none of its events is slow', async () => {
  expect(await runWatched(watchedHost, async (host) => runEvents(host, [30, 30, 30]), 50)).toBe(3);
});

it('stops an event that never ends, without trying it again', async () => {
  let starts = 0;
  async function start(host: SandboxHost) {
    starts++;
    return runEvents(host, [Number.POSITIVE_INFINITY]);
  }
  await expect(runWatched(watchedHost, start)).rejects.toEqual(new CodeError(WATCHDOG_MESSAGE));
  expect(starts).toBe(1);
});
