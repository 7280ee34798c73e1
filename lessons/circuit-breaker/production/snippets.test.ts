import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const request = new Request('https://payments.example/charges', { method: 'POST' });

/** A breaker counts a call as failed if its promise rejects. */
const isFailure = (pay: typeof fixed.pay) =>
  pay(request).then(
    () => false,
    () => true,
  );

it.each([
  [200, false],
  [402, false],
  [429, true],
  [503, true],
])(
  'status %i is never a failure in the broken version, and in the fixed version: %s',
  async (status, expected) => {
    vi.stubGlobal('fetch', async () => new Response('body', { status }));
    expect(await isFailure(broken.pay)).toBe(false);
    expect(await isFailure(fixed.pay)).toBe(expected);
  },
);

it('the fixed version fails when the service stays silent', async () => {
  const timer = new AbortController();
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(timer.signal);
  vi.stubGlobal(
    'fetch',
    (_: Request, { signal }: RequestInit) =>
      new Promise((_resolve, reject) => signal?.addEventListener('abort', reject)),
  );
  const outcome = isFailure(fixed.pay);
  timer.abort();
  expect(await outcome).toBe(true);
});

it('only the broken version takes a redirect to a login page for a success', async () => {
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(new AbortController().signal);
  const server = createServer(({ url }, response) =>
    response.writeHead(url === '/login' ? 200 : 302, { Location: '/login' }).end(),
  );
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const expired = new Request(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, {
    method: 'POST',
  });
  expect((await broken.pay(expired)).ok).toBe(true);
  await expect(fixed.pay(expired)).rejects.toThrow('fetch failed');
});
