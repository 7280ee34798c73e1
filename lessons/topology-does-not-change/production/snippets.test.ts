import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Callers keep the old address for 5 s after SIGTERM, and send one request per second that takes 8 s. */
function shutDown(onSigterm: typeof fixed.onSigterm) {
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
  for (let second = 1; second <= 30; second++) {
    vi.advanceTimersByTime(1000);
    if (endTimes.delete(second)) {
      result.answered++;
      if (endTimes.size === 0) onClosed?.();
    }
    if (second > 5) continue;
    if (onClosed) result.refused++;
    else endTimes.add(second + 8);
  }
  return result;
}

it('only the broken version refuses callers that still have the old address', () => {
  expect(shutDown(broken.onSigterm)).toEqual({ refused: 5, answered: 0, answeredAtExit: 0 });
  expect(shutDown(fixed.onSigterm)).toEqual({ refused: 0, answered: 5, answeredAtExit: 5 });
});

it('the fixed version tells a keep-alive caller to close its connection', async () => {
  const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const getHeader = async () => (await fetch(url)).headers.get('Connection');
  expect(await getHeader()).toBe('keep-alive');
  vi.useFakeTimers();
  fixed.onSigterm(server);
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
  fixed.onSigterm(server);
  await vi.runAllTimersAsync();
  const exitCodes = exit.mock.calls.flat();
  caller.destroy();
  await once(server, 'close');
  expect(exitCodes).toEqual([1]);
});
