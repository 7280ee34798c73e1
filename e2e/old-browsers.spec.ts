// The site in a browser without `popover`, such as Safari 16.
import { readdirSync, readFileSync } from 'node:fs';
import type { BrowserContext, Locator } from '@playwright/test';
import { button, openLabScenario, openLesson, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';

/**
 * Misspells “popover” in all that the site serves, so the browser knows neither the attributes, nor the methods, nor
 * the selector. As in Safari 16, a query container also becomes the frame of fixed elements.
 */
async function removePopover(context: BrowserContext): Promise<void> {
  await context.route(/(\/|\.js|\.css)$/, async (route) => {
    const response = await route.fetch({
      // The server may close an idle connection just as it is used again.
      maxRetries: 2,
      url: route
        .request()
        .url()
        .replace(/(p)0(pover)/gi, '$1o$2'),
    });
    let body = (await response.text()).replace(/(p)o(pover)/gi, '$10$2');
    if (response.url().endsWith('.css'))
      body = body.replace(/(?<=[{;])container(?:-type)?:[^;}]*size/g, 'contain:layout;$&');
    await route.fulfill({ response, body });
  });
}

// A page that a test has just opened may still be loading.
test.afterEach(({ context }) => context.unrouteAll({ behavior: 'ignoreErrors' }));

const getOpenPopover = (page: Page) => page.locator('[p0pover][class*=":p0pover-open"]');
const getMainNav = (page: Page) => page.getByRole('navigation', { name: 'Main' });

/** Opens a popover, checks that all of it can be seen beside its trigger, and closes it. */
async function expectOpens(trigger: Locator): Promise<void> {
  const page = trigger.page();
  const popover = getOpenPopover(page);
  await trigger.click();
  await expect(popover).toBeInViewport({ ratio: 0.99 });
  await expect(popover).toBeVisible();
  const covers = await popover.evaluate((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return [left + 8, right - 8]
      .flatMap((x) => [top + 8, (top + bottom) / 2, bottom - 8].map((y) => document.elementFromPoint(x, y)))
      .filter((hit) => !element.contains(hit))
      .map((hit) => hit?.outerHTML.slice(0, 100));
  });
  expect(covers).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(popover).toHaveCount(0);
}

for (const viewport of [
  { width: 390, height: 664 },
  { width: 1440, height: 900 },
])
  test.describe(`without popover, at ${viewport.width} px`, () => {
    test.use({ viewport });
    test.beforeEach(({ context }) => removePopover(context));

    test('every menu and term of a lesson opens above the page', async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await openLesson(page, 'cap');
      const triggers = page.locator('[p0povertarget], dfn > [role=button]').filter({ visible: true });
      expect(await triggers.count()).toBeGreaterThan(3);
      for (let i = 0; i < (await triggers.count()); i++) {
        await triggers.nth(i).focus();
        await expectOpens(triggers.nth(i));
      }
    });

    test('the Lab’s menu opens at its button, and closes on a click elsewhere', async ({ page }) => {
      const lab = await openLabScenario(page, 'raft-5');
      await expectOpens(button(lab, /more promises/));
      const more = button(lab, 'More');
      await expectOpens(more);
      await expect(more).toBeFocused();
      await more.click();
      await expect(page.getByRole('menuitemcheckbox').first()).toBeFocused();
      const [menu, trigger] = [await getOpenPopover(page).boundingBox(), await more.boundingBox()];
      expect(menu && menu.x + menu.width).toBeCloseTo(trigger ? trigger.x + trigger.width : 0, -1);
      await page.mouse.click(2, 2);
      await expect(getOpenPopover(page)).toHaveCount(0);
    });
  });

test.describe('without popover, on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 } });
  test.beforeEach(({ context }) => removePopover(context));

  test('the outline and the menu stay closed until they are opened, and their links work', async ({
    page,
  }) => {
    await openLesson(page, 'cap');
    const quiz = page
      .getByRole('navigation', { name: 'Outline of this lesson' })
      .getByRole('link', { name: /^Quiz/ });
    await expect(quiz).toBeHidden();
    await button(page, 'Show the outline').click();
    await quiz.click();
    await expect(quiz).toBeHidden();
    await expect(getMainNav(page)).toBeHidden();
    await button(page, 'Menu').click();
    await getMainNav(page).getByRole('link', { name: 'Playground' }).click();
    await expect(page).toHaveURL(/\/playground\/$/);
  });

  test.describe('and without scripts', () => {
    test.use({ javaScriptEnabled: false });

    test('the menu opens and closes, and the outline covers nothing', async ({ page }) => {
      await page.goto('learn/cap/');
      await expect(page.locator('#lesson-outline')).toBeHidden();
      const toggle = page.getByLabel('Menu', { exact: true }).filter({ visible: true });
      await toggle.click();
      await expect(getMainNav(page)).toBeVisible();
      await toggle.click();
      await expect(getMainNav(page)).toBeHidden();
      await toggle.click();
      await getMainNav(page).getByRole('link', { name: 'Playground' }).click();
      await expect(page).toHaveURL(/\/playground\/$/);
    });
  });
});

test('a browser with popover doesn’t download the polyfill', async ({ page }) => {
  const urls: string[] = [];
  page.on('request', (request) => urls.push(request.url()));
  await page.goto('');
  await waitForPage(page);
  expect(readdirSync(new URL('../dist/assets/', import.meta.url)).join()).toContain('popover-fn');
  expect(urls.join()).not.toContain('popover-fn');
});

test('the built styles have nothing that Safari 16 would drop with visible harm', () => {
  const assets = new URL('../dist/assets/', import.meta.url);
  const css = readdirSync(assets)
    .filter((name) => name.endsWith('.css'))
    .map((name) => readFileSync(new URL(name, assets), 'utf8'))
    .join();
  expect(css).toContain('text-decoration');
  expect(css.match(/light-dark\(|[{;]text-decoration:[^;}]*(?:dotted|dashed|wavy|px)/g)).toBeNull();
});
