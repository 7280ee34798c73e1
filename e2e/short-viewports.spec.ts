import { getByPart, openLesson, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { revealQuiz } from './support/lesson-puzzles';

/** Returns the heights, in pixels, of the visible elements that stay in place when the page scrolls vertically. */
const getPinnedHeights = (page: Page) =>
  page.locator('body *').evaluateAll((elements) =>
    elements
      .filter((element) => {
        const { position, top, bottom } = getComputedStyle(element);
        return position === 'fixed' || (position === 'sticky' && (top !== 'auto' || bottom !== 'auto'));
      })
      .map((element) => element.clientHeight)
      .filter((height) => height > 0),
  );

for (const slug of ['neither', 'raft'])
  test(`${slug} pins nothing, in any window`, async ({ page }) => {
    await openLesson(page, slug);
    for (const [width, height] of [
      [390, 844],
      [844, 390],
      [1366, 650],
      [1440, 900],
    ] as const) {
      await page.setViewportSize({ width, height });
      await revealQuiz(page);
      expect(await getPinnedHeights(page), `${width} × ${height}`).toEqual([]);
    }
  });

test('the fuzz lab pins nothing in a short viewport', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 400 });
  await page.goto('chaos/');
  await waitForPage(page);
  await expect(getByPart(page, 'counterexample')).toBeVisible();
  expect(await getPinnedHeights(page)).toEqual([]);
});
