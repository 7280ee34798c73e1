import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createCall, startService } from '#/course/author/faults.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

let waitsMs: number[];
beforeEach(() => {
  // Thousands of real timers would outlive these tests.
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(new AbortController().signal);
  waitsMs = [];
  vi.stubGlobal('sleep', async (ms: number) => waitsMs.push(ms));
  vi.stubGlobal('isTransient', ({ message }: Error) => message !== 'Status 404');
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const timeout = new Error('Timed out');

/** Sends 1,000 calls through three services to a database that always times out, and counts its requests. */
async function countRequests(createRetry: () => (call: () => Promise<never>) => Promise<never>) {
  const [web, orders, stock] = [createRetry(), createRetry(), createRetry()];
  let requests = 0;
  const database = () => {
    requests++;
    return Promise.reject(timeout);
  };
  for (let i = 0; i < 1000; i++) await web(() => orders(() => stock(database))).catch(() => null);
  return requests;
}

it('three layers multiply the load by 27 without a budget, and by less than 1.4 with it', async () => {
  expect(await countRequests(() => broken.retry)).toBe(27_000);
  expect(await countRequests(fixed.createRetry)).toBeLessThan(1400);
});

it('the fixed version retries every rare timeout', async () => {
  const retry = fixed.createRetry();
  let requests = 0;
  const call = async () => (++requests % 20 === 0 ? Promise.reject(timeout) : 'ok');
  for (let i = 0; i < 1000; i++) expect(await retry(call)).toBe('ok');
});

it.each(['lost', 'silence', 'slow body'] as const)(
  'after the reply %j, the fixed version retries with a new timeout',
  async (reply) => {
    const service = await startService(reply, 200);
    expect(await fixed.createRetry()(createCall(service))).toBe('body');
  },
);

it('the fixed version waits for a random time before it retries, and stops at a second failure', async () => {
  const service = await startService('lost', 503);
  const requestsAtWait: number[] = [];
  vi.stubGlobal('sleep', async (ms: number) => {
    waitsMs.push(ms);
    requestsAtWait.push(service.requests.length);
  });
  const retry = fixed.createRetry();
  for (const draw of [0.25, 0.75]) {
    vi.spyOn(Math, 'random').mockReturnValue(draw);
    await expect(retry(createCall(service))).rejects.toThrow('Status 503');
  }
  expect([waitsMs, requestsAtWait, service.requests.length]).toEqual([[50, 150], [1, 3], 4]);
});

it('calls that fail together share one budget', async () => {
  const retry = fixed.createRetry();
  const call = vi.fn(() => Promise.reject(timeout));
  await Promise.allSettled(Array.from({ length: 100 }, () => retry(call)));
  expect(call).toHaveBeenCalledTimes(110);
});

it('the fixed version does not retry a permanent error', async () => {
  const service = await startService(404);
  await expect(fixed.createRetry()(createCall(service))).rejects.toThrow('Status 404');
  expect(service.requests).toHaveLength(1);
});
