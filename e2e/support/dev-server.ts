import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { type APIRequestContext, expect } from '@playwright/test';

/** Only catches hangs. */
const STARTUP_TIMEOUT = { timeout: 300_000 };
const URL_PATTERN = /http:\S+\//;

/** Starts the server of `npm start` in `cwd`, and resolves as soon as it prints its URL. */
export async function startDevServer(cwd = fileURLToPath(new URL('../../', import.meta.url))) {
  // An earlier test that ran a build may have left NODE_ENV set to production.
  const env = { ...process.env, NODE_ENV: 'development' };
  const server = spawn(process.execPath, ['node_modules/vite/bin/vite.js', '--host', '127.0.0.1'], {
    cwd,
    env,
  });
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
    await expect.poll(() => output, STARTUP_TIMEOUT).toMatch(URL_PATTERN);
  } catch (error) {
    await stop();
    throw error;
  }
  return { url: URL_PATTERN.exec(output)?.[0] ?? '', stop };
}

/** Waits until Vite serves the app instead of its placeholder page. */
export function waitForFirstBundle(request: APIRequestContext): Promise<void> {
  // Unlike `poll`, `toPass` also retries if the busy server resets the connection.
  return expect(async () => {
    expect(await (await request.get('')).text()).toContain('id="root"');
  }).toPass(STARTUP_TIMEOUT);
}
