import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createCall, startService } from '#/course/author/faults.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

let waitsMs: number[];
beforeEach(() => {
  waitsMs = [];
  vi.stubGlobal('sleep', async (ms: number) => waitsMs.push(ms));
  vi.stubGlobal('isTransient', ({ message }: Error) => message !== 'Status 404');
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it('100 clients retry within the same 10 ms only in the broken version', () => {
  let draws = 0;
  vi.spyOn(Math, 'random').mockImplementation(() => ((draws++ % 100) + 0.5) / 100);
  const getLargestCrowd = (waitMs: typeof fixed.waitMs) => {
    const slots = Array.from({ length: 100 }, () => Math.floor(waitMs(0) / 10));
    return Math.max(...slots.map((slot) => slots.filter((other) => other === slot).length));
  };
  expect(getLargestCrowd(broken.waitMs)).toBe(100);
  expect(getLargestCrowd(fixed.waitMs)).toBe(5);
});

it('doubles the wait up to a limit, and gives up after five retries', async () => {
  const service = await startService(503);
  vi.spyOn(Math, 'random').mockReturnValue(0.5);
  await expect(fixed.retry(createCall(service))).rejects.toThrow('Status 503');
  expect(waitsMs).toEqual([100, 200, 400, 800, 800]);
  expect(service.requests).toHaveLength(6);
});

it('gives each try a timeout of its own, which covers the body', async () => {
  const service = await startService('silence', 'slow body', 'lost', 200);
  expect(await fixed.retry(createCall(service))).toBe('body');
  expect(service.requests).toHaveLength(4);
});

it('does not retry a permanent error', async () => {
  const service = await startService(404);
  await expect(fixed.retry(createCall(service))).rejects.toThrow('Status 404');
  expect(service.requests).toHaveLength(1);
});
