// Before the page answers: its scripts come after its text, and its figures when somebody is there. What that somebody
// does in between is done when they have come, and nothing of it twice.
import { expect, type Page, test } from './support/fixtures';
import { button, lessonFigure, part, ready, result, started, time } from './support/steps';

/** The page as its text has come and none of its scripts; what is returned lets them through. */
async function withoutScriptsYet(page: Page, route: string): Promise<() => void> {
  let open = () => {};
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  await page.route('**/assets/*.js', async (request) => {
    await opened;
    await request.continue();
  });
  await page.goto(route);
  await expect(page.locator('html')).not.toHaveAttribute('data-ready');
  return open;
}

const whole = (page: Page) => expect(page.locator('html')).toHaveAttribute('data-whole', '');

test('what is pressed, opened and set before there is a script is done when there is', {
  tag: '@firefox',
}, async ({ page }) => {
  const letThrough = await withoutScriptsYet(page, 'learn/neither/');
  const figure = lessonFigure(page);
  await figure.getByRole('slider', { name: 'Requests lost' }).press('End');
  await button(figure, 'Log').click();
  letThrough();
  await whole(page);
  await expect(figure.getByRole('log')).toBeVisible();
  await expect(figure.getByRole('slider', { name: 'Requests lost' })).toHaveValue('100');
  await time(figure).press('End');
  await expect(result(figure)).toHaveText('Nothing was charged. The browser doesn’t know.');
});

test('an answer that is chosen before there is a script is chosen when there is', async ({ page }) => {
  const letThrough = await withoutScriptsYet(page, 'learn/neither/');
  const bet = part(page, 'bet');
  await bet.getByRole('radio', { name: 'Once' }).check({ force: true });
  letThrough();
  await whole(page);
  await button(bet, 'Certain').click();
  await expect(bet.getByText(/^Your prediction is locked/)).toBeVisible();
  await expect(bet.getByRole('radio', { name: 'Once' })).toBeChecked();
});

test('a press on what is only drawn yet reaches it', { tag: '@firefox' }, async ({ page }) => {
  await page.goto('learn/neither/');
  await ready(page);
  const place = await page.locator('[data-spot=node]').first().boundingBox();
  if (!place) throw new Error('The node has no place.');
  await page.reload();
  await started(page);
  await page.mouse.click(place.x + place.width / 2, place.y + place.height / 2);
  await expect(page.getByRole('menuitem', { name: 'Crash C' })).toBeVisible();
});

const PHONE = { width: 390, height: 844 };
const LAPTOP = { width: 1366, height: 650 };
const windows = [PHONE, LAPTOP, { width: 1280, height: 800 }];

/** The words of a figure's time line that can't be read whole. Runs in the page. */
function cropped(): string[] {
  const box = document.querySelector('[data-lesson-figure] [data-part=over-time]');
  const room = box?.getBoundingClientRect();
  if (!box || !room) throw new Error('There is no time line.');
  const words = [...box.querySelectorAll('svg text')].filter((one) => one.checkVisibility());
  if (words.length < 5) throw new Error('The time line is not drawn.');
  return words
    .filter((one) => {
      const { left, right, top, bottom } = one.getBoundingClientRect();
      return left < room.left || right > room.right || top < room.top - 3 || bottom > room.bottom + 3;
    })
    .map((one) => one.textContent ?? '');
}

/** Where the parts of a figure stand, and the numbers under its time line. Runs in the page. */
function places(): Record<string, number> {
  const found: Record<string, number> = {};
  const parts = '[data-part], [data-part=over-time] svg text';
  for (const one of document.querySelectorAll(`[data-lesson-figure] :is(${parts})`)) {
    if (!one.checkVisibility() || one.closest('[data-part=logs]')) continue;
    const name = one.getAttribute('data-part') ?? one.textContent ?? '';
    found[name] ??= Math.round(one.getBoundingClientRect().top);
  }
  return found;
}

