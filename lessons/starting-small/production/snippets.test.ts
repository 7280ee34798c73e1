import { afterEach, expect, it, vi } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const order = { key: 'k1', body: '{"cents":1000}' };

/** Pays, and tries again when the first answer gets lost. Returns the number of charges. */
async function countCharges(pay: (purchase: typeof order) => Promise<unknown>) {
  const charges = new Set<string | number>();
  let calls = 0;
  vi.stubGlobal('fetch', async (_: string, { headers }: RequestInit) => {
    calls++;
    charges.add(new Headers(headers).get('Idempotency-Key') ?? calls);
    if (calls === 1) throw new TypeError('fetch failed');
    return new Response();
  });
  if ((await pay(order).catch(() => 'unknown')) === 'unknown') await pay(order);
  return charges.size;
}

it('a retry charges twice in the broken version, while the fixed one charges once and logs both tries', async () => {
  const log = vi.spyOn(console, 'info').mockImplementation(() => {});
  expect(await countCharges(broken.pay)).toBe(2);
  expect(await countCharges(fixed.pay)).toBe(1);
  expect(log.mock.calls.flat()).toEqual(
    ['no reply', 200].map((status) => ({ key: 'k1', status, ms: expect.any(Number) })),
  );
});

it.each([
  [200, 'unknown'],
  [201, 'paid'],
  [202, 'unknown'],
  [402, 'declined'],
  [409, 'unknown'],
  [504, 'unknown'],
])('the fixed version takes status %i as %s', async (status, outcome) => {
  vi.spyOn(console, 'info').mockImplementation(() => {});
  vi.stubGlobal('fetch', async () => new Response(null, { status }));
  expect(await fixed.pay(order)).toBe(outcome);
});
