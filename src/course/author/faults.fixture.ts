/** Faults for the remote calls of the lessons' snippets. The fixture forces their order, so no test waits for a timer. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Client, Pool, PoolClient } from 'pg';
import { expect, onTestFinished, vi } from 'vitest';

/**
 * What the service does after it has received a request:
 * - a number: answers with that status, and a body. A 302 leads to a login page, which answers 200;
 * - `lost`: breaks the connection;
 * - `silence`: says nothing, until the caller's timeout ends;
 * - `slow body`, `broken body`: sends 201 and half a body, and then does one of those two.
 */
export type Reply = number | 'lost' | 'silence' | 'slow body' | 'broken body';

export interface Service {
  readonly url: string;
  readonly requests: readonly IncomingMessage[];
  /** Counts the responses whose body was neither read nor cancelled. */
  countUnreadBodies(): number;
}

/**
 * Starts an HTTP server on loopback, for the current test. The real `fetch` sends every request there, whatever its
 * host. A signal of `AbortSignal.timeout` ends only when a reply says so, and a call without one then fails the test.
 * @param replies One for each request, in order. The last one repeats.
 */
export async function startService(...replies: [Reply, ...Reply[]]): Promise<Service> {
  const requests: IncomingMessage[] = [];
  const responses: Response[] = [];
  const timers = new Map<unknown, AbortController>();
  let reply: Reply | undefined;
  let timer: AbortController | undefined;
  function expire() {
    expect.soft(timer, 'the timeout of the call').toBeDefined();
    if (timer) timer.abort(new DOMException('Timed out', 'TimeoutError'));
    else server.closeAllConnections();
  }
  function answer(request: IncomingMessage, response: ServerResponse) {
    if (request.url === '/login') return response.end('Log in');
    reply = replies[requests.push(request) - 1] ?? replies.at(-1);
    if (typeof reply === 'number') return response.writeHead(reply, { Location: '/login' }).end('body');
    if (reply === 'lost') return response.destroy();
    if (reply === 'silence') return expire();
    return response.writeHead(201).write('bo');
  }
  const server = createServer(answer).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  const timeoutSpy = vi.spyOn(AbortSignal, 'timeout').mockImplementation(() => {
    const controller = new AbortController();
    timers.set(controller.signal, controller);
    return controller.signal;
  });
  const realFetch = fetch;
  const fetchSpy = vi.spyOn(globalThis, 'fetch').mockImplementation(async (input, init) => {
    timer = timers.get(init?.signal);
    const request = input instanceof Request ? input : undefined;
    const { pathname } = new URL(request?.url ?? String(input), url);
    const response = await realFetch(new Request(url + pathname, request), init);
    responses.push(response);
    // Only after the caller has seen the status.
    if (reply === 'slow body') setImmediate(expire);
    if (reply === 'broken body') {
      server.closeAllConnections();
      const reader = response.body?.getReader();
      await reader?.closed.catch(() => reader.releaseLock());
    }
    return response;
  });
  onTestFinished(() => {
    timeoutSpy.mockRestore();
    fetchSpy.mockRestore();
    server.close().closeAllConnections();
  });
  return {
    url,
    requests,
    countUnreadBodies: () => responses.filter(({ body, bodyUsed }) => body && !bodyUsed).length,
  };
}

/** Returns a call as the retry snippets take it. It throws unless the service answers with a success and a whole body. */
export const createCall =
  ({ url }: Service) =>
  async (signal?: AbortSignal) => {
    const reply = await fetch(url, { signal: signal ?? null });
    const body = await reply.text();
    if (!reply.ok) throw new Error(`Status ${reply.status}`);
    return body;
  };

/** Lets PostgreSQL run this client's next statement, and breaks the connection instead of delivering the reply. */
export function loseClientReply(client: PoolClient): void {
  const socket: Duplex = (client as unknown as Client).connection.stream;
  socket.push = () => !socket.destroy();
}

/** Does the same to the pool's next query, or to a later one if you `skip` some. */
export function loseReply(pool: Pool, skip = 0): void {
  pool.once('acquire', (client) => (skip > 0 ? loseReply(pool, skip - 1) : loseClientReply(client)));
}
