import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from '@playwright/test';
import { serve } from '../../src/tooling/scripts/serve.mjs';
import { waitForPage } from './actions';
import { createErrorMonitor, expect } from './fixtures';

const dist = fileURLToPath(new URL('../../dist/', import.meta.url));

/** Waits until the service worker has precached the app and controls the page. */
async function waitForServiceWorker(page: Page): Promise<void> {
  // Precaching fetches hundreds of files, possibly on a busy machine.
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, {
    timeout: 90_000,
  });
}

/** Serves a copy of the build that a test can modify or stop, and opens `route` under its service worker. */
export async function startIsolatedSite(
  browser: Browser,
  prepare: (page: Page) => Promise<void> = async () => {},
  route = '',
) {
  const root = mkdtempSync(join(tmpdir(), 'faultline-'));
  cpSync(dist, root, { recursive: true });
  const server = await serve({ root, port: 0 });
  const context = await browser.newContext({ baseURL: server.url });
  const monitor = createErrorMonitor(new URL(server.url).origin);
  monitor.add(context);
  const page = await context.newPage();
  await prepare(page);
  await page.goto(route);
  await waitForPage(page);
  await waitForServiceWorker(page);
  const cleanUp = async () => {
    // Copy the errors first: the screenshot that Playwright takes on close violates the CSP.
    const errors = [...monitor.errors];
    await context.close();
    await server.close();
    rmSync(root, { recursive: true });
    expect(errors).toEqual([]);
  };
  return { root, server, context, monitor, page, cleanUp };
}
