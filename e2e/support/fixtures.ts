// Playwright fixtures. Every test fails if its page logs an error, throws, has a failed request or contacts
// another host. Import `test` and `expect` from here, not from Playwright.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { type BrowserContext, test as base, expect, type Page } from '@playwright/test';
import type Axe from 'axe-core';

// Runs axe on the current page, without iframes. Playwright's axe wrapper is slower: it injects the library
// twice per scan and returns every passing element.
declare const axe: typeof Axe;

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Returns one message per violating element. Throws if `selector` matches nothing. */
async function findAxeViolations(page: Page, options: Axe.RunOptions, selector?: string): Promise<string[]> {
  if (await page.evaluate(() => typeof axe === 'undefined')) await page.evaluate(`${axeSource}; undefined`);
  return page.evaluate(
    async ([options, selector]) => {
      const { violations } = await axe.run(selector ?? document, { ...options, resultTypes: ['violations'] });
      return violations.flatMap(({ id, help, nodes }) =>
        nodes.map(({ target }) => `${id}: ${help} (${target.join(' ')})`),
      );
    },
    [options, selector] as const,
  );
}

export { expect, type Page };

export type ErrorMonitor = {
  /** The errors so far. */
  readonly errors: string[];
  /** Ignores errors that a test causes on purpose. `reason` is only documentation. */
  allow(pattern: RegExp, reason: string): void;
  /** Monitors an additional browser context. */
  add(context: BrowserContext): void;
};

/** Leaving a page while it loads cancels its requests, which is not an error. */
const CANCELLED_REQUEST = /ERR_ABORTED|NS_BINDING_ABORTED|cancelled/i;

/** Runs in the page. Keeps the announcer's messages in an attribute, so that `getByText` doesn't find a text twice. */
function divertAnnouncements(): void {
  const { replaceChildren } = Element.prototype;
  Element.prototype.replaceChildren = function (...nodes) {
    if (this.id !== 'announcer') replaceChildren.apply(this, nodes);
    else if (nodes[0] instanceof Node) this.setAttribute('data-message', nodes[0].textContent ?? '');
  };
}

export function createErrorMonitor(origin: string): ErrorMonitor {
  const errors: string[] = [];
  const allowed: RegExp[] = [];
  const report = (message: string) => {
    if (!allowed.some((pattern) => pattern.test(message))) errors.push(message);
  };
  return {
    errors,
    allow(pattern) {
      allowed.push(pattern);
      const remaining = errors.filter((message) => !pattern.test(message));
      errors.splice(0, errors.length, ...remaining);
    },
    add(context) {
      void context.addInitScript(divertAnnouncements).catch(() => {});
      context.on('console', (message) => {
        if (message.type() === 'error') report(`console: ${message.text()}`);
      });
      context.on('weberror', (error) => report(`thrown: ${error.error().stack || error.error().message}`));
      context.on('requestfailed', (request) => {
        const reason = request.failure()?.errorText ?? 'unknown';
        if (!CANCELLED_REQUEST.test(reason)) report(`request failed: ${request.url()} (${reason})`);
      });
      context.on('response', (response) => {
        if (response.status() >= 400) report(`status ${response.status()}: ${response.url()}`);
      });
      context.on('request', (request) => {
        const url = new URL(request.url());
        if (/^https?:$/.test(url.protocol) && url.origin !== origin) report(`third party: ${request.url()}`);
      });
    },
  };
}

type Fixtures = {
  monitor: ErrorMonitor;
  /** Runs axe on the page, or only within `selector`. `label` appears in the failure message. */
  axe: (label: string, selector?: string) => Promise<void>;
};

export const test = base.extend<Fixtures>({
  monitor: [
    async ({ context, baseURL }, use) => {
      const monitor = createErrorMonitor(new URL(baseURL ?? 'http://127.0.0.1').origin);
      monitor.add(context);
      // Otherwise every test would also download the offline cache. Offline tests use `isolated-site.ts`.
      await context.addInitScript(() =>
        Object.defineProperty(navigator, 'serviceWorker', { value: undefined }),
      );
      await use(monitor);
      expect(monitor.errors, 'console errors, exceptions and failed requests').toEqual([]);
    },
    { auto: true },
  ],
  axe: async ({ page, browserName }, use) => {
    await use(async (label, selector) => {
      // Avoids redundant scans. Chromium checks all rules in the light theme and only contrast in the dark
      // one. Firefox is slow, so it checks only whole pages, without contrast.
      const isFirefox = browserName === 'firefox';
      if (isFirefox && selector !== undefined) return;
      const isDark = (await page.locator('html').getAttribute('data-theme')) === 'dark';
      const chromiumOptions = isDark ? { runOnly: ['color-contrast'] } : {};
      const options = isFirefox ? { rules: { 'color-contrast': { enabled: false } } } : chromiumOptions;
      expect(await findAxeViolations(page, options, selector), `axe, ${label}`).toEqual([]);
    });
  },
});
