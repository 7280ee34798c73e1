// A playground in a real browser. What it says is tested beside its protocol, and its player in src/web/playground.

import { existsSync } from 'node:fs';
import { button, getByPart, waitForPage, watchClipboard } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { startIsolatedSite } from './support/isolated-site';
import { lessonSlugs } from './support/lesson-slugs';
import { selectTheme } from './support/themes';
import { touch } from './support/touch';

const PANEL = '[data-part=playground]';
/** What the header leaves of the phone's window. */
const MAX_PHONE_HEIGHT = 612;
const slugs = lessonSlugs.filter((slug) =>
  existsSync(new URL(`../lessons/${slug}/playground.ts`, import.meta.url)),
);
const bars = (page: Page, row: string, status: string) =>
  page.locator(`[data-row=${row}] [data-status=${status}]`);

async function open(page: Page, address: string) {
  await page.goto(address);
  await waitForPage(page);
  const panel = page.locator(PANEL);
  await button(panel, 'Run faster').click();
  return panel;
}

test('a learner meets a goal by keyboard, and it is saved', { tag: '@firefox' }, async ({ page, axe }) => {
  const panel = await open(page, 'learn/pacelc/#sandbox');
  await panel.getByRole('slider', { name: 'Delay to Singapore' }).press('End');
  await expect(getByPart(panel, 'goal')).toContainText('Done 1 of 3');
  await expect(getByPart(panel, 'caption-text')).toContainText(/Singapore gave up after 790\sms/);
  await expect(panel.getByRole('slider', { name: 'Delay to Singapore' })).toBeFocused();
  await axe('a win', PANEL);
  await button(panel, 'Show details').press('Enter');
  await expect(getByPart(panel, 'why')).toBeFocused();
  await expect(getByPart(panel, 'why-text')).toContainText(/Singapore gave up after 790\sms/);
  await axe('an explanation', PANEL);
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-row=two] [data-part=strip]')).toBeFocused();
  await page.reload();
  await expect(getByPart(panel, 'goal')).toContainText('Goal 2 of 3');
});

test('a link opens the settings, and a damaged one the usual ones', async ({ page, axe }) => {
  const readClipboard = await watchClipboard(page);
  const panel = await open(page, 'learn/cap/?playground=delay:55#sandbox');
  await expect(page.getByText('This link’s settings are damaged')).toBeVisible();
  await button(panel, 'Cut the link A–B').click();
  await button(panel, 'Crash C').click();
  await button(panel, 'More').click();
  await page.getByRole('menuitem', { name: 'Copy link' }).click();
  await expect.poll(readClipboard).toContain('?playground=row:all,cut:A-B,crash:C');
  await open(page, await readClipboard());
  await expect(button(panel, 'Restart C')).toBeVisible();
  await expect(bars(page, 'any', 'wrong').first()).toBeVisible();
  await expect(bars(page, 'majority', 'error').first()).toBeVisible();
  await axe('the light theme', PANEL);
  await selectTheme(page, 'Dark');
  await axe('the dark theme', PANEL);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  for (const slug of slugs)
    test(`the playground of ${slug} follows a finger, and fits its box`, async ({ page }) => {
      const panel = await open(page, `learn/${slug}/#sandbox`);
      // Or else the drag could meet a goal, which shows the slider’s value at that request.
      await button(panel, 'Pause').click();
      const slider = panel.getByRole('slider').first();
      const before = await slider.inputValue();
      await touch(slider, 0.15, { x: 90, y: 0 });
      await expect(slider).not.toHaveValue(before);
      const getHeight = async (selector: string) => (await page.locator(selector).boundingBox())?.height ?? 0;
      const [height, stageHeight] = [await getHeight(PANEL), await getHeight(`${PANEL} [data-part=stage]`)];
      expect(height).toBeLessThanOrEqual(MAX_PHONE_HEIGHT);
      await getByPart(panel, 'strip').filter({ visible: true }).tap();
      await expect(getByPart(panel, 'why-text')).toBeInViewport({ ratio: 1 });
      expect([await getHeight(PANEL), await getHeight(`${PANEL} [data-part=stage]`)]).toEqual([
        height,
        stageHeight,
      ]);
      for (const goal of [2, 3]) {
        await button(getByPart(panel, 'goal'), /^(Skip|Next goal)$/).tap();
        await expect(getByPart(panel, 'goal')).toContainText(`${goal} of 3`);
        expect(await getHeight(PANEL), `goal ${goal}`).toBeLessThanOrEqual(MAX_PHONE_HEIGHT);
      }
    });
});

