// Less motion must not mean more work for the browser.
import { expect, test } from './support/fixtures';
import { openLesson } from './support/steps';

test('with reduced motion, a change of style starts no transition', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLesson(page, 'neither');
  const started = await page.locator('main h1').evaluate((title) => {
    title.style.color = 'red';
    return title.getAnimations().length;
  });
  expect(started).toBe(0);
});
