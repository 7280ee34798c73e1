import { useEffect, useState } from 'react';
import type { Position } from '#/engine/cards/by-hand/referee';
import type * as refereeJobs from '#/web/workers/referee-jobs';
import { JobTimeoutError, WorkerClient } from '#/web/workers/worker-client';

type Jobs = typeof refereeJobs;
type Result<Name extends keyof Jobs> = ReturnType<Jobs[Name]> | Error;

const IDLE_TIMEOUT_MS = 300_000;
const TIMEOUT_MS = 30_000;

/** A second worker, so that a move never waits for the search. */
const client = new WorkerClient<Jobs>(
  () => new Worker(new URL('../../workers/design.worker.ts', import.meta.url), { type: 'module' }),
  IDLE_TIMEOUT_MS,
);

/** Runs one of the referee's jobs. An error is returned, not thrown. */
export function askReferee<Name extends keyof Jobs>(
  name: Name,
  input: Parameters<Jobs[Name]>[0],
  signal: AbortSignal,
): Promise<Result<Name>> {
  const fallback = async () => (await import('#/web/workers/referee-jobs'))[name];
  return client.run(name, input, { signal, fallback, timeoutMs: TIMEOUT_MS }).catch((error: Error) => error);
}

export interface Ruling {
  /** Where the moves lead. Null if they can't be played. */
  readonly position: Position | null;
  readonly isTooLarge: boolean;
}

export const toRuling = (result: Result<'replayAttack'> | undefined): Ruling => ({
  position: typeof result === 'object' && !(result instanceof Error) ? result : null,
  isTooLarge: result === 'too large' || result instanceof JobTimeoutError,
});

/** Runs one of the referee's jobs whenever `input` changes. While it is pending, `result` is the previous one. */
export function useReferee<Name extends keyof Jobs>(name: Name, input: Parameters<Jobs[Name]>[0] | null) {
  const [settled, setSettled] = useState<{ input: unknown; result: Result<Name> }>();
  if (settled && !input) setSettled(undefined);
  useEffect(() => {
    if (!input) return;
    const controller = new AbortController();
    const { signal } = controller;
    void askReferee(name, input, signal).then((result) => signal.aborted || setSettled({ input, result }));
    return () => controller.abort();
  }, [name, input]);
  const isPending = input !== null && settled?.input !== input;
  return { result: settled?.result, isPending };
}
