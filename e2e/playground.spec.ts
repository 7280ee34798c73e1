// A playground in a real browser. What it says is tested beside its protocol, and its player in src/web/playground.

import { existsSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import { button, getByPart, waitForPage, watchClipboard } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { startIsolatedSite } from './support/isolated-site';
import { lessonSlugs } from './support/lesson-slugs';
import { selectTheme } from './support/themes';
import { touch } from './support/touch';

const PANEL = '[data-part=playground]';
const slugs = lessonSlugs.filter((slug) =>
  existsSync(new URL(`../lessons/${slug}/playground.ts`, import.meta.url)),
);
const getCard = (page: Page, row: string) => page.locator(`[data-row=${row}]`);
const bars = (page: Page, row: string, status: string) =>
  getCard(page, row).locator(`[data-status=${status}]`);
const getStep = (panel: Locator) => panel.locator('[aria-current=step]');

async function open(page: Page, address: string) {
  await page.goto(address);
  await waitForPage(page);
  const panel = page.locator(PANEL);
  await panel.waitFor();
  return panel;
}

/** The parts that a learner must see together. */
async function expectInSight(panel: Locator): Promise<void> {
  const parts = [
    getByPart(panel, 'stage'),
    getByPart(panel, 'controls').locator('input, button'),
    getByPart(panel, 'numbers'),
    button(panel, /^(Pause|Run)$/),
  ];
  for (const part of parts) await expect(part.first()).toBeInViewport({ ratio: 0.95 });
}

test('a learner guesses, drags and follows a request by keyboard', { tag: '@firefox' }, async ({
  page,
  axe,
}) => {
  const panel = await open(page, 'learn/linearizability/#sandbox');
  await expect(getByPart(panel, 'stage')).toHaveCount(2);
  await axe('a guess', PANEL);
  await button(panel, 'Yes, on any link').press('Enter');
  const slider = panel.getByRole('slider');
  await expect(slider).toBeFocused();
  await slider.press('End');
  await expect(getByPart(getCard(page, 'wait'), 'numbers')).toContainText('100 impossible answers');
  await expect(getByPart(panel, 'question')).toContainText('Not “Yes, on any link”');
  await expect(slider).toBeFocused();
  await button(panel, 'See why').press('Enter');
  await expect(getByPart(panel, 'why-text')).toContainText('although Carol had read');
  await axe('a conclusion', PANEL);
  await button(panel, 'Follow it').press('Enter');
  await expect(getByPart(panel, 'why-text')).toContainText('goes from Alice to A');
  await expect(button(panel, 'Next')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(getByPart(panel, 'why')).toBeHidden();
  await page.reload();
  await expect(getStep(panel)).toHaveText('Step 2');
  await button(panel, 'Step 3').press('Enter');
  await page.reload();
  await expect(getStep(panel)).toHaveText('Step 3');
});

test('a double click skips neither a step nor its guess', async ({ page }) => {
  const panel = await open(page, 'learn/linearizability/#sandbox');
  await panel.getByRole('slider').press('End');
  await button(panel, 'See why').dblclick();
  await expect(getByPart(panel, 'why')).toBeVisible();
  await button(panel, 'Next step').dblclick();
  await expect(getStep(panel)).toHaveText('Step 2');
  await expect(button(panel, 'An error')).toBeVisible();
  await button(panel, /^Step 1/).click();
  await expect(button(panel, 'Not at all')).toBeVisible();
});

test('a link opens the settings, a damaged one the usual ones, and a reload keeps them', async ({
  page,
  axe,
}) => {
  const readClipboard = await watchClipboard(page);
  const panel = await open(page, 'learn/cap/?playground=delay:55#sandbox');
  await expect(page.getByText('This link’s settings are damaged')).toBeVisible();
  await button(panel, 'Free play').click();
  await button(panel, 'Cut the link A–B').click();
  await button(panel, 'Crash C').click();
  await button(panel, 'More').click();
  await page.getByRole('menuitem', { name: 'Copy link' }).click();
  await expect.poll(readClipboard).toContain('?playground=row:any,cut:A-B,crash:C');
  expect(page.url()).toBe(await readClipboard());
  await page.reload();
  await expect(button(panel, 'Restart C')).toBeVisible();
  await expect(bars(page, 'any', 'wrong').first()).toBeVisible();
  await expect(bars(page, 'majority', 'error').first()).toBeVisible();
  await axe('the light theme', PANEL);
  await selectTheme(page, 'Dark');
  await axe('the dark theme', PANEL);
});

for (const hasWorker of [true, false])
  test(`free play measures its curves ${hasWorker ? 'in a worker' : 'without a worker'}`, {
    tag: '@firefox',
  }, async ({ page }) => {
    if (!hasWorker) await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
    const panel = await open(page, 'playground/?playground=delay:120#linearizability');
    await button(panel, 'Curves').click();
    await expect(getByPart(panel, 'caption')).toContainText('per 100 requests');
    await expect(getByPart(getCard(page, 'own'), 'numbers')).toContainText('33 impossible');
    const stage = getByPart(panel, 'stage-text').first();
    await expect(stage).not.toHaveText((await stage.textContent()) ?? '');
  });

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  for (const slug of slugs)
    test(`the playground of ${slug} follows a finger, and shows its parts together`, async ({ page }) => {
      const panel = await open(page, `learn/${slug}/#sandbox`);
      const getStageHeight = async () => (await getByPart(panel, 'stage').boundingBox())?.height;
      const stageHeight = await getStageHeight();
      await button(panel, 'Free play').tap();
      const slider = panel.getByRole('slider').first();
      const before = await slider.inputValue();
      await touch(slider, 0.15, { x: 60, y: 0 });
      await expect(slider).not.toHaveValue(before);
      await getByPart(page, 'playground-box').evaluate((box) => box.scrollIntoView({ behavior: 'instant' }));
      await expectInSight(panel);
      await getByPart(panel, 'strip').first().tap();
      await expect(getByPart(panel, 'why-text')).toBeInViewport({ ratio: 1 });
      expect(await getStageHeight()).toBe(stageHeight);
      expect(await page.locator('html').evaluate((html) => html.scrollWidth - html.clientWidth)).toBe(0);
    });
});

