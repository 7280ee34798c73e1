// @ts-check
// Serves dist/ like a minimal static host, under a deep base path and without a fallback to index.html, so
// that a build that works here works anywhere. Does not support range requests, caching or HTTP/2.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, normalize } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';

const DEFAULT_BASE = '/some/deep/base/';
const DEFAULT_PORT = 4179;

/** @type {Record<string, string>} */
const CONTENT_TYPES = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.ico': 'image/x-icon',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.map': 'application/json; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.webmanifest': 'application/manifest+json; charset=utf-8',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
  '.xml': 'application/xml; charset=utf-8',
};
const COMPRESSED_EXTENSIONS = new Set(['.png', '.webp', '.woff2', '.ico']);

/**
 * Keyed by content hash, because tests copy and change files.
 * @type {Map<string, Buffer>}
 */
const gzipCache = new Map();

/** Returns the bytes sent for a file. The size budget tests measure the same bytes. */
export function encodeResponseBody(/** @type {string} */ file) {
  const body = readFileSync(file);
  if (COMPRESSED_EXTENSIONS.has(extname(file))) return { body, encoding: undefined };
  const hash = createHash('sha1').update(body).digest('hex');
  const compressed = gzipCache.get(hash) ?? gzipSync(body, { level: 9 });
  gzipCache.set(hash, compressed);
  return { body: compressed, encoding: 'gzip' };
}

/**
 * @param {{ root: string, base?: string, port?: number, headers?: Record<string, string> }} options Port 0 picks a
 * free port. `headers` are sent with every file.
 * @returns {Promise<{ url: string, close: () => Promise<void> }>} `url` ends with the base path.
 */
export async function serve({ root, base = DEFAULT_BASE, port = 0, headers = {} }) {
  const server = createServer((request, response) => {
    const sendError = (/** @type {number} */ status, /** @type {string} */ text) => {
      response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${text}\n`);
    };
    let path = '';
    try {
      path = decodeURIComponent(new URL(request.url ?? '/', 'http://host').pathname);
    } catch {
      return sendError(400, 'bad address');
    }
    if (request.method !== 'GET' && request.method !== 'HEAD') return sendError(405, 'only GET and HEAD');
    if (!path.startsWith(base)) return sendError(404, 'not found: outside the base path');
    const file = normalize(join(root, path.slice(base.length)));
    if (!file.startsWith(normalize(root)) || !existsSync(file)) return sendError(404, 'not found');
    if (statSync(file).isDirectory() && !path.endsWith('/')) {
      return response.writeHead(301, { location: `${path}/` }).end();
    }
    const target = statSync(file).isDirectory() ? join(file, 'index.html') : file;
    if (!existsSync(target)) return sendError(404, 'not found');
    const { body, encoding } = encodeResponseBody(target);
    const acceptsGzip = /\bgzip\b/.test(String(request.headers['accept-encoding'] ?? ''));
    const payload = encoding && !acceptsGzip ? readFileSync(target) : body;
    response.writeHead(200, {
      'content-type': CONTENT_TYPES[extname(target)] ?? 'application/octet-stream',
      'content-length': payload.length,
      'cache-control': 'no-cache',
      ...headers,
      ...(encoding && acceptsGzip ? { 'content-encoding': encoding } : {}),
    });
    response.end(request.method === 'HEAD' ? undefined : payload);
  });
  await new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => resolve(undefined));
  });
  const address = server.address();
  const boundPort = typeof address === 'object' && address ? address.port : port;
  return {
    url: `http://127.0.0.1:${boundPort}${base}`,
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
