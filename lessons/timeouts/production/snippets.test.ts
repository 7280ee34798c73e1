import { afterEach, expect, it, vi } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Queues 50 requests at once. Each query takes 50 ms, and each caller waits 1 s. */
async function overload(handle: typeof fixed.handle) {
  let nowMs = 0;
  let tail: Promise<unknown> = Promise.resolve();
  const result = { useful: 0, wasted: 0, latestTimeoutMs: 0 };
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.stubGlobal('queue', (job: () => Promise<void>) => {
    tail = tail.then(job, job);
    return tail;
  });
  vi.stubGlobal('query', async ({ timeoutMs }: { timeoutMs: number }) => {
    result.latestTimeoutMs = Math.max(result.latestTimeoutMs, nowMs + timeoutMs);
    nowMs += 50;
    result[nowMs <= 1000 ? 'useful' : 'wasted']++;
  });
  await Promise.allSettled(Array.from({ length: 50 }, () => handle(1000)));
  return result;
}

it('only the broken version runs queries for callers that have left', async () => {
  expect(await overload(broken.handle)).toEqual({ useful: 20, wasted: 30, latestTimeoutMs: 7450 });
  expect(await overload(fixed.handle)).toEqual({ useful: 19, wasted: 0, latestTimeoutMs: 1000 });
});

it('the fixed version runs no query without a timeout if the header is missing', async () => {
  const query = vi.fn();
  vi.stubGlobal('queue', (job: () => Promise<void>) => job());
  vi.stubGlobal('query', query);
  await expect(fixed.handle(Number(undefined))).rejects.toThrow('No time left');
  expect(query).not.toHaveBeenCalled();
});

it('the fixed version limits a caller that offers to wait for ever', async () => {
  const query = vi.fn();
  vi.spyOn(performance, 'now').mockReturnValue(0);
  vi.stubGlobal('queue', (job: () => Promise<void>) => job());
  vi.stubGlobal('query', query);
  await fixed.handle(Infinity);
  expect(query).toHaveBeenCalledWith({ timeoutMs: 5000 });
});
