import { afterEach, expect, it, vi } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => vi.unstubAllGlobals());

const request = new Request('https://payments.example/charges', { method: 'POST' });
const respond = (status: number) => async () => new Response(null, { status });

/** Pays as a customer would, who tries again after "failed". Returns the outcome and the number of charges. */
async function pay(charge: typeof fixed.charge, firstReply: () => Promise<Response>) {
  let charges = 0;
  vi.stubGlobal('fetch', () => (++charges === 1 ? firstReply() : respond(200)()));
  let outcome = await charge(request);
  if (outcome === 'failed') outcome = await charge(request);
  return { outcome, charges };
}

it.each([
  ['a timeout', () => Promise.reject(new DOMException('Timed out', 'TimeoutError'))],
  ['a broken connection', () => Promise.reject(new TypeError('fetch failed'))],
  ['a 504 from a proxy', respond(504)],
])('after a charge and %s, only the broken version charges again', async (_, reply) => {
  expect(await pay(broken.charge, reply)).toEqual({ outcome: 'charged', charges: 2 });
  expect(await pay(fixed.charge, reply)).toEqual({ outcome: 'unknown', charges: 1 });
});

it.each([
  [200, 'unknown'],
  [201, 'charged'],
  [202, 'unknown'],
  [402, 'failed'],
])('the fixed version reports status %i as %s', async (status, outcome) => {
  vi.stubGlobal('fetch', respond(status));
  expect(await fixed.charge(request)).toBe(outcome);
});
