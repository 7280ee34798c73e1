import { describe, expect, it, vi } from 'vitest';
import type { JobContext } from './jobs';
import { createTestClient } from './test-client.fixture';
import { JobTimeoutError, WorkerClient } from './worker-client';

const jobs = {
  async countTo(max: number, { report, yieldToPage }: JobContext<number>) {
    for (let count = 1; count < max; count++) {
      report(count);
      await yieldToPage?.();
    }
    return max;
  },
  hang: (_: null, { report }: JobContext<string>) => new Promise(() => report('started')),
  fail: (message: string) => Promise.reject(new Error(message)),
  importFile: (): Promise<string> => Promise.reject(new TypeError('Importing a module script failed.')),
};

it('runs jobs in order on one worker, and delivers progress before the result', async () => {
  const { client, workers } = createTestClient(jobs);
  const values: number[] = [];
  const record = (value: number) => values.push(value);
  await Promise.all([3, 2].map((max) => client.run('countTo', max, { onProgress: record }).then(record)));
  expect(values).toEqual([1, 2, 3, 1, 2]);
  expect(workers).toHaveLength(1);
});

it('terminates a worker that has been idle, and starts another for the next job', async () => {
  const { client, workers } = createTestClient(jobs, 1);
  await Promise.all([client.run('countTo', 3), client.run('countTo', 3)]);
  expect(workers).toHaveLength(1);
  await expect.poll(() => workers[0]?.terminate).toHaveBeenCalledOnce();
  expect(await client.run('countTo', 2)).toBe(2);
  expect(workers).toHaveLength(2);
});

it('rejects with the error of a job and continues with the next', async () => {
  const { client } = createTestClient(jobs);
  await expect(client.run('fail', 'bad input')).rejects.toThrow('bad input');
  expect(await client.run('countTo', 1)).toBe(1);
});

it('runs a job on the page if its import fails in the worker, but not after another error', async () => {
  const { client } = createTestClient(jobs);
  expect(await client.run('importFile', undefined, { fallback: () => async () => 'page' })).toBe('page');
  const fallback = vi.fn(() => jobs.fail);
  await expect(client.run('fail', 'bad input', { fallback })).rejects.toThrow('bad input');
  expect(fallback).not.toHaveBeenCalled();
});

it.each(['cancellation', 'timeout', 'crash'])('replaces the worker after a %s', async (cause) => {
  const { client, workers } = createTestClient(jobs);
  const controller = new AbortController();
  const result = client.run('hang', null, {
    signal: controller.signal,
    ...(cause === 'timeout' && { timeoutMs: 1 }),
    onProgress() {
      if (cause === 'cancellation') controller.abort(new Error(cause));
      if (cause === 'crash') workers[0]?.dispatchEvent(Object.assign(new Event('error'), { message: cause }));
    },
  });
  const next = client.run('countTo', 2);
  await expect(result).rejects.toThrow(cause === 'timeout' ? JobTimeoutError : cause);
  expect(await next).toBe(2);
  expect(workers[0]?.terminate).toHaveBeenCalled();
  expect(workers).toHaveLength(2);
});

it('drops a cancelled job from the queue without disturbing the others', async () => {
  const { client, workers } = createTestClient(jobs);
  const first = client.run('countTo', 1);
  await expect(
    client.run('hang', null, { signal: AbortSignal.abort(new Error('cancelled')) }),
  ).rejects.toThrow('cancelled');
  expect([await first, await client.run('countTo', 2)]).toEqual([1, 2]);
  expect(workers).toHaveLength(1);
});

function createForbiddenWorker(): never {
  throw new Error('Workers are forbidden.');
}

function createUnloadableWorker() {
  const target = new EventTarget();
  return Object.assign(target, {
    postMessage: () => target.dispatchEvent(new Event('error')),
    terminate() {},
  });
}

describe.each([
  ['is forbidden', createForbiddenWorker],
  ['fails to load', createUnloadableWorker],
])('when the worker %s', (_, createWorker) => {
  const client = new WorkerClient<typeof jobs>(createWorker);
  const fallback = () => jobs.countTo;

  it('runs the fallback, and stops it when cancelled', async () => {
    const controller = new AbortController();
    const onProgress = vi.fn(() => controller.abort(new Error('cancelled')));
    await expect(
      client.run('countTo', Infinity, { fallback, onProgress, signal: controller.signal }),
    ).rejects.toThrow('cancelled');
    expect(await client.run('countTo', 3, { fallback })).toBe(3);
    expect(onProgress).toHaveBeenCalledOnce();
  });

  it('rejects a job that has no fallback', async () => {
    await expect(client.run('countTo', 3)).rejects.toThrow('runs no worker');
  });
});