test('at 200 % zoom, the parts are in sight together, and a request can be explained', async ({ page }) => {
  await page.setViewportSize({ width: 683, height: 325 });
  const panel = await open(page, 'learn/clocks/#sandbox');
  await panel.getByRole('slider').press('ArrowLeft');
  await getByPart(panel, 'stage').evaluate((stage) => stage.scrollIntoView({ block: 'center' }));
  await expectInSight(panel);
  await button(panel, 'Free play').click();
  await getByPart(panel, 'strip').first().click();
  await expect(getByPart(panel, 'why-text')).toBeInViewport({ ratio: 1 });
  expect(await page.locator('html').evaluate((html) => html.scrollWidth - html.clientWidth)).toBe(0);
});

test('it runs in a very tall window, and stops off screen', async ({ page }) => {
  await page.setViewportSize({ width: 1200, height: 3000 });
  const panel = await open(page, 'playground/?playground=crash:B#cap');
  await expect(bars(page, 'any', 'unknown').first()).toBeVisible();
  await page.setViewportSize({ width: 1200, height: 700 });
  await open(page, 'learn/cap/?playground=crash:B#sandbox');
  await expect(bars(page, 'any', 'unknown').first()).toBeVisible();
  await page.evaluate(() => scrollTo(0, 0));
  await page.locator(`[data-offscreen] > ${PANEL}`).waitFor({ state: 'attached' });
  async function countChanges(element: Element): Promise<number> {
    const waitFrames = async (frames: number) => {
      for (let frame = 0; frame < frames; frame++) await new Promise(requestAnimationFrame);
    };
    let count = 0;
    await waitFrames(30);
    const options = { subtree: true, attributes: true, childList: true, characterData: true };
    new MutationObserver(() => count++).observe(element, options);
    await waitFrames(150);
    return count;
  }
  expect(await panel.evaluate(countChanges)).toBe(0);
});

