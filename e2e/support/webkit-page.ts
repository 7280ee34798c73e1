/** Drives WebKit through Playwright's build or, where that cannot be downloaded, WebKitGTK's WebDriver server. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, webkit } from '@playwright/test';
import { ensureBrowser } from '../../src/tooling/scripts/browsers.mjs';
import type { PortablePage } from './portable-page';

/** Key codes from the W3C WebDriver specification. */
const KEY_CODES: Record<string, string> = {
  ArrowRight: '\uE014',
  End: '\uE010',
  Enter: '\uE007',
  Home: '\uE011',
};

/** The size of the window. The page's own is a little smaller in WebKitGTK, which has a toolbar. */
const WINDOW = { width: 1280, height: 860 };

/** Opens a page, passes it to `use` and closes the browser afterwards. */
export async function withWebKitPage(use: (page: PortablePage) => Promise<void>): Promise<void> {
  const { path, bundled } = await ensureBrowser('webkit');
  if (!bundled) return withWebDriverPage(path, use);
  const browser = await webkit.launch();
  try {
    await use(await browser.newPage({ viewport: WINDOW }));
  } finally {
    await browser.close();
  }
}

async function withWebDriverPage(driverPath: string, use: (page: PortablePage) => Promise<void>) {
  const port = await findFreePort();
  // WebKitGTK has no headless mode. The process group lets us stop the X server, driver and browser together.
  const driver = spawn(
    'xvfb-run',
    ['--auto-servernum', '--server-args=-screen 0 1440x900x24', driverPath, `--port=${port}`],
    {
      detached: true,
      stdio: 'ignore',
    },
  );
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
    const send = (command: string, body: object = {}) => post(`/${sessionId}/${command}`, body);
    const sendMouse = (action: object) =>
      send('actions', { actions: [{ type: 'pointer', id: 'mouse', actions: [action] }] });
    await send('window/rect', WINDOW);
    await use({
      goto: (url) => send('url', { url }),
      goBack: () => send('back'),
      reload: () => send('refresh'),
      evaluate: (expression) => send('execute/sync', { script: `return ${expression}`, args: [] }),
      mouse: {
        move: (x, y) => sendMouse({ type: 'pointerMove', x: Math.round(x), y: Math.round(y), duration: 0 }),
        down: () => sendMouse({ type: 'pointerDown', button: 0 }),
        up: () => sendMouse({ type: 'pointerUp', button: 0 }),
      },
      keyboard: {
        press(key) {
          const actions = ['keyDown', 'keyUp'].map((type) => ({ type, value: KEY_CODES[key] ?? key }));
          return send('actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
        },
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
