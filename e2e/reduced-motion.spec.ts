import { openLesson } from './support/actions';
import { expect, test } from './support/fixtures';

test('style changes start no transition with reduced motion', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLesson(page, 'neither');
  const animationCount = await page.locator('main h1').evaluate((title) => {
    title.style.color = 'red';
    return title.getAnimations().length;
  });
  expect(animationCount).toBe(0);
});
