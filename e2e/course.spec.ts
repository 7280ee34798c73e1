// The course page: lesson list, lesson status and learning paths.

import { waitForPage } from './support/actions';
import { expect, test } from './support/fixtures';
import { lessonSlugs } from './support/lesson-slugs';

test('links every lesson, with a drawing and its times', async ({ page }) => {
  await page.goto('course/');
  await waitForPage(page);
  const lessons = page.locator('section[aria-labelledby^=part-] li');
  await expect(
    lessons.filter({ hasText: /\d+ min reading, \d+ min practice$/ }).getByRole('link'),
  ).toHaveCount(lessonSlugs.length);
  await expect(lessons.locator('> svg')).toHaveCount(lessonSlugs.length);
});

test('the selected learning path determines the next lesson', async ({ page }) => {
  const nextLessonLink = page
    .getByRole('navigation', { name: 'Next lesson' })
    .getByRole('link', { name: /^Next/ });
  await page.goto('course/');
  await waitForPage(page);
  await page.getByText('Plan a semester').click();
  await page.getByRole('link', { name: 'Start week 1' }).click();
  await expect(page).toHaveURL(/learn\/neither\/$/);
  await page.goto('learn/cap/');
  await expect(nextLessonLink).toContainText('Next in the course');
  // The core course would skip this lesson.
  await expect(nextLessonLink).toHaveAttribute('href', /learn\/pacelc\/$/);
});

test('opens only the list that the hash names', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('course/#outage');
  await waitForPage(page);
  await expect(page.getByText('It stayed down after the fix')).toBeVisible();
  await expect(page.getByText('Start week 1')).toBeHidden();
});

test('stays on the path of the five topics when one of its lessons is picked', async ({ page, axe }) => {
  await page.goto('course/');
  await waitForPage(page);
  await axe('the course page');
  await page.getByRole('link', { name: 'Follow them as one path' }).click();
  await expect(page.getByRole('banner')).toContainText('The five topics 1 of');
  await page.goBack();
  await page.getByRole('region', { name: 'Clocks' }).getByRole('link').last().click();
  await expect(page.getByRole('link', { name: /^Next in the five topics/ }).last()).toHaveAttribute(
    'href',
    /learn\/partial-failure\/$/,
  );
});
