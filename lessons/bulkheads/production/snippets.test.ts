import { expect, it } from 'vitest';
import { createCall, startService } from '#/course/author/faults.fixture';
import { callService } from './broken';
import { createBulkhead } from './fixed';

/** Starts 30 review calls that never end, and counts how many of six shared connections stay free. */
function countFreeConnections(run: (call: () => Promise<never>) => Promise<never>) {
  let free = 6;
  const loadReviews = () => {
    free = Math.max(0, free - 1);
    return new Promise<never>(() => {});
  };
  for (let i = 0; i < 30; i++) run(loadReviews).catch(() => null);
  return free;
}

it('slow reviews take all connections without a bulkhead, and three with it', () => {
  expect(countFreeConnections(callService)).toBe(0);
  expect(countFreeConnections(createBulkhead(3))).toBe(3);
});

it('rejects while it is full, and frees the slot after a success or an error', async () => {
  const run = createBulkhead(1);
  const first = run(async () => 'first');
  await expect(run(async () => 'second')).rejects.toThrow('full');
  expect(await first).toBe('first');
  await expect(run(() => Promise.reject(new Error('Down')))).rejects.toThrow('Down');
  expect(await run(async () => 'last')).toBe('last');
});

it('gets its only slot back after silence, a slow body and a lost reply', async () => {
  const call = createCall(await startService('silence', 'slow body', 'lost', 200));
  const run = createBulkhead(1);
  for (const error of [/Timed out/, /Timed out|aborted/, /fetch failed/])
    await expect(run(call)).rejects.toThrow(error);
  expect(await run(call)).toBe('body');
});
