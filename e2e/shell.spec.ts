// What surrounds every page, in the real build under a deep base: prerendered text, deep links, the policy, the
// theme, navigation, and the whole lab with the network off.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { serve } from '../src/tooling/scripts/serve.mjs';
import { expect, test, watching } from './support/fixtures';
import { ownServer } from './support/own-server';
import { button, ready } from './support/steps';

const dist = fileURLToPath(new URL('../dist/', import.meta.url));
const routes = ['', 'course/', 'learn/neither/', 'lab/', 'history/', 'chaos/', 'gallery/'];

test.describe('every page is a file', () => {
  for (const route of routes) {
    test(`/${route} opens from its address, and hydrates without a difference`, async ({ page }) => {
      await page.goto(route);
      await ready(page);
      await expect(page.locator('main h1').filter({ visible: true })).toHaveCount(1);
      await expect(page).toHaveTitle(/Faultline/);
      expect(await page.locator('meta[name=description]').getAttribute('content')).not.toBe('');
    });
  }

  test('a lesson can be read without JavaScript', { tag: '@firefox' }, async ({ browser, baseURL }) => {
    const context = await browser.newContext({ javaScriptEnabled: false, ...(baseURL ? { baseURL } : {}) });
    const page = await context.newPage();
    // Debian's Firefox takes no notice of the switch above, so the scripts are taken out of the page as well.
    await page.route('**/learn/neither/', async (route) => {
      const body = await (await route.fetch()).text();
      await route.fulfill({ contentType: 'text/html', body: body.replace(/<script[\s\S]*?<\/script>/g, '') });
    });
    await page.goto('learn/neither/');
    await expect(page.locator('main h1')).toBeVisible();
    const words = (await page.locator('main').innerText()).split(/\s+/).length;
    expect(words).toBeGreaterThan(500);
    // Each step of the story has its picture, which is fetched and drawn when it is scrolled to.
    const pictures = page.getByRole('img', { name: /^The figure at step/ });
    await expect(pictures).toHaveCount(4);
    for (const picture of await pictures.all()) {
      await picture.scrollIntoViewIfNeeded();
      await expect
        .poll(() => picture.evaluate((img: HTMLImageElement) => img.naturalWidth))
        .toBeGreaterThan(0);
    }
    // What could do nothing is not shown.
    await expect(page.getByRole('group', { name: 'Theme' })).toBeHidden();
    await expect(page.getByRole('button', { name: 'Next', exact: true })).toBeHidden();
    await page.getByRole('link', { name: 'Lab' }).first().click();
    await expect(page).toHaveURL(/\/lab\/$/);
    await context.close();
  });

  test('no script, style sheet or font is asked for that the page does not have', async ({
    page,
    request,
  }) => {
    for (const route of routes) {
      const html = await (await request.get(route)).text();
      expect(html, `/${route} starts scripts before its text is painted`).not.toMatch(/<script[^>]*\ssrc=/);
      expect(html).not.toMatch(/\sstyle="/);
    }
    await page.goto('');
    await ready(page);
  });
});

test('the policy forbids what the pages do not do', { tag: '@firefox' }, async ({ page, watch }) => {
  await page.goto('');
  await ready(page);
  watch.allow(/Content.Security.Policy|Content-Security-Policy/i, 'the test injects what must be refused');
  await page.evaluate(async () => {
    const refused: string[] = [];
    document.addEventListener('securitypolicyviolation', (event) => refused.push(event.effectiveDirective));
    const script = document.createElement('script');
    script.textContent = 'window.injected = true';
    document.body.append(script);
    const paragraph = document.createElement('p');
    paragraph.setAttribute('style', 'color: red');
    document.body.append(paragraph);
    await fetch('https://elsewhere.invalid/').catch(() => {});
    Object.assign(window, { refused });
  });
  const refused = () => page.evaluate(() => [...(window as unknown as { refused: string[] }).refused].sort());
  await expect.poll(refused).toEqual(['connect-src', 'script-src-elem', 'style-src-attr']);
  expect(await page.evaluate(() => 'injected' in window)).toBe(false);
});

test.describe('moving about', () => {
  test('a click loads no new document, names the page and moves focus to its heading', {
    tag: '@firefox',
  }, async ({ page }) => {
    await page.goto('');
    await ready(page);
    await page.evaluate(() => Object.assign(window, { same: true }));
    await page
      .locator('main')
      .getByRole('link', { name: /^Start with lesson 1/ })
      .click();
    await expect(page).toHaveURL(/\/learn\/neither\/$/);
    await expect(page).toHaveTitle(/Succeed, throw, or neither/);
    await expect(page.locator('main h1')).toBeFocused();
    await page.getByRole('link', { name: 'Lab' }).first().click();
    await expect(page).toHaveURL(/base\/lab\/$/);
    await page.getByRole('link', { name: 'Faultline' }).click();
    await expect(page).toHaveURL(/base\/$/);
    expect(await page.evaluate(() => 'same' in window)).toBe(true);
  });

  test('a link pressed before the next page is drawn leads where it led on the page one sees', async ({
    page,
  }) => {
    await page.goto('learn/neither/');
    await ready(page);
    const home = page.getByRole('link', { name: 'Faultline' });
    // The address of the lab is there, and its page is not.
    await home.evaluate((link) => {
      const push = history.pushState.bind(history);
      history.pushState = (...entry) => {
        push(...entry);
        history.pushState = push;
        (link as HTMLAnchorElement).click();
      };
    });
    await page.getByRole('link', { name: 'Lab' }).first().click();
    await expect(page).toHaveURL(/base\/$/);
    await expect(page).toHaveTitle(/^Faultline/);
  });

  test('back returns to the place one left', { tag: '@firefox' }, async ({ page }) => {
    await page.goto('course/');
    await ready(page);
    await page.evaluate(() => scrollTo(0, 300));
    await expect.poll(() => page.evaluate(() => scrollY)).toBe(300);
    await page.evaluate(() => document.querySelector<HTMLElement>('header a[href$="history/"]')?.click());
    await expect(page).toHaveURL(/\/history\/$/);
    await expect(page.locator('main h1')).toBeFocused();
    expect(await page.evaluate(() => scrollY)).toBe(0);
    await page.goBack();
    await expect(page).toHaveURL(/\/course\/$/);
    await expect.poll(() => page.evaluate(() => scrollY)).toBe(300);
  });

  test('the skip link goes to the text', async ({ page }) => {
    await page.goto('lab/');
    await ready(page);
    await page.keyboard.press('Tab');
    await expect(page.getByRole('link', { name: 'Skip to the text' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.locator('main')).toBeFocused();
  });

  test('every control of the shell is large enough for a thumb, and nothing scrolls sideways', async ({
    page,
  }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    for (const route of routes) {
      await page.goto(route);
      // The theme switch is there only once scripts have run.
      await ready(page);
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(width, `/${route} at 320 px`).toBeLessThanOrEqual(320);
    }
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    for (const control of await page.locator('header a, header label, header button').all()) {
      const box = await control.boundingBox();
      const name = await control.innerText();
      expect(Math.min(box?.width ?? 0, box?.height ?? 0), name).toBeGreaterThanOrEqual(44);
    }
  });

  test('on a phone the header is one row, and its menu leads to another page and closes', {
    tag: '@firefox',
  }, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('learn/neither/');
    await ready(page);
    expect((await page.locator('header').first().boundingBox())?.height).toBeLessThanOrEqual(52);
    const places = page.getByRole('navigation', { name: 'Main' });
    await expect(places).toBeHidden();
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    await places.getByRole('link', { name: 'Course' }).click();
    await expect(page).toHaveURL(/\/course\/$/);
    await expect(places).toBeHidden();
    await page.setViewportSize({ width: 1280, height: 800 });
    await expect(places).toBeVisible();
  });
});

test('the chosen theme is kept, and is there before the first paint', { tag: '@firefox' }, async ({
  page,
}) => {
  await page.goto('');
  await ready(page);
  const paper = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  await page.getByRole('radio', { name: 'Dark', exact: true }).check({ force: true });
  await expect.poll(paper).toBe('rgb(18, 22, 28)');
  await page.goto('lab/', { waitUntil: 'commit' });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await ready(page);
  await expect(page.getByRole('radio', { name: 'Dark', exact: true })).toBeChecked();
  await page.getByRole('radio', { name: 'Light', exact: true }).check({ force: true });
  await expect.poll(paper).toBe('rgb(251, 250, 246)');
});

test('axe finds nothing in the shell, in either theme', async ({ page, axe }) => {
  for (const theme of ['Light', 'Dark']) {
    await page.goto('');
    await ready(page);
    await page.getByRole('radio', { name: theme, exact: true }).check({ force: true });
    await axe(`home, ${theme}`);
  }
});

test.describe('an address that names nothing', () => {
  test('404.html finds its styles and the way home from any depth', async ({ page, watch, baseURL }) => {
    watch.allow(/404|ERR_FAILED/, 'the address is missing on purpose');
    const missing = readFileSync(join(dist, '404.html'), 'utf8');
    await page.route('**/no/such/page', (route) =>
      route.fulfill({ status: 404, contentType: 'text/html', body: missing }),
    );
    await page.goto('no/such/page');
    await ready(page);
    await expect(page.locator('h1')).toHaveText('There is no page at this address');
    await expect.poll(() => page.evaluate(() => getComputedStyle(document.body).margin)).toBe('0px');
    await page.getByRole('link', { name: 'course page' }).click();
    await expect(page).toHaveURL(`${baseURL}course/`);
    await expect(page.getByRole('heading', { level: 1, name: 'Where do you want to start?' })).toBeVisible();
  });
});

test('at the root of a host, an address that begins with two slashes leads to no other host', async ({
  browser,
}) => {
  const server = await serve({ root: dist, base: '/', port: 0 });
  const { origin } = new URL(server.url);
  const context = await browser.newContext();
  const watch = watching(origin);
  watch.allow(/404/, 'the address is missing on purpose');
  watch.add(context);
  const page = await context.newPage();
  const body = readFileSync(join(dist, '404.html'), 'utf8');
  await page.route('**/other.example/**', (route) =>
    route.fulfill({ status: 404, contentType: 'text/html', body }),
  );
  await page.goto(`${origin}//other.example/index.html`);
  await ready(page);
  await expect(page).toHaveURL(`${origin}/other.example/`);
  expect(watch.problems).toEqual([]);
  await context.close();
  await server.close();
});

test.describe('with the server gone', () => {
  test('every page opens from its address once the course is downloaded', async ({ browser }) => {
    const { server, watch, page, end } = await ownServer(browser);
    await button(page, /^Download the course/).click();
    await expect(page.getByText('The whole course works offline.')).toBeVisible();
    // A figure in a frame is kept once it has been opened.
    const framed = 'embed/service/';
    await page.goto(framed);
    await ready(page);
    await server.close();
    for (const route of [...routes, framed]) {
      await page.goto(route);
      await ready(page);
      await expect(page.locator('main h1').filter({ visible: true })).toHaveCount(1);
    }
    // A second time, and with all that a link may carry.
    await page.goto('lab/?hide=log#s=v1.x');
    await ready(page);
    await page.reload();
    await ready(page);
    watch.allow(/no\/such|REFUSED|Failed to load|no-response/i, 'nobody keeps a page that is not there');
    await page.goto('no/such/page');
    await expect(page.locator('h1')).toHaveText('There is no page at this address');
    await ready(page);
    // A folder without its slash is still that folder.
    await page.goto('learn/neither');
    await expect(page).toHaveURL(/\/learn\/neither\/$/);
    await ready(page);
    await end();
  });

  test('the rest of a first visit needs no server either', async ({ browser }) => {
    const { server, page, end } = await ownServer(browser);
    await server.close();
    await page.getByRole('link', { name: 'Gallery' }).click();
    await expect(page).toHaveTitle(/Gallery/);
    await end();
  });
});

test('a new version waits until it is taken', { tag: '@firefox' }, async ({ browser }) => {
  const { root, context, page, end } = await ownServer(browser);
  await expect(page.getByRole('button', { name: 'Take it' })).toHaveCount(0);

  // The same build with one page changed, and so another list of files in the worker.
  const changed = readFileSync(join(root, 'index.html'), 'utf8').replace('<h2 ', '<h2 data-version="2" ');
  writeFileSync(join(root, 'index.html'), changed);
  const worker = readFileSync(join(root, 'sw.js'), 'utf8');
  const next = worker.replace(/(url:"index\.html",revision:")[0-9a-f]{32}/, `$1${'0'.repeat(32)}`);
  expect(next).not.toBe(worker);
  writeFileSync(join(root, 'sw.js'), next);

  await page.reload();
  const take = page.getByRole('button', { name: 'Take it' });
  await expect(take).toBeVisible();
  await expect(page.getByText('A new version is ready.')).toBeVisible();
  await page.reload();
  await expect(take).toBeVisible();
  await expect(page.locator('h2[data-version]')).toHaveCount(0);

  const other = await context.newPage();
  await other.goto('lab/');
  await ready(other);
  await take.click();
  await expect(page.locator('h2[data-version="2"]')).toHaveCount(1);
  await ready(page);
  await expect(take).toHaveCount(0);
  // The other tab is not reloaded under its reader; it is told.
  await expect(other.getByText('Another tab took a new version.')).toBeVisible();
  await end();
});

test('a page that is still open can fetch its parts after another tab took a new version', async ({
  browser,
}) => {
  const { root, context, page, end } = await ownServer(browser);
  await page.goto('history/');
  await ready(page);

  // A version in which what draws logs has another name: the server no longer has the old file.
  const [drawer] = readdirSync(join(root, 'assets')).filter((name) => /^SpaceTimeView-.*\.js$/.test(name));
  const worker = readFileSync(join(root, 'sw.js'), 'utf8');
  const next = worker.replace(new RegExp(`\\{url:"assets/${drawer}",revision:null\\},?`), '');
  expect(next).not.toBe(worker);
  writeFileSync(join(root, 'sw.js'), next);
  rmSync(join(root, 'assets', drawer ?? ''));

  const other = await context.newPage();
  await other.goto('');
  await ready(other);
  await button(other, 'Take it').click();
  await expect(page.getByText('Another tab took a new version.')).toBeVisible();
  await page.getByLabel('Paste a history').fill('a {"a":1}\nasks\nb {"a":1,"b":1}\nhears');
  await button(page, 'Open what is pasted').click();
  await expect(button(page, 'Close the log')).toBeVisible();
  await expect(page.getByText('Drawing the log.')).toBeHidden();
  await expect(page.getByText('hears', { exact: true }).first()).toBeAttached();
  await end();
});
