// The figure must show the run that the visible text describes.

import { button, openLesson, part, predictIncorrectly, result } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { pointer } from './support/input-driver';
import { question } from './support/quiz';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const scrollToCentre = (text: Element) => text.scrollIntoView({ block: 'center' });
const isOnTop = (element: Element) => {
  const { x, y, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + 30, y + height - 15));
};
const verdict = (page: Page) => part(page, 'bet').getByRole('heading', { name: /^(Right|Not quite)\.$/ });

async function predictAndRun(page: Page): Promise<void> {
  await part(page, 'bet').getByRole('radio').first().check({ force: true });
  await button(part(page, 'bet'), 'Certain').click();
  await expect(verdict(page)).toHaveCount(0);
  await button(page, 'Run it').click();
}

test('an opening prediction plays the opening run, and a modified run leaves the story', async ({ page }) => {
  const figure = await openLesson(page, 'linearizability');
  await predictAndRun(page);
  await expect(result(figure)).toHaveText('Bob read 0 after the write of 1 had ended.');
  await expect(verdict(page)).toBeVisible();
  const story = part(page, 'beats');
  await button(story, 'Next').click();
  await expect(story).toContainText('Step 1 of 4');
  await figure.getByRole('slider', { name: 'Bob reads at' }).press('End');
  await expect(story).toContainText('Your own run');
  await expect(story.locator('[aria-current]')).toHaveCount(0);
  await part(page, 'comparison').evaluate(scrollToCentre);
  await expect(part(page, 'comparison').getByRole('listitem')).toContainText([
    'Not linearizable',
    'Linearizable',
  ]);
});

test('a question shows its run until the next question', async ({ page }) => {
  const figure = await openLesson(page, 'cascading');
  const questionEl = question(page, 'how-many');
  await questionEl.getByRole('radio', { name: '81' }).check({ force: true });
  await button(questionEl, 'Certain').click();
  await expect(result(figure)).toHaveText('1 call so far, and 54 requests to the database.');
  await button(questionEl, 'Next question').click();
  await expect(result(figure)).toHaveText('Nobody has called yet.');
});

test('the sticky figure on a phone hides for predictions and comparisons, and covers no step', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const figure = await openLesson(page, 'neither');
  for (const name of ['comparison', 'prediction']) {
    await part(page, 'variant').evaluate(scrollToCentre);
    await expect(result(figure)).toBeVisible();
    await part(page, name).evaluate(scrollToCentre);
    await expect(result(figure)).toBeHidden();
  }
  await predictIncorrectly(page, pointer(page));
  await button(page, 'Run it').click();
  await expect(result(figure)).toBeVisible();
  const step = part(page, 'beats').locator('[aria-current]');
  await expect(async () => {
    const gap = ((await step.boundingBox())?.y ?? 0) - ((await figure.boundingBox())?.height ?? 0);
    expect(gap).toBeGreaterThan(0);
    expect(gap).toBeLessThan(60);
  }).toPass({ timeout: 10_000 });
});

for (const width of [1280, 390]) {
  test(`a prediction plays its own run if that differs from the story (${width} px wide)`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 800 });
    const figure = await openLesson(page, 'pacelc');
    await predictAndRun(page);
    await expect(verdict(page)).toBeVisible({ timeout: 30_000 });
    await expect(result(figure)).toContainText('customers saw $10');
    await expect(result(figure)).toBeInViewport();
    await expect(part(page, 'beats')).not.toContainText('You predicted');
  });
}

test('a prediction about the story plays the story, not the opening run', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openLesson(page, 'topology-does-not-change');
  await predictAndRun(page);
  await expect(part(page, 'beats')).toContainText('Step 1 of');
  await expect.poll(() => part(page, 'beats').locator('[aria-current]').evaluate(isOnTop)).toBe(true);
});

test('a comparison does not cover the figure while the text before it is read', async ({ page }) => {
  const figure = await openLesson(page, 'pacelc');
  await page.getByRole('heading', { name: /^Two groups that overlap/ }).evaluate(scrollToCentre);
  await expect.poll(() => figure.evaluate(isOnTop)).toBe(true);
});
