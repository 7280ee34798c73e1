// The home page, for new and for returning visitors.

import { SIDE_TOOLS } from '../src/course/side-tools';
import { button, waitForPage, waitForShell } from './support/actions';
import { expect, type Page, test } from './support/fixtures';

const demoResult = (page: Page) => page.getByRole('figure').locator('[data-part=status]');

const LAPTOP = { width: 1366, height: 650 };

const topicList = (page: Page) => page.getByRole('list', { name: 'Topics' });
const startLink = (page: Page) => page.getByRole('link', { name: 'Start the first lesson' });
const getObservationRows = (page: Page) => page.locator('[data-observation-row]');

test('three different faults look the same to node A', { tag: ['@slow', '@firefox'] }, async ({ page }) => {
  await page.goto('');
  await waitForPage(page);
  await expect(getObservationRows(page)).toHaveCount(4);
  for (const [fault, undoLabel] of [
    ['Cut the link', 'Repair the link'],
    ['Crash B', 'Restart B'],
    ['Make B slow', 'Make B fast'],
  ] as const) {
    await button(page, fault).click();
    await expect(button(page, undoLabel)).toBeFocused();
    await expect(demoResult(page)).toHaveText(/Is B down\?|look the same/);
  }
  // The conclusion appears once the last fault has played to its end.
  await expect(demoResult(page)).toHaveText(/look the same/);
  const [healthy, ...faulty] = await getObservationRows(page)
    .getByRole('img')
    .evaluateAll((all) => all.map((element) => element.outerHTML));
  expect(faulty).toHaveLength(3);
  expect(new Set(faulty).size).toBe(1);
  expect(faulty[0]).not.toBe(healthy);
  await button(page, 'Make B fast').click();
  await expect(demoResult(page)).toHaveText('B answered, so A knows it’s running.');
});

test('the layout does not shift on the first tap on a phone', { tag: '@firefox' }, async ({
  browser,
  browserName,
  baseURL,
}) => {
  const context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    ...(baseURL ? { baseURL } : {}),
  });
  const page = await context.newPage();
  await page.goto('');
  await waitForShell(page);
  const cutButton = button(page, /^(Cut|Repair) the link$/);
  // Use page coordinates, because the browser may scroll to the tapped element.
  const getButtonRect = () =>
    cutButton.evaluate((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return [x, y + scrollY, width, height].map(Math.round);
    });
  const before = await getButtonRect();
  // Debian's Firefox has no touch emulation.
  await (browserName === 'firefox' ? cutButton.click() : cutButton.tap());
  await expect(button(page, 'Repair the link')).toBeVisible();
  expect(await getButtonRect()).toEqual(before);
  await expect(demoResult(page)).toHaveText('Server A hears nothing. Is B down?');
  expect(await getButtonRect()).toEqual(before);
  await context.close();
});

test('shows a returning visitor where they stopped and the demo, from the first paint', {
  tag: '@firefox',
}, async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await page.goto('learn/neither/');
  await waitForPage(page);
  await page.evaluate(() => {
    const lessons = { neither: { isIntroTouched: true } };
    localStorage.setItem('faultline.progress.11', JSON.stringify({ version: 5, lessons }));
  });
  await page.goto('', { waitUntil: 'commit' });
  const card = page.locator('[data-part=next-lesson]');
  // A radius shows that the styles have loaded.
  await expect(card).toHaveCSS('border-radius', '18px');
  const before = await card.boundingBox();
  await waitForShell(page);
  await button(page, 'Cut the link').click();
  await expect(demoResult(page)).toHaveText('Server A hears nothing. Is B down?');
  await expect(card).toContainText(/Lesson 1 of \d+, started/);
  expect((await card.boundingBox())?.height).toBe(before?.height);
  const continueLink = card.getByRole('link', { name: 'Continue' });
  await expect(startLink(page)).toBeHidden();
  await expect(topicList(page)).toBeInViewport({ ratio: 1 });
  await continueLink.click();
  await expect(page).toHaveURL(/learn\/neither\/#/);
});

test('shows the first-visit page without JavaScript', async ({ browser, baseURL }) => {
  const context = await browser.newContext({ javaScriptEnabled: false, ...(baseURL ? { baseURL } : {}) });
  const page = await context.newPage();
  await page.goto('');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/Is B down\?$/);
  await expect(startLink(page)).toBeVisible();
  await context.close();
});

test('shows the five topics on a laptop without scrolling, and leads to their lessons', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await page.goto('');
  await waitForPage(page);
  await expect(topicList(page).getByRole('heading')).toHaveText([
    'The eight fallacies',
    'CAP',
    'Consistency models',
    'Clocks',
    'Failure modes',
  ]);
  await expect(topicList(page)).toBeInViewport({ ratio: 1 });
  await page.getByRole('link', { name: /^CAP/ }).click();
  await expect(page.getByRole('heading', { name: 'Replication and CAP' })).toBeInViewport();
});

test('leads to one page that says whom each tool is for', async ({ page, axe }) => {
  await page.goto('');
  await waitForPage(page);
  await axe('the home page');
  const links = page.getByRole('navigation', { name: 'Main' }).getByRole('link');
  await expect(links).toHaveText(['Learn', 'Playground', 'Practice']);
  await page.getByRole('contentinfo').getByRole('link', { name: 'Tools' }).click();
  const names = ['Your system', ...SIDE_TOOLS.map(({ name }) => name)];
  await expect(page.getByRole('main').getByRole('heading', { level: 2 })).toHaveText(names);
  await axe('the tools');
});
