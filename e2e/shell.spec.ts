// The app shell: prerendering, deep links, CSP, themes, navigation, offline use and updates.

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { SIDE_TOOLS } from '../src/course/side-tools';
import { serve } from '../src/tooling/scripts/serve.mjs';
import { button, labFrame, waitForPage } from './support/actions';
import { createErrorMonitor, expect, test } from './support/fixtures';
import { startIsolatedSite } from './support/isolated-site';

const dist = fileURLToPath(new URL('../dist/', import.meta.url));
const routes = [
  '',
  'course/',
  'course/summary/',
  'practice/',
  'practice/vector-stamps/',
  'learn/neither/',
  'lab/',
  'glossary/',
  'theory/',
  'tools/',
  ...SIDE_TOOLS.map(({ address }) => address.slice(1)),
  'about/',
];

test.describe('prerendered pages', () => {
  for (const route of routes) {
    test(`/${route} opens by URL and hydrates without a mismatch`, async ({ page }) => {
      await page.goto(route);
      await waitForPage(page);
      await expect(page.locator('main h1').filter({ visible: true })).toHaveCount(1);
      await expect(page).toHaveTitle(/Faultline/);
      expect(await page.locator('meta[name=description]').getAttribute('content')).not.toBe('');
    });
  }

  for (const slug of ['neither', 'idempotency-keys'])
    test(`${slug} can be read without JavaScript`, { tag: '@firefox' }, async ({ browser, baseURL }) => {
      const context = await browser.newContext({ javaScriptEnabled: false, ...(baseURL ? { baseURL } : {}) });
      const page = await context.newPage();
      // Debian's Firefox ignores `javaScriptEnabled`, so also strip the scripts.
      await page.route(`**/learn/${slug}/`, async (route) => {
        const body = await (await route.fetch()).text();
        await route.fulfill({
          contentType: 'text/html',
          body: body.replace(/<script[\s\S]*?<\/script>/g, ''),
        });
      });
      await page.goto(`learn/${slug}/`);
      await expect(page.locator('main h1')).toBeVisible();
      const wordCount = (await page.locator('main').innerText()).split(/\s+/).length;
      expect(wordCount).toBeGreaterThan(500);
      await expect(page.locator('[data-part=recap] pre:visible')).toHaveCount(2);
      // Controls that need JavaScript are hidden.
      await expect(page.getByRole('group', { name: 'Theme' })).toBeHidden();
      await expect(page.getByRole('button', { name: 'Play', exact: true })).toHaveCount(0);
      await page.getByRole('link', { name: 'Tools' }).first().click();
      await expect(page).toHaveURL(/\/tools\/$/);
      await context.close();
    });

  test('pages have only the boot script, and no inline styles or missing assets', async ({
    page,
    request,
  }) => {
    for (const route of routes) {
      const html = await (await request.get(route)).text();
      expect(html.match(/<script[^>]*>/g), `the scripts of /${route}`).toEqual([
        expect.stringMatching(/^<script src="[./]*assets\/boot-/),
      ]);
      expect(html).not.toMatch(/\sstyle="/);
    }
    // Both block the first paint, so the style sheet must not wait for the script.
    const styleSheet = page.waitForRequest('**/*.css');
    await page.route('**/boot-*.js', (route) => styleSheet.then(() => route.continue()));
    await page.goto('');
    await waitForPage(page);
  });
});

test('the CSP blocks inline scripts, inline styles and third-party requests', { tag: '@firefox' }, async ({
  page,
  monitor,
}) => {
  await page.goto('');
  await waitForPage(page);
  monitor.allow(/Content.Security.Policy|Content-Security-Policy/i, 'the test injects what must be blocked');
  await page.evaluate(async () => {
    const violations: string[] = [];
    document.addEventListener('securitypolicyviolation', (event) =>
      violations.push(event.effectiveDirective),
    );
    const script = document.createElement('script');
    script.textContent = 'window.injected = true';
    document.body.append(script);
    const paragraph = document.createElement('p');
    paragraph.setAttribute('style', 'color: red');
    document.body.append(paragraph);
    await fetch('https://elsewhere.invalid/').catch(() => {});
    Object.assign(window, { violations });
  });
  const violations = () =>
    page.evaluate(() => [...(window as unknown as { violations: string[] }).violations].sort());
  await expect.poll(violations).toEqual(['connect-src', 'script-src-elem', 'style-src-attr']);
  expect(await page.evaluate(() => 'injected' in window)).toBe(false);
});

test.describe('navigation', () => {
  test('a link navigates client-side, sets the title and focuses the heading', {
    tag: '@firefox',
  }, async ({ page }) => {
    await page.goto('');
    await waitForPage(page);
    await page.evaluate(() => Object.assign(window, { sameDocument: true }));
    await page.locator('main').getByRole('link', { name: 'Start the first lesson' }).click();
    await expect(page).toHaveURL(/\/learn\/neither\/$/);
    await expect(page).toHaveTitle('Unknown outcomes · Faultline');
    await expect(page.locator('main h1')).toBeFocused();
    await page.getByRole('link', { name: 'Tools' }).first().click();
    await expect(page).toHaveURL(/base\/tools\/$/);
    await page.getByRole('link', { name: 'Faultline', exact: true }).click();
    await expect(page).toHaveURL(/base\/$/);
    expect(await page.evaluate(() => 'sameDocument' in window)).toBe(true);
  });

  test('a link clicked during navigation resolves against the visible page', async ({ page }) => {
    await page.goto('learn/neither/');
    await waitForPage(page);
    const home = page.getByRole('link', { name: 'Faultline', exact: true });
    // Click after the URL has changed, but before the next page has rendered.
    await home.evaluate((link) => {
      const push = history.pushState.bind(history);
      history.pushState = (...entry) => {
        push(...entry);
        history.pushState = push;
        (link as HTMLAnchorElement).click();
      };
    });
    await page.getByRole('link', { name: 'Tools' }).first().click();
    await expect(page).toHaveURL(/base\/$/);
    await expect(page).toHaveTitle(/^Faultline/);
  });

  test('Back restores the scroll position', { tag: '@firefox' }, async ({ page }) => {
    await page.goto('course/');
    await waitForPage(page);
    await page.evaluate(() => scrollTo(0, 300));
    await expect.poll(() => page.evaluate(() => scrollY)).toBe(300);
    await page.evaluate(() => document.querySelector<HTMLElement>('footer a[href$="about/"]')?.click());
    await expect(page).toHaveURL(/\/about\/$/);
    await expect(page.locator('main h1')).toBeFocused();
    expect(await page.evaluate(() => scrollY)).toBe(0);
    await page.goBack();
    await expect(page).toHaveURL(/\/course\/$/);
    await expect.poll(() => page.evaluate(() => scrollY)).toBe(300);
  });

  test('the skip link focuses the main content', async ({ page }) => {
    await page.goto('lab/');
    await waitForPage(page);
    await page.keyboard.press('Tab');
    await expect(page.getByRole('link', { name: 'Skip to the text' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.locator('main')).toBeFocused();
  });

  test('header controls are at least 44 px, and no page scrolls horizontally', async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    for (const route of routes) {
      await page.goto(route);
      await waitForPage(page);
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(width, `/${route} at 320 px`).toBeLessThanOrEqual(320);
    }
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    for (const control of await page.locator('header a, header button').all()) {
      const box = await control.boundingBox();
      const name = await control.innerText();
      expect(Math.min(box?.width ?? 0, box?.height ?? 0), name).toBeGreaterThanOrEqual(44);
    }
  });

  test('the phone header is one row, and its menu closes on navigation', {
    tag: '@firefox',
  }, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('learn/neither/');
    await waitForPage(page);
    expect((await page.locator('header').first().boundingBox())?.height).toBeLessThanOrEqual(68);
    const mainNav = page.getByRole('navigation', { name: 'Main' });
    await expect(mainNav).toBeHidden();
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    await mainNav.getByRole('link', { name: 'Playground' }).click();
    await expect(page).toHaveURL(/\/playground\/$/);
    await expect(page.locator('#menu:popover-open')).toHaveCount(0);
    // Without a lesson's outline button, the links fit.
    await expect(mainNav).toBeVisible();
  });
});

test('the selected theme is saved and applied before the first paint', { tag: '@firefox' }, async ({
  page,
}) => {
  await page.goto('');
  await waitForPage(page);
  const getBackground = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  await page.getByRole('radio', { name: 'Dark', exact: true }).check({ force: true });
  await expect.poll(getBackground).toBe('rgb(18, 22, 28)');
  await page.goto('lab/', { waitUntil: 'commit' });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await waitForPage(page);
  await expect(page.getByRole('radio', { name: 'Dark', exact: true })).toBeChecked();
  await page.getByRole('radio', { name: 'Light', exact: true }).check({ force: true });
  await expect.poll(getBackground).toBe('rgb(251, 250, 246)');
});

test('the shell has no axe violations in either theme', async ({ page, axe }) => {
  for (const theme of ['Light', 'Dark']) {
    await page.goto('');
    await waitForPage(page);
    await page.getByRole('radio', { name: theme, exact: true }).check({ force: true });
    await axe(`home, ${theme}`);
  }
});

test.describe('unknown URLs', () => {
  test('404.html loads its styles and links home from any depth', async ({ page, monitor, baseURL }) => {
    monitor.allow(/404|ERR_FAILED/, 'the address is missing on purpose');
    const notFoundHtml = readFileSync(join(dist, '404.html'), 'utf8');
    await page.route('**/no/such/page', (route) =>
      route.fulfill({ status: 404, contentType: 'text/html', body: notFoundHtml }),
    );
    await page.goto('no/such/page');
    await waitForPage(page);
    await expect(page.locator('h1')).toHaveText('There is no page at this address');
    await expect.poll(() => page.evaluate(() => getComputedStyle(document.body).margin)).toBe('0px');
    await page.getByRole('link', { name: 'course page' }).click();
    await expect(page).toHaveURL(`${baseURL}course/`);
    await expect(page.getByRole('heading', { level: 1, name: 'Learn' })).toBeVisible();
  });
});

test('a path that starts with two slashes does not redirect to another host', async ({ browser }) => {
  const server = await serve({ root: dist, base: '/', port: 0 });
  const { origin } = new URL(server.url);
  const context = await browser.newContext();
  const monitor = createErrorMonitor(origin);
  monitor.allow(/404/, 'the address is missing on purpose');
  monitor.add(context);
  const page = await context.newPage();
  const body = readFileSync(join(dist, '404.html'), 'utf8');
  await page.route('**/other.example/**', (route) =>
    route.fulfill({ status: 404, contentType: 'text/html', body }),
  );
  await page.goto(`${origin}//other.example/index.html`);
  await waitForPage(page);
  await expect(page).toHaveURL(`${origin}/other.example/`);
  expect(monitor.errors).toEqual([]);
  await context.close();
  await server.close();
});

test.describe('offline', () => {
  test('every page opens by URL after the course is downloaded', async ({ browser }) => {
    const { server, monitor, page, cleanUp } = await startIsolatedSite(browser);
    await button(page, /^Download the course/).click();
    await expect(page.getByText('The whole course works offline.')).toBeVisible();
    // An embed page is cached once it has been opened.
    const embedRoute = 'embed/service/';
    await page.goto(embedRoute);
    await waitForPage(page);
    await server.close();
    for (const route of [...routes, embedRoute]) {
      await page.goto(route);
      await waitForPage(page);
      await expect(page.locator('main h1').filter({ visible: true })).toHaveCount(1);
    }
    // Again, with a query and a hash.
    await page.goto('lab/?hide=log#s=v2.x');
    await waitForPage(page);
    await page.reload();
    await waitForPage(page);
    monitor.allow(/no\/such|REFUSED|Failed to load|no-response/i, 'the page does not exist');
    await page.goto('no/such/page');
    await expect(page.locator('h1')).toHaveText('There is no page at this address');
    await waitForPage(page);
    // A missing trailing slash is added.
    await page.goto('learn/neither');
    await expect(page).toHaveURL(/\/learn\/neither\/$/);
    await waitForPage(page);
    await cleanUp();
  });

  test('client-side navigation works after the first visit', async ({ browser }) => {
    const { server, page, cleanUp } = await startIsolatedSite(browser);
    await server.close();
    await page.getByRole('link', { name: 'Practice', exact: true }).click();
    await expect(page).toHaveTitle('Practice · Faultline');
    await cleanUp();
  });
});

test('an update waits until the user accepts it', { tag: '@firefox' }, async ({ browser }) => {
  const { root, context, page, cleanUp } = await startIsolatedSite(browser);
  await expect(page.getByRole('button', { name: 'Update' })).toHaveCount(0);

  // Simulate a release: change one page and its revision in the service worker.
  const updatedHtml = readFileSync(join(root, 'index.html'), 'utf8').replace('<h2', '<h2 data-version="2"');
  writeFileSync(join(root, 'index.html'), updatedHtml);
  const workerSource = readFileSync(join(root, 'sw.js'), 'utf8');
  const updatedWorker = workerSource.replace(
    /(url:"index\.html",revision:")[0-9a-f]{32}/,
    `$1${'0'.repeat(32)}`,
  );
  expect(updatedWorker).not.toBe(workerSource);
  writeFileSync(join(root, 'sw.js'), updatedWorker);

  await page.reload();
  const updateButton = page.getByRole('button', { name: 'Update' });
  await expect(updateButton).toBeVisible();
  await expect(page.getByText('A new version is ready.')).toBeVisible();
  // On a phone, the notice covers a puzzle's buttons.
  await button(page, 'Dismiss').click();
  await expect(updateButton).toHaveCount(0);
  await page.reload();
  await expect(updateButton).toBeVisible();
  await expect(page.locator('h2[data-version]')).toHaveCount(0);

  const otherTab = await context.newPage();
  // This page loads nothing after hydration. A fetch during the update keeps the old worker until it is idle,
  // which it never is while Playwright is attached.
  await otherTab.goto('about/');
  await waitForPage(otherTab);
  // Holds the activation back, as a busy worker does.
  await page.evaluate(async () => {
    const worker = (await navigator.serviceWorker.ready).waiting as ServiceWorker;
    const post = worker.postMessage.bind(worker);
    const released = new Promise((resolve) => addEventListener('release', resolve));
    worker.postMessage = (message) => void released.then(() => post(message));
  });
  await updateButton.click();
  await expect(button(page, 'Updating…')).toBeDisabled();
  await page.evaluate(() => dispatchEvent(new Event('release')));
  await expect(page.locator('h2[data-version="2"]')).toHaveCount(1);
  await waitForPage(page);
  await expect(updateButton).toHaveCount(0);
  // The other tab shows a notice instead of reloading.
  await expect(otherTab.getByText('Another tab has updated the app.')).toBeVisible();
  await cleanUp();
});

test('an open page can load lazy chunks after another tab has updated', async ({ browser }) => {
  const { root, context, page, cleanUp } = await startIsolatedSite(browser);
  await page.goto('lab/');
  await waitForPage(page);

  // Simulate a release in which the chunk that opens a run no longer exists on the server.
  const [chunk] = readdirSync(join(root, 'assets')).filter((name) => /^LabRun-.*\.js$/.test(name));
  const workerSource = readFileSync(join(root, 'sw.js'), 'utf8');
  const updatedWorker = workerSource.replace(new RegExp(`\\{url:"assets/${chunk}",revision:null\\},?`), '');
  expect(updatedWorker).not.toBe(workerSource);
  writeFileSync(join(root, 'sw.js'), updatedWorker);
  rmSync(join(root, 'assets', chunk ?? ''));

  const otherTab = await context.newPage();
  await otherTab.goto('');
  await waitForPage(otherTab);
  await button(otherTab, 'Update').click();
  await expect(page.getByText('Another tab has updated the app.')).toBeVisible();
  await page.getByRole('link', { name: 'Raft cluster' }).click();
  await expect(labFrame(page)).toBeVisible();
  await cleanUp();
});
