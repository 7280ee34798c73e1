// Home in its two versions: a system to break for those who have not begun, the way back for those who have.
import { expect, type Page, test } from './support/fixtures';
import { button, ready, result, started } from './support/steps';

const start = (page: Page) => page.getByRole('link', { name: /^Start with lesson 1/ });
const strips = (page: Page) => page.locator('[data-strip]');
/** The filled buttons in sight. */
const filled = (page: Page) =>
  page.evaluate(() => {
    const ink = getComputedStyle(document.body).color;
    return [...document.querySelectorAll<HTMLElement>('main a, main button')]
      .filter((one) => one.offsetParent && getComputedStyle(one).backgroundColor === ink)
      .map((one) => one.innerText.split('\n')[0]?.trim());
  });

test('three faults, and the strips of what A sees are the same', { tag: ['@smoke', '@firefox'] }, async ({
  page,
}) => {
  await page.goto('');
  await ready(page);
  await expect(strips(page)).toHaveCount(4);
  expect(await filled(page)).toEqual(['Cut the link']);
  for (const [fault, back, next] of [
    ['Cut the link', 'Repair the link', 'Crash B'],
    ['Crash B', 'Restart B', 'Make B slow'],
    ['Make B slow', 'Make B fast', 'Start with lesson 1 14 min'],
  ] as const) {
    await button(page, fault).click();
    await expect(button(page, back)).toBeFocused();
    await expect(page.getByRole('status').first()).toHaveText(/Is B down\?|look the same/);
    expect((await filled(page))[0]?.slice(0, 10)).toBe(next.slice(0, 10));
  }
  expect(await filled(page)).toHaveLength(1);
  const [calm, ...broken] = await strips(page)
    .locator('svg')
    .evaluateAll((all) => all.map((one) => one.outerHTML));
  expect(broken).toHaveLength(3);
  expect(new Set(broken).size).toBe(1);
  expect(broken[0]).not.toBe(calm);
  await button(page, 'Make B fast').click();
  await expect(page.getByRole('status').first()).toHaveText('B answered, so A knows it’s running.');
});

test('on a phone, nothing moves away from the first tap', { tag: '@firefox' }, async ({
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
  await started(page);
  const cut = button(page, /^(Cut|Repair) the link$/);
  // On the page, not in the window: a browser may scroll to what is pressed.
  const place = () =>
    cut.evaluate((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return [x, y + scrollY, width, height].map(Math.round);
    });
  const before = await place();
  // Debian's Firefox can be given no touch.
  await (browserName === 'firefox' ? cut.click() : cut.tap());
  await expect(button(page, 'Repair the link')).toBeVisible();
  expect(await place()).toEqual(before);
  await expect(page.getByRole('status').first()).toHaveText('A hears nothing. Is B down?');
  expect(await place()).toEqual(before);
  await context.close();
});

test('who comes back finds where they stopped, from the first paint on', { tag: '@firefox' }, async ({
  page,
}) => {
  await page.goto('learn/neither/');
  await ready(page);
  await page.evaluate(() => {
    const lesson = {
      ...{
        touched: true,
        bet: null,
        reconciled: false,
        beats: 2,
        told: false,
        answers: {},
        runs: [],
        done: false,
      },
      puzzle: { hints: 0, cells: {}, ruledOut: [], met: false },
    };
    localStorage.setItem('faultline.progress', JSON.stringify({ version: 1, lessons: { neither: lesson } }));
  });
  await page.goto('course/');
  await ready(page);
  await page.getByRole('link', { name: 'Follow this route' }).click();
  await expect(page).toHaveURL(/learn\/neither\/$/);
  await page.goto('', { waitUntil: 'commit' });
  const title = page.getByRole('heading', { level: 1 });
  // Until the styles are there, both versions of the page are.
  await expect(title).toHaveCount(1);
  await expect(title).toHaveText('Go on where you stopped');
  const go = page.getByRole('link', { name: /^Continue/ });
  const before = await go.boundingBox();
  await started(page);
  await expect(page.getByText(/^Step 2 of \d: /)).toBeVisible();
  // What was, and not only what is: the figure has its lanes.
  const figure = page.getByRole('figure');
  await expect(figure.locator('[data-part=lanes]')).toBeVisible();
  await expect(result(figure)).toHaveText('The card is charged. A reply is on its way.');
  await expect(page.getByRole('heading', { name: 'Your route: before an interview' })).toBeVisible();
  await expect(page.locator('main').getByRole('link', { name: 'CAP' })).toBeVisible();
  await expect(go).toHaveText(/Continue \d+ min left/);
  expect((await go.boundingBox())?.y).toBe(before?.y);
  await expect(start(page)).toBeHidden();
  await go.click();
  await expect(page).toHaveURL(/learn\/neither\/$/);
});

test('without scripts, home is a first visit and leads on', async ({ browser, baseURL }) => {
  const context = await browser.newContext({ javaScriptEnabled: false, ...(baseURL ? { baseURL } : {}) });
  const page = await context.newPage();
  await page.goto('');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/Is B down\?$/);
  await expect(start(page)).toBeVisible();
  await context.close();
});