test('a presentation fills the screen, and keeps running', async ({ page }) => {
  const panel = await open(page, 'learn/cap/?playground=row:any#sandbox');
  await button(panel, 'More').click();
  await page.getByRole('menuitem', { name: 'Present' }).click();
  await expect(page.locator(`${PANEL}:fullscreen`)).toBeVisible();
  await expect(getByPart(panel, 'caption')).toBeInViewport({ ratio: 1 });
  await button(panel, 'Crash A').click();
  await expect(bars(page, 'any', 'unknown')).toBeVisible();
});

test('paper shows the stages and the whole curves, and no controls', async ({ page }) => {
  const panel = await open(page, 'learn/clocks/#sandbox');
  await page.emulateMedia({ media: 'print' });
  await expect(getByPart(page, 'playground-numbers').getByRole('img')).toHaveCount(3);
  await expect(getByPart(page, 'curve').filter({ visible: true })).toHaveCount(5);
  await expect(panel).toBeHidden();
});

test('with reduced motion, an embed stays still and steps', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('embed/playground/?playground=crash:B#cap');
  const step = button(page, 'Step forward');
  await step.waitFor();
  await expect(bars(page, 'any', 'unknown')).toHaveCount(0);
  for (let count = 0; count < 4; count++) await step.press('Enter');
  await expect(bars(page, 'any', 'unknown').first()).toBeVisible();
});

test('a page without scripts shows a still with its numbers and curves', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(`${baseURL}learn/cap/`);
  await expect(getByPart(page, 'playground-numbers')).toContainText(/Quorum of 1.*wrong balances: [1-9]/);
  await expect(getByPart(page, 'curve').first()).toBeVisible();
  await page.close();
});

test('a playground works offline once its lesson was opened, also its curves', async ({ browser }) => {
  const { server, monitor, page, cleanUp } = await startIsolatedSite(browser);
  // Its system is a script that it shares with other lessons.
  const panel = await open(page, 'learn/causal/#sandbox');
  await server.close();
  monitor.allow(/ERR_CONNECTION_REFUSED|ERR_FAILED/, 'lesson pages and the worker try the network first');
  await page.reload();
  await button(panel, 'Free play').click();
  await panel
    .getByRole('button', { name: /^Crash / })
    .first()
    .click();
  await expect(button(panel, /^Restart /)).toBeVisible();
  await button(panel, 'Curves').click();
  await expect(getByPart(panel, 'numbers').last()).toContainText(/\d/);
  await expect(getByPart(panel, 'caption')).not.toContainText('couldn’t');
  await cleanUp();
});

test('the header’s Playground switches systems from its title, and leads to the Lab', async ({
  page,
  axe,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const panel = await open(page, 'playground/');
  await expect(getByPart(panel, 'question')).toContainText('Alice and Bob share a bank account');
  await axe('the Playground');
  const title = page.getByRole('heading', { level: 1 }).getByRole('button');
  await title.click();
  await page
    .getByRole('navigation', { name: 'Systems' })
    .getByRole('link', { name: /PACELC/ })
    .click();
  await expect(title).toContainText('PACELC');
  await expect(title).toBeFocused();
  await button(panel, 'Free play').click();
  await expect(panel.getByRole('slider', { name: 'Your W' })).toBeVisible();
  await button(panel, 'More').click();
  const opening = page.context().waitForEvent('page');
  await page.getByRole('menuitem', { name: /in the Lab/ }).click();
  await expect(await opening).toHaveURL(/\/lab\/#scenario=pacelc$/);
});
