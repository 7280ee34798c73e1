// @ts-check
// `npm start`: builds the site if a source has changed, and serves it. Plain JavaScript, so that a second start needs
// no compiler, and the server stays small.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { InvalidArgumentError, program } from 'commander';
import { buildIfChanged, LOCAL_SITE } from './local-site.mjs';
import { serve } from './serve.mjs';

const root = fileURLToPath(new URL('../../../', import.meta.url));
/** Browsers keep progress per origin, so this must not change between releases. */
const DEFAULT_PORT = 5173;
const MAX_PORT = 65_535;
const PORTS_TO_TRY = 20;
const ALL_ADDRESSES = '0.0.0.0';

function parsePort(/** @type {string} */ text) {
  if (!/^\d+$/.test(text) || Number(text) > MAX_PORT)
    throw new InvalidArgumentError(`Give a number up to ${MAX_PORT}.`);
  return Number(text);
}

/** Returns the path with a leading slash, and without a trailing one. */
function parsePrefix(/** @type {string} */ text) {
  if (/[:?#\s]/.test(text)) throw new InvalidArgumentError('Give only a path, such as /proxy/5173/.');
  return `/${text}/`.replace(/\/+/g, '/').slice(0, -1);
}

/** Builds in a process of its own, which gives its memory back. It reports its steps; see `build-progress.ts`. */
async function build() {
  console.log(
    'Building the course. This takes up to a minute. Later starts skip it, until a source changes.',
  );
  const child = fork(join(root, 'node_modules/vite/bin/vite.js'), ['build', `--mode=${LOCAL_SITE.mode}`], {
    cwd: root,
    env: { ...process.env, NODE_ENV: 'production' },
  });
  const stopBuild = () => child.kill();
  process.once('SIGTERM', stopBuild);
  child.on('message', (step) => console.log(`  ${process.uptime().toFixed(0).padStart(3)} s  ${step}`));
  const [exitCode] = await once(child, 'exit');
  process.off('SIGTERM', stopBuild);
  if (exitCode !== 0)
    throw new Error('The build did not finish. Fix any error above, and run npm start again.');
}

/** `localhost` has two addresses. We could listen on one, while the browser reaches another program on the other. */
async function isAnswering(/** @type {number} */ port) {
  const attempts = ['127.0.0.1', '::1'].map(async (host) => {
    const socket = connect({ host, port, signal: AbortSignal.timeout(300) });
    await once(socket, 'connect');
    socket.on('error', () => {}).destroy();
  });
  return (await Promise.allSettled(attempts)).some(({ status }) => status === 'fulfilled');
}

/** Serves on the first free port from `firstPort`, and returns the address. */
async function listen(/** @type {string} */ host, /** @type {number} */ firstPort, prefix = '') {
  const options = { root: join(root, LOCAL_SITE.folder), base: LOCAL_SITE.base, host, isSinglePage: true };
  const lastPort = Math.min(firstPort + PORTS_TO_TRY - 1, MAX_PORT);
  for (let port = firstPort; port <= lastPort; port++) {
    if (await isAnswering(port)) continue;
    try {
      return new URL((await serve({ ...options, prefix, port })).url);
    } catch (error) {
      // Windows refuses the ports that it has reserved with `EACCES`.
      const { code } = /** @type {NodeJS.ErrnoException} */ (error);
      if (code !== 'EADDRINUSE' && code !== 'EACCES') throw error;
    }
  }
  throw new Error(
    `Ports ${firstPort} to ${lastPort} are not available. Choose another: npm start -- --port 8080`,
  );
}

function printAddresses(/** @type {URL} */ url, /** @type {number} */ wantedPort) {
  const formatAddress = (/** @type {string} */ host) => `http://${host}:${url.port}${url.pathname}`;
  const isShared = url.hostname === ALL_ADDRESSES;
  console.log(`\nFaultline is ready at ${formatAddress(isShared ? 'localhost' : url.hostname)}`);
  if (isShared) {
    for (const { family, internal, address } of Object.values(networkInterfaces()).flatMap(
      (list) => list ?? [],
    ))
      if (family === 'IPv4' && !internal)
        console.log(`On your network, without offline use: ${formatAddress(address)}`);
  }
  if (wantedPort !== 0 && Number(url.port || 80) !== wantedPort)
    console.log(
      `\nPort ${wantedPort} is busy. Your browser saves progress per port, so what you saved on ${wantedPort} won't show here.\n` +
        `It is not lost: stop the program on port ${wantedPort}, and run npm start again.\n`,
    );
  console.log('Press Ctrl+C to stop.');
}

const { host, port, prefix } = program
  .name('npm start --')
  .option('--host [address]', 'listen on this address, or on all, so that a phone can connect', 'localhost')
  .option('--port <number>', 'the first port to try', parsePort, DEFAULT_PORT)
  .option('--prefix <path>', 'what a proxy leaves before each path, such as /proxy/5173/', parsePrefix)
  .parse()
  .opts();

try {
  await buildIfChanged(root, build);
  printAddresses(await listen(host === true ? ALL_ADDRESSES : host, port, prefix), port);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
