// @ts-check
// The file server of `npm start`, `npm run preview` and the tests. By default it is a minimal static host, with a deep
// base path and no fallback to index.html, so that a build that works here works anywhere.

import { existsSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { isIPv6 } from 'node:net';
import { join, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import compression from 'compression';
import sirv from 'sirv';

const DEFAULT_BASE = '/some/deep/base/';
const DEFAULT_PORT = 4179;
/** The address of a file, and not of a page: it has an extension other than `.html`. */
const FILE_PATH = /\.(?!html?$)[a-z][a-z0-9]*$/i;
/** The shells of `npm start`, by the number of folders between a page and the base. `404.html` works at any depth. */
const SHELLS = ['index.html', 'top-shell.html', 'shell.html'];

const countFolders = (/** @type {string} */ path) => path.split('/').length - 2;

/**
 * @typedef {object} ServeOptions
 * @property {string} root The folder to serve.
 * @property {string} [base] Its path on the server, with both slashes.
 * @property {number} [port] 0, the default, picks a free one.
 * @property {string} [host] The address to listen on. The default is loopback.
 * @property {Record<string, string>} [headers] Sent with every file.
 * @property {boolean} [isSinglePage] Answers every page's address with a shell, after a redirect if it lacks the base.
 * A missing file is still a 404.
 * @property {string} [prefix] What a proxy leaves before each path, such as `/proxy/5173`. Paths without it work too.
 */

/**
 * @param {ServeOptions} options
 * @returns {Promise<{ url: string, close: () => Promise<void> }>} `url` ends with the base path.
 * @throws {NodeJS.ErrnoException} If it can't listen, for example with the code `EADDRINUSE`.
 */
export async function serve({
  root,
  base = DEFAULT_BASE,
  port = 0,
  host = '127.0.0.1',
  headers = {},
  isSinglePage = false,
  prefix = '',
}) {
  const compress = /** @type {import('sirv').RequestHandler} */ (compression());
  // With `dev`, it looks at the disk for each request, because builds and tests replace files.
  const sendFile = sirv(root, {
    dev: true,
    setHeaders: (response) => response.setHeaders(new Headers({ 'cache-control': 'no-cache', ...headers })),
  });
  const server = createServer((request, response) => {
    const sendError = (/** @type {number} */ status, /** @type {string} */ text) => {
      response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${text}\n`);
    };
    let url;
    let pathname;
    let path;
    try {
      url = new URL(`http://host${request.url}`);
      pathname = `${url.pathname}/`.startsWith(`${prefix}/`)
        ? url.pathname.slice(prefix.length)
        : url.pathname;
      path = decodeURIComponent(pathname);
    } catch {
      return sendError(400, 'bad address');
    }
    if (request.method !== 'GET' && request.method !== 'HEAD') return sendError(405, 'only GET and HEAD');
    // Relative, so that it stays below the path that a proxy adds.
    const toRoot =
      pathname === '' ? `./${prefix.split('/').at(-1)}` : `.${'/..'.repeat(countFolders(pathname))}`;
    // Temporary, because a browser would remember a permanent one for whatever uses this port next.
    const redirect = (/** @type {string} */ to) =>
      response.writeHead(302, { location: toRoot + to + url.search }).end();
    if (`${path}/` === base) return redirect(base);
    const isPage = isSinglePage && !FILE_PATH.test(path);
    if (!path.startsWith(base))
      return isPage ? redirect(base + pathname.slice(1)) : sendError(404, 'not found: outside the base path');
    const name = path.slice(base.length);
    // The service worker fetches the shells by their names.
    const isShell = [...SHELLS, '404.html'].includes(name);
    const shell = SHELLS[countFolders(pathname) - countFolders(base)] ?? '404.html';
    const fileName = isPage && !isShell ? shell : name;
    const file = join(root, fileName);
    if (!(file + sep).startsWith(join(root, sep)) || !existsSync(file)) return sendError(404, 'not found');
    if (statSync(file).isDirectory() && !path.endsWith('/')) return redirect(`${pathname}/`);
    request.url = `/${encodeURI(fileName)}`;
    compress(request, response, () => sendFile(request, response, () => sendError(404, 'not found')));
  });
  await new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => resolve(undefined));
  });
  const address = server.address();
  const boundPort = typeof address === 'object' && address ? address.port : port;
  return {
    url: `http://${isIPv6(host) ? `[${host}]` : host}:${boundPort}${base}`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
  const root = fileURLToPath(new URL('../../../dist/', import.meta.url));
  if (!existsSync(join(root, 'index.html'))) {
    console.error('There is no build to serve: run `npm run build` first.');
    process.exit(1);
  }
  const { url } = await serve({ root, port: Number(process.env.FAULTLINE_PORT ?? DEFAULT_PORT) });
  console.log(`Serving the build at ${url}`);
}
