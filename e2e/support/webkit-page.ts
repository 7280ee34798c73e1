/** Drives WebKit through Playwright's build or, where that cannot be downloaded, WebKitGTK's WebDriver server. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, webkit } from '@playwright/test';
import { ensureBrowser } from '../../src/tooling/scripts/browsers.mjs';

/** Key codes from the W3C WebDriver specification. */
const KEY_CODES = { End: '\uE010', Enter: '\uE007', Home: '\uE011' };

export interface WebKitPage {
  goto(url: string): Promise<unknown>;
  evaluate(expression: string): Promise<unknown>;
  /** Focuses the first element that matches a CSS selector and presses a key. */
  press(selector: string, key: keyof typeof KEY_CODES): Promise<unknown>;
}

/** Opens a page, passes it to `use` and closes the browser afterwards. */
export async function withWebKitPage(use: (page: WebKitPage) => Promise<void>): Promise<void> {
  const { path, bundled } = await ensureBrowser('webkit');
  if (!bundled) return withWebDriverPage(path, use);
  const browser = await webkit.launch();
  try {
    await use(await browser.newPage());
  } finally {
    await browser.close();
  }
}

async function withWebDriverPage(driverPath: string, use: (page: WebKitPage) => Promise<void>) {
  const port = await findFreePort();
  // WebKitGTK has no headless mode. The process group lets us stop the X server, driver and browser together.
  const driver = spawn('xvfb-run', ['--auto-servernum', driverPath, `--port=${port}`], {
    detached: true,
    stdio: 'ignore',
  });
  await once(driver, 'spawn');
  const origin = `http://127.0.0.1:${port}`;
  const post = async (path: string, body: object) => {
    const response = await fetch(`${origin}/session${path}`, { method: 'POST', body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`WebDriver ${path}: ${value.error} ${value.message}`);
    return value;
  };
  try {
    await expect(() => fetch(`${origin}/status`)).toPass({ timeout: 60_000 });
    const { sessionId } = await post('', { capabilities: {} });
    const evaluate = (expression: string) =>
      post(`/${sessionId}/execute/sync`, { script: `return ${expression}`, args: [] });
    await use({
      goto: (url) => post(`/${sessionId}/url`, { url }),
      evaluate,
      async press(selector, key) {
        await evaluate(`document.querySelector(${JSON.stringify(selector)}).focus()`);
        const actions = ['keyDown', 'keyUp'].map((type) => ({ type, value: KEY_CODES[key] }));
        await post(`/${sessionId}/actions`, { actions: [{ type: 'key', id: 'keyboard', actions }] });
      },
    });
  } finally {
    if (driver.pid) process.kill(-driver.pid);
  }
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
