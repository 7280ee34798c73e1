// The course page: four ways in, one status for each lesson, and a route that decides what comes next.
import { expect, test } from './support/fixtures';
import { ready } from './support/steps';

test('shows every lesson, links only what is written, and takes two screens', async ({ page }) => {
  await page.goto('course/');
  await ready(page);
  const lessons = page.locator('section[aria-labelledby^=part-] li');
  await expect(lessons).toHaveCount(38);
  const unwritten = lessons.filter({ hasText: /not yet$/ });
  await expect(unwritten.getByRole('link')).toHaveCount(0);
  const written = lessons.filter({ hasText: /\d+ min$/ });
  expect((await written.count()) + (await unwritten.count())).toBe(38);
  await expect(written.getByRole('link')).toHaveCount(await written.count());
  const end = await lessons.evaluateAll((all) =>
    Math.max(...all.map((one) => one.getBoundingClientRect().bottom)),
  );
  expect(end).toBeLessThanOrEqual(1600);
});

test('a route that is followed decides what comes next', { tag: '@smoke' }, async ({ page }) => {
  const next = page
    .getByRole('navigation', { name: 'Next lesson' })
    .getByRole('link', { name: /^Start lesson/ });
  await page.goto('learn/clocks/');
  await ready(page);
  const inOrder = await next.innerText();
  await page.goto('course/');
  await ready(page);
  await page.getByRole('link', { name: 'Follow this route' }).click();
  await expect(page).toHaveURL(/learn\/neither\/$/);
  await expect(page.getByRole('heading', { name: 'What you can now say' })).toBeVisible();
  await page.goto('learn/cap/');
  await ready(page);
  // The interview goes from CAP past linearizability and the clocks.
  await expect(next).not.toHaveText(/Start lesson (11|12|17)$/);
  expect(inOrder).toMatch(/^Start lesson \d+$/);
});

test('on a phone a way in is folded until it is wanted', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('course/#outage');
  await ready(page);
  await expect(page.getByText('It stayed down after the fix')).toBeVisible();
  const follow = page.getByRole('link', { name: 'Follow this route' });
  await expect(follow).toBeHidden();
  await page.getByRole('button', { name: 'I have an interview' }).click();
  await expect(follow).toBeVisible();
});
