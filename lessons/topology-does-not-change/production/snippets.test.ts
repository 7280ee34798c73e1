import { once } from 'node:events';
import { createServer, IncomingMessage, type Server, ServerResponse } from 'node:http';
import { type AddressInfo, connect, Socket } from 'node:net';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Callers keep the old address for `staleMs` after SIGTERM, and send two requests per second that take 4 s. */
async function shutDown(onSigterm: (server: Server) => unknown, staleMs: number) {
  vi.useFakeTimers();
  const result = { refused: 0, answered: 0, answeredAtExit: -1 };
  vi.spyOn(process, 'exit').mockImplementation(() => {
    result.answeredAtExit = result.answered;
    vi.clearAllTimers();
    return undefined as never;
  });
  const endTimes = new Set<number>();
  let onClosed: (() => void) | undefined;
  const server = createServer();
  server.close = (done) => {
    onClosed = done;
    if (endTimes.size === 0) done?.();
    return server;
  };
  onSigterm(server);
  for (let ms = 500; ms <= 30_000; ms += 500) {
    await vi.advanceTimersByTimeAsync(500);
    if (endTimes.delete(ms)) {
      result.answered++;
      if (endTimes.size === 0) onClosed?.();
    }
    if (ms > staleMs) continue;
    if (onClosed) result.refused++;
    else {
      const request = new IncomingMessage(new Socket());
      server.emit('request', request, new ServerResponse(request));
      endTimes.add(ms + 4000);
    }
  }
  return result;
}

it('only the broken version refuses callers that still have the old address', async () => {
  expect(await shutDown(broken.onSigterm, 5000)).toEqual({ refused: 10, answered: 0, answeredAtExit: 0 });
  expect(await shutDown(fixed.onSigterm, 5000)).toEqual({ refused: 0, answered: 10, answeredAtExit: 10 });
});

it('the fixed version keeps serving while requests arrive after the TTL', async () => {
  expect(await shutDown(fixed.onSigterm, 15_000)).toEqual({ refused: 0, answered: 30, answeredAtExit: 30 });
});

it('the fixed version finishes what it has accepted, even if callers never leave', async () => {
  expect(await shutDown(fixed.onSigterm, Infinity)).toEqual({
    refused: 21,
    answered: 39,
    answeredAtExit: 39,
  });
});

it('the fixed version tells a keep-alive caller to close its connection', async () => {
  const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const getHeader = async () => (await fetch(url)).headers.get('Connection');
  expect(await getHeader()).toBe('keep-alive');
  vi.useFakeTimers();
  void fixed.onSigterm(server);
  vi.useRealTimers();
  expect(await getHeader()).toBe('close');
});

it('the fixed version exits with an error if a caller falls silent halfway through its request', async () => {
  const server = createServer((request, response) => request.resume().on('end', () => response.end()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const caller = connect((server.address() as AddressInfo).port, '127.0.0.1');
  caller.write('POST / HTTP/1.1\r\nHost: shop\r\nContent-Length: 8\r\n\r\nhalf');
  await once(server, 'request');
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  vi.useFakeTimers();
  void fixed.onSigterm(server);
  await vi.runAllTimersAsync();
  const exitCodes = exit.mock.calls.flat();
  caller.destroy();
  await once(server, 'close');
  expect(exitCodes).toEqual([1]);
});
