/** Runs learners' code in workers, and terminates a worker if the code stops responding. */

import { JobTimeoutError, type RunOptions, WorkerClient } from '#/web/workers/worker-client';
import { CodeError, WATCHDOG_MESSAGE, WATCHDOG_MS } from '../model/code-error';
import { type TestWorker, testInParallel } from '../model/test-in-parallel';
import { type TestProgress, type TestResult, toErrorResult } from '../model/test-program';
import type * as exerciseJobs from './exercise-jobs';
import type { CodeOutcome } from './exercise-jobs';

type Jobs = typeof exerciseJobs;
type CodeJob = Exclude<keyof Jobs, 'isWasmAllowed' | 'loadSandbox' | 'lint'>;
type ValueOf<Name extends CodeJob> = Extract<Awaited<ReturnType<Jobs[Name]>>, { value: unknown }>['value'];

type CodeOptions<Name extends CodeJob> = Pick<RunOptions<Jobs[Name]>, 'signal' | 'onProgress'>;

/** Each node of an exercise takes 16 MiB in each worker. */
const MAX_TEST_WORKERS = 4;
/** Long enough to stay warm between the files of a class, or for a quick fix. */
const HELPER_IDLE_MS = 30_000;

const createWorker = () => new Worker(new URL('./exercises.worker.ts', import.meta.url), { type: 'module' });
const client = new WorkerClient<Jobs>(createWorker);
/** They only help with tests. */
const helpers = Array.from(
  { length: MAX_TEST_WORKERS - 1 },
  () => new WorkerClient<Jobs>(createWorker, HELPER_IDLE_MS),
);
/** A worker of its own, so that typing neither waits for a test nor disturbs it. */
const lintClient = new WorkerClient<Jobs>(createWorker);

/** Returns the code's first syntax error or its unknown names. None if the check fails: a test then says why. */
export async function lintCode(
  source: string,
  apiPaths: readonly string[],
): Promise<ReturnType<Jobs['lint']>> {
  try {
    // Starting the worker must not count towards the time limit.
    await lintClient.run('lint', { source: '', apiPaths }, {});
    return await lintClient.run('lint', { source, apiPaths }, { silenceTimeoutMs: WATCHDOG_MS });
  } catch {
    return [];
  }
}

/**
 * @throws {CodeError} If the code doesn't compile, or breaks or blocks its sandbox.
 * @throws The signal's reason, or an `Error` if the sandbox can't be loaded.
 */
export const runCode = <Name extends CodeJob>(
  name: Name,
  input: Parameters<Jobs[Name]>[0],
  options: CodeOptions<Name> = {},
): Promise<ValueOf<Name>> => runCodeOn(client, name, input, options);

/** Finds out whether the worker, WebAssembly or only the download failed, and says what to do. */
async function explainLoadFailure(worker: WorkerClient<Jobs>): Promise<string> {
  try {
    return (await worker.run('isWasmAllowed', undefined))
      ? 'The sandbox could not be loaded. Check your connection, and try again.'
      : "Running code needs WebAssembly, which this site or your browser blocks. Ask the person who hosts the site to add 'wasm-unsafe-eval' to script-src in its Content-Security-Policy header.";
  } catch {
    return "Running code needs a Web Worker, which didn’t start. If you are online, ask the person who hosts the site to allow worker-src 'self' in its Content-Security-Policy header.";
  }
}

async function runCodeOn<Name extends CodeJob>(
  worker: WorkerClient<Jobs>,
  name: Name,
  input: Parameters<Jobs[Name]>[0],
  options: CodeOptions<Name>,
): Promise<ValueOf<Name>> {
  await worker.run('loadSandbox', undefined, { signal: options.signal }).catch(async () => {
    options.signal?.throwIfAborted();
    throw new Error(await explainLoadFailure(worker));
  });
  try {
    const outcome = await worker.run(name, input, { ...options, silenceTimeoutMs: WATCHDOG_MS });
    const result = outcome as CodeOutcome<ValueOf<Name>>;
    if ('error' in result) throw new CodeError(result.error.message, result.error.line);
    return result.value;
  } catch (error) {
    throw error instanceof JobTimeoutError ? new CodeError(WATCHDOG_MESSAGE) : error;
  }
}

/**
 * Tests code in as many workers as there are cores, up to `MAX_TEST_WORKERS`. A `CodeError` becomes the verdict
 * `error`.
 * @param request Its `seed` selects the random schedules.
 * @throws The signal's reason, or an `Error` if the sandbox can't be loaded.
 */
export async function testCode(
  request: Parameters<Jobs['outlineTest']>[0],
  options: { readonly signal: AbortSignal; readonly onProgress?: (progress: TestProgress) => void },
): Promise<TestResult> {
  const toTestWorker = (worker: WorkerClient<Jobs>): TestWorker => ({
    plan: (signal) => runCodeOn(worker, 'outlineTest', request, { signal }),
    runPart: (job, signal, onProgress) =>
      runCodeOn(worker, 'testPart', { ...request, ...job }, { signal, onProgress }),
    shrinkPart: (job, signal) => runCodeOn(worker, 'shrinkFailure', { ...request, ...job }, { signal }),
    measureCost: (signal) => runCodeOn(worker, 'compareCost', request, { signal }),
  });
  const others = helpers.slice(0, (navigator.hardwareConcurrency || 1) - 1).map(toTestWorker);
  const { signal, onProgress = () => {} } = options;
  try {
    return await testInParallel([toTestWorker(client), ...others], signal, onProgress);
  } catch (error) {
    if (error instanceof CodeError) return toErrorResult(error);
    throw error;
  }
}
