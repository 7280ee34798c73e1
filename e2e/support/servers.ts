import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { type APIRequestContext, expect } from '@playwright/test';

/** Only catches hangs. */
const STARTUP_TIMEOUT = { timeout: 300_000 };
const URL_PATTERN = /http:\S+\//;

/** Runs a script with this Node, and resolves as soon as it prints a URL. Rejects if it exits before that. */
async function startServer(args: readonly string[], cwd: string) {
  // An earlier test that ran a build may have left NODE_ENV set to production.
  const server = spawn(process.execPath, args, { cwd, env: { ...process.env, NODE_ENV: 'development' } });
  const exited = once(server, 'exit');
  const stop = async () => {
    server.kill();
    await exited;
  };
  let output = '';
  for (const stream of [server.stdout, server.stderr]) {
    stream.on('data', (text) => {
      output += stripVTControlCharacters(String(text));
    });
  }
  try {
    await expect.poll(() => URL_PATTERN.test(output) || server.exitCode !== null, STARTUP_TIMEOUT).toBe(true);
    expect(server.exitCode, output).toBeNull();
  } catch (error) {
    await stop();
    throw error;
  }
  return { url: URL_PATTERN.exec(output)?.[0] ?? '', stop, getOutput: () => output };
}

/** Starts the server of `npm run dev` in the project `cwd`. */
export const startDevServer = (cwd: string) =>
  startServer(['node_modules/vite/bin/vite.js', '--host', '127.0.0.1'], cwd);

/** Does what `npm start` does in the project `cwd`. Port 0 picks a free one. */
export const startLocalSite = (
  cwd = fileURLToPath(new URL('../../', import.meta.url)),
  port = '0',
  options: readonly string[] = [],
) => startServer(['src/tooling/scripts/start.mjs', '--port', port, ...options], cwd);

/** Waits until Vite serves the app instead of its placeholder page. */
export function waitForFirstBundle(request: APIRequestContext): Promise<void> {
  // Unlike `poll`, `toPass` also retries if the busy server resets the connection.
  return expect(async () => {
    expect(await (await request.get('')).text()).toContain('id="root"');
  }).toPass(STARTUP_TIMEOUT);
}
