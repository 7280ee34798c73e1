/** Runs jobs in a Web Worker, adding what Comlink lacks: a queue, cancellation, timeouts and a main-thread fallback. */

import { type Endpoint, type Remote, wrap } from 'comlink';
import type { JobContext, Jobs, WorkerApi } from './jobs';

export type WorkerHandle = Endpoint & Pick<Worker, 'terminate'>;

type ProgressOf<Job> = Job extends (input: never, context: JobContext<infer P>) => unknown ? P : never;

export interface RunOptions<Job> {
  /** Removes the job from the queue, or terminates the worker that is running it. */
  readonly signal?: AbortSignal | undefined;
  /** Excludes the time spent in the queue and loading the worker. */
  readonly timeoutMs?: number;
  readonly onProgress?: (progress: ProgressOf<Job>) => void;
  /** Provides the job to run on the main thread if the worker, or a file that it imports, cannot be loaded. */
  readonly fallback?: () => Job | Promise<Job>;
}

export class JobTimeoutError extends Error {}

/** Runs one job at a time, so that it occupies at most one core. The worker starts with the first job. */
export class WorkerClient<J extends Jobs> {
  private connection: { readonly worker: WorkerHandle; readonly api: Remote<WorkerApi> } | null = null;
  private queue: Promise<unknown> = Promise.resolve();
  private idleTimer: ReturnType<typeof setTimeout> | undefined;

  /**
   * @param createWorker May throw if the browser has no workers or forbids them.
   * @param idleTimeoutMs Terminates the worker after this long without a job. The next job starts a new one.
   */
  constructor(
    private readonly createWorker: () => WorkerHandle,
    private readonly idleTimeoutMs?: number,
  ) {}

  /**
   * Queues a job and resolves with its result.
   * @throws The job's error, the signal's reason, a `JobTimeoutError`, or an `Error` if the worker crashes or is
   * unavailable and there is no fallback.
   */
  run<Name extends keyof J & string>(
    name: Name,
    input: Parameters<J[Name]>[0],
    options: RunOptions<J[Name]> = {},
  ): Promise<Awaited<ReturnType<J[Name]>>> {
    const result = this.queue.then(() => this.execute(name, input, options as RunOptions<Jobs[string]>));
    this.queue = result.catch(() => {}).then(() => this.startIdleTimer());
    return abortable(result, options.signal) as Promise<Awaited<ReturnType<J[Name]>>>;
  }

  private startIdleTimer(): void {
    if (this.idleTimeoutMs === undefined) return;
    this.idleTimer = setTimeout(() => {
      this.connection?.worker.terminate();
      this.connection = null;
    }, this.idleTimeoutMs);
  }

  private async execute(name: string, input: unknown, options: RunOptions<Jobs[string]>): Promise<unknown> {
    const { signal, timeoutMs, onProgress } = options;
    clearTimeout(this.idleTimer);
    signal?.throwIfAborted();
    this.connection ??= await this.connect().catch(() => null);
    signal?.throwIfAborted();
    if (!this.connection) return runOnMainThread(input, options);

    const { worker, api } = this.connection;
    const failure = new AbortController();
    const onError = (event: Event) =>
      failure.abort(new Error((event as ErrorEvent).message || 'The worker stopped.'));
    const onMessage = (event: Event) => {
      const { data } = event as MessageEvent;
      if (!('progress' in data) || signal?.aborted) return;
      onProgress?.(data.progress);
    };
    const onTimeout = () => failure.abort(new JobTimeoutError('This takes too long to compute.'));
    const timer = timeoutMs === undefined ? undefined : setTimeout(onTimeout, timeoutMs);
    worker.addEventListener('error', onError);
    worker.addEventListener('message', onMessage);
    try {
      return await abortable(abortable(api.run(name, input), failure.signal), signal);
    } catch (error) {
      // Discard the worker after any error. It caches failed imports, so a retry needs a new one.
      worker.terminate();
      this.connection = null;
      // A failed `import()` in the worker is one of these. The page may have that file, and otherwise reports it.
      const mayBeImportError = ['TypeError', 'SyntaxError'].includes(
        (error as Error | undefined)?.name ?? '',
      );
      if (mayBeImportError && options.fallback) return runOnMainThread(input, options);
      throw error;
    } finally {
      clearTimeout(timer);
      worker.removeEventListener('error', onError);
      worker.removeEventListener('message', onMessage);
    }
  }

  private async connect() {
    const worker = this.createWorker();
    const api = wrap<WorkerApi>(worker);
    await new Promise((resolve, reject) => {
      worker.addEventListener('error', (event) => {
        event.preventDefault();
        worker.terminate();
        if (this.connection?.worker === worker) this.connection = null;
        reject(event);
      });
      api.ping().then(resolve, reject);
    });
    return { worker, api };
  }
}

async function runOnMainThread(input: unknown, { fallback, signal, onProgress }: RunOptions<Jobs[string]>) {
  if (!fallback) throw new Error('This browser runs no worker, and on the page itself it would be too slow.');
  const job = await fallback();
  signal?.throwIfAborted();
  return job(input as never, {
    report(progress) {
      if (!signal?.aborted) onProgress?.(progress);
    },
    async yieldToPage() {
      await new Promise((resolve) => setTimeout(resolve, 0));
      signal?.throwIfAborted();
    },
  });
}

function abortable<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    const onAbort = () => reject(signal?.reason);
    if (signal?.aborted) onAbort();
    signal?.addEventListener('abort', onAbort);
    promise.then(resolve, reject).finally(() => signal?.removeEventListener('abort', onAbort));
  });
}