for (const size of windows) {
  const { width, height } = size;
  test(`before there is a script (${width} × ${height}) the figure is whole, and nothing in it moves after`, {
    tag: '@firefox',
  }, async ({ page }) => {
    await page.setViewportSize(size);
    for (const slug of ['neither', 'raft']) {
      const letThrough = await withoutScriptsYet(page, `learn/${slug}/`);
      await page.evaluate(() => document.fonts.ready);
      expect(await page.evaluate(cropped)).toEqual([]);
      const before = await page.evaluate(places);
      letThrough();
      await ready(page);
      await page.waitForLoadState('networkidle');
      const after = await page.evaluate(places);
      const moved = Object.keys(before).filter((one) => {
        const now = after[one];
        return now !== undefined && Math.abs(now - (before[one] as number)) > 2;
      });
      expect(moved, slug).toEqual([]);
      expect(Object.keys(after).filter((one) => one in before).length).toBeGreaterThan(10);
      await page.unroute('**/assets/*.js');
    }
    // The same look finds what doesn't fit.
    await page
      .locator('[data-lesson-figure] [data-part=lanes] svg')
      .evaluate((drawn: SVGElement) => drawn.style.setProperty('height', '400px'));
    expect(await page.evaluate(cropped)).not.toEqual([]);
  });
}

for (const size of [PHONE, LAPTOP]) {
  test(`figures come when somebody is there, and not before (${size.width} pixels wide)`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    const scripts = () =>
      page.evaluate(
        () => performance.getEntriesByType('resource').filter(({ name }) => /\.js$/.test(name)).length,
      );
    await page.goto('learn/neither/');
    await started(page);
    await page.waitForLoadState('networkidle');
    const before = await scripts();
    await expect(page.locator('html')).not.toHaveAttribute('data-somebody');
    await page.mouse.move(100, 100);
    await whole(page);
    expect(await scripts()).toBeGreaterThan(before);
  });
}

test('Play that is pressed too early looks pressed, and plays once', async ({ page }) => {
  const letThrough = await withoutScriptsYet(page, 'learn/neither/');
  const figure = lessonFigure(page);
  const play = button(figure, 'Play');
  // A second press, out of impatience, would pause.
  for (const _ of [1, 2]) await play.click();
  await expect(play).toHaveAttribute('aria-busy', 'true');
  letThrough();
  await whole(page);
  await expect(result(figure)).toHaveText('Charged once, and the browser has the receipt.');
  await expect(figure.locator('[aria-busy]')).toHaveCount(0);
});

test('where the prediction comes first, Play waits for it from the first moment on', async ({ page }) => {
  const letThrough = await withoutScriptsYet(page, 'learn/network-is-reliable/');
  const row = lessonFigure(page).locator('[data-part=play]');
  const says = await row.innerText();
  expect(says).toContain('Answer first.');
  await expect(button(row, 'Play')).toHaveAttribute('aria-disabled', 'true');
  await button(row, 'Play').click({ force: true });
  await expect(button(row, 'Play')).not.toHaveAttribute('aria-busy');
  letThrough();
  await ready(page);
  await expect.poll(() => row.innerText()).toBe(says);
  await page.reload();
  await started(page);
  await button(row, 'Skip the question').click();
  await whole(page);
  await expect(button(row, 'Play')).not.toHaveAttribute('aria-disabled');
  await expect(row).not.toContainText('Answer first.');
});

test('a place in the address is asked for, and comes by itself', async ({ page }) => {
  await page.goto('learn/neither/#check-yourself');
  await whole(page);
});

test('figures that cannot come are tried again, and the text stands meanwhile', async ({ page, watch }) => {
  watch.allow(/request failed|Failed to (load|fetch)|error loading/i, 'the network is away on purpose');
  await page.goto('learn/neither/');
  await started(page);
  await page.route('**/assets/*', (request) => request.abort());
  await page.mouse.move(100, 100);
  await expect(page.locator('html')).toHaveAttribute('data-somebody', '');
  await expect(
    page.getByText('When no reply comes back, you can’t tell whether your request ran.'),
  ).toBeVisible();
  await expect(page.locator('html')).not.toHaveAttribute('data-whole');
  await page.unroute('**/assets/*');
  // Firefox does not ask twice for a script that failed, and so the page is loaded anew under the second press.
  await expect(async () => {
    await page.keyboard.press('Shift');
    await expect(page.locator('html')).toHaveAttribute('data-whole', '', { timeout: 2_000 });
  }).toPass();
});
