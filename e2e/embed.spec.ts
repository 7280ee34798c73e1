// Embeds: hidden parts, locked faults and blocked storage.

import { readFileSync } from 'node:fs';
import {
  button,
  expectEnded,
  labFrame,
  openLabScenario,
  readTimeMs,
  resultLine,
  seekToEnd,
  waitForPage,
  watchClipboard,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { pointerDriver } from './support/input-driver';
import { solveFirstPuzzle } from './support/lesson-puzzles';

/** Opens a same-origin page that contains only an iframe, as a blog would. */
async function openInFrame(page: Page, url: string) {
  await page.route('**/blog.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><html lang="en"><title>A blog</title><h1>A blog</h1>
        <iframe title="An embed" width="900" height="900" sandbox="allow-scripts allow-same-origin" src="${url}"></iframe></html>`,
    }),
  );
  await page.goto('blog.html');
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('html')).toHaveAttribute('data-hydrated', '');
  return frame;
}

test('an embedded Lab plays, hides the listed parts and has no fault controls when locked', {
  tag: '@firefox',
}, async ({ page }) => {
  const frame = await openInFrame(page, 'embed/neither/?hide=log&lock');
  const lab = labFrame(frame);
  await expect(lab.getByRole('tab')).toHaveText(['State']);
  await expect(lab.getByRole('slider', { name: 'Replies lost' })).toHaveCount(0);
  await expect(lab.locator('[data-target]')).toHaveCount(0);
  await expect(button(lab, 'Crash')).toHaveCount(0);
  expect(await readTimeMs(lab), 'before Play').toBe(0);
  await button(lab, 'Play').click();
  await expectEnded(lab);
  await expect(resultLine(lab)).toContainText('The card was charged. The browser doesn’t know.');
});

test('the embed code reproduces the current run', async ({ page }) => {
  const readClipboard = await watchClipboard(page);
  const lab = await openLabScenario(page, 'neither');
  await lab.getByRole('slider', { name: 'Replies lost' }).press('Home');
  await seekToEnd(lab);
  await pointerDriver(page).selectMenuItem(button(lab, 'More'), 'Copy embed code');
  await expect.poll(readClipboard).toContain('<iframe');
  const url = /src="([^"]+)"/.exec(await readClipboard())?.[1] ?? '';
  const frame = await openInFrame(page, url);
  await seekToEnd(labFrame(frame));
  await expect(resultLine(labFrame(frame))).toHaveText('Charged once, and the browser has the receipt.');
  const corruptLinkFrame = await openInFrame(page, `${url.slice(0, -6)}`);
  await expect(corruptLinkFrame.getByText('The run in this link cannot be shown')).toBeVisible();
  await expect(labFrame(corruptLinkFrame)).toBeVisible();
});

test.describe('with storage blocked', () => {
  test.beforeEach(async ({ page }) => {
    await page.addInitScript(() => {
      const throwSecurityError = () => {
        throw new DOMException('The operation is insecure.', 'SecurityError');
      };
      for (const name of ['localStorage', 'sessionStorage']) {
        Object.defineProperty(window, name, { configurable: true, get: throwSecurityError });
      }
    });
  });

  test('an embedded Lab works', async ({ page }) => {
    const frame = await openInFrame(page, 'embed/neither/');
    await seekToEnd(labFrame(frame));
    await expect(resultLine(labFrame(frame))).toContainText(
      'The card was charged. The browser doesn’t know.',
    );
  });

  test('a lesson works, and warns that progress is not saved', async ({ page }) => {
    await page.goto('learn/neither/');
    await expect(page.locator('html')).toHaveAttribute('data-ready', '');
    const warning = page.locator('article').getByText('This browser does not let Faultline keep anything.');
    await expect(warning).toBeVisible();
    await solveFirstPuzzle(page, pointerDriver(page));
  });
});

test('a picture is saved as an image, and embedded with a link back', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('learn/outbox/');
  await waitForPage(page);
  const picture = page.locator('[data-picture=saveFirst]');
  await picture.scrollIntoViewIfNeeded();
  await expect(picture).toHaveAttribute('data-awake');
  await picture.getByRole('slider').press('Home');
  const verdict = await picture.locator('[data-part=verdict]').textContent();
  await button(picture, 'Save or embed').click();
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as an image').click()]);
  expect(file.suggestedFilename()).toBe('faultline-outbox-saveFirst.png');
  expect(readFileSync(await file.path(), 'utf8')).toMatch(/^.PNG/);
  await button(page, 'Copy the embed code').click();
  const code = await page.evaluate(() => navigator.clipboard.readText());
  expect(code).toContain('allow="clipboard-write;');
  await page.goto(/src="([^"]+)"/.exec(code)?.[1] ?? '');
  await expect(page.locator('[data-part=verdict]')).toHaveText(verdict ?? '');
  await expect(page.getByRole('link', { name: /^From the lesson/ })).toHaveAttribute(
    'href',
    '../learn/outbox/',
  );
  await page.goto('picture/#outbox/constructor');
  await expect(page.getByText('This picture is no longer in the course.')).toBeVisible();
});