test('at 200 % zoom, nothing is cut off, and a request can be explained', async ({ page }) => {
  await page.setViewportSize({ width: 683, height: 325 });
  const panel = await open(page, 'learn/raft/#sandbox');
  await button(panel, 'All controls').click();
  await getByPart(panel, 'strip').first().click();
  await getByPart(panel, 'why-text').scrollIntoViewIfNeeded();
  await expect(getByPart(panel, 'why-text')).toBeInViewport({ ratio: 1 });
  await button(panel, 'Resume').click();
  expect(await page.locator('html').evaluate((html) => html.scrollWidth - html.clientWidth)).toBe(0);
});

test('a presentation fills the screen, and keeps running', async ({ page }) => {
  const panel = await open(page, 'learn/cap/?playground=row:any#sandbox');
  await button(panel, 'More').click();
  await page.getByRole('menuitem', { name: 'Present' }).click();
  await expect(page.locator(`${PANEL}:fullscreen`)).toBeVisible();
  await expect(getByPart(panel, 'toolbar')).toBeInViewport({ ratio: 1 });
  await button(panel, 'Crash A').click();
  await expect(bars(page, 'any', 'unknown')).toBeVisible();
});

test('paper shows the still with its numbers, and no controls', async ({ page }) => {
  const panel = await open(page, 'learn/clocks/#sandbox');
  await page.emulateMedia({ media: 'print' });
  await expect(getByPart(page, 'playground-numbers')).toBeVisible();
  await expect(panel).toBeHidden();
});

test('an embed keeps running with reduced motion', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('embed/playground/?playground=crash:B#cap');
  await expect(bars(page, 'any', 'unknown').first()).toBeVisible();
});

test('a page without scripts shows a still with its numbers', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(`${baseURL}learn/cap/`);
  await expect(getByPart(page, 'playground-box')).toContainText(/All 3.*%/);
  await page.close();
});

test('a playground works offline once its lesson was opened', async ({ browser }) => {
  const { server, monitor, page, cleanUp } = await startIsolatedSite(browser);
  // Its system is a script that it shares with other lessons.
  await open(page, 'learn/causal/#sandbox');
  await server.close();
  monitor.allow(/ERR_CONNECTION_REFUSED/, 'lesson pages try the network before the cache');
  await page.reload();
  await page
    .locator(PANEL)
    .getByRole('button', { name: /^Crash / })
    .first()
    .click();
  await expect(button(page.locator(PANEL), /^Restart /)).toBeVisible();
  await cleanUp();
});

test('the header’s Playground switches systems, and leads to the Lab', async ({ page, axe }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const panel = await open(page, 'playground/');
  await axe('the Playground');
  await button(page, 'Other systems').click();
  await page
    .getByRole('navigation', { name: 'Systems' })
    .getByRole('link', { name: /PACELC/ })
    .click();
  await expect(panel.getByRole('slider', { name: 'Your W' })).toBeInViewport();
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  await button(panel, 'More').click();
  const opening = page.context().waitForEvent('page');
  await page.getByRole('menuitem', { name: /in the Lab/ }).click();
  await expect(await opening).toHaveURL(/\/lab\/#scenario=pacelc$/);
});
