import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';

export const PROXY_PREFIX = '/proxy/5173';

/**
 * Starts a proxy like a hosted editor's, which forwards only the paths below `PROXY_PREFIX`.
 * @returns Its `url`, which ends with that prefix and a slash.
 */
export async function startProxy(target: string, stripsPrefix: boolean) {
  const server = createServer(({ url = '', headers }, response) => {
    if (!`${url}/`.startsWith(`${PROXY_PREFIX}/`)) return response.writeHead(404).end('outside the proxy');
    const path = stripsPrefix ? url.slice(PROXY_PREFIX.length) : url;
    return request(target, { path, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    )
      .on('error', () => response.destroy())
      .end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  function close(): void {
    server.close();
    server.closeAllConnections();
  }
  return { url: `http://127.0.0.1:${port}${PROXY_PREFIX}/`, close };
}
