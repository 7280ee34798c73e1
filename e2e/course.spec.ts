// The course page: its list of lessons, and its anchors.

import { waitForPage } from './support/actions';
import { expect, test } from './support/fixtures';
import { essentialSlugs, lessonSlugs } from './support/lesson-slugs';

const LESSON_TILES = 'section[aria-labelledby^=part-] li:has(a[href*="learn/"])';

test('links every lesson, with a drawing and its time', async ({ page }) => {
  await page.goto('course/');
  await waitForPage(page);
  const lessons = page.locator(LESSON_TILES);
  await expect(lessons.filter({ hasText: /\d+ min( Essential)?\s*$/ }).getByRole('link')).toHaveCount(
    lessonSlugs.length,
  );
  await expect(lessons.locator('> svg')).toHaveCount(lessonSlugs.length);
});

test('opens only the list that the hash names', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('course/#outage');
  await waitForPage(page);
  await expect(page.getByText('It stayed down after the fix')).toBeVisible();
  await expect(page.getByText('Start week 1')).toBeHidden();
});

test('lists the lessons in order, and marks the essentials', async ({ page, axe }) => {
  await page.goto('course/');
  await waitForPage(page);
  await axe('the course page');
  const tiles = page.locator(LESSON_TILES);
  const readSlugs = (links: HTMLAnchorElement[]) => links.map(({ pathname }) => pathname.split('/').at(-2));
  expect(await tiles.getByRole('link').evaluateAll(readSlugs)).toEqual(lessonSlugs);
  const essentialTiles = tiles.filter({ has: page.getByText('Essential', { exact: true }) });
  expect(await essentialTiles.getByRole('link').evaluateAll(readSlugs)).toEqual(essentialSlugs);
});

test('opens at the anchor of a section', async ({ page }) => {
  for (const id of ['essentials', 'semester', 'part-4']) {
    await page.goto(`course/#${id}`);
    await expect(page.locator(`#${id}`)).toBeInViewport();
  }
});
