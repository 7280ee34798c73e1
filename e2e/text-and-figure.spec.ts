// The figure never contradicts the text that is being read. Each test is something that a reader stumbled over.
import { expect, type Page, test } from './support/fixtures';
import { pointer } from './support/hands';
import { question } from './support/quiz';
import { betWrongly, button, openLesson, part, result } from './support/steps';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const toTheMiddle = (text: Element) => text.scrollIntoView({ block: 'center' });
const isOnTop = (it: Element) => {
  const { x, y, height } = it.getBoundingClientRect();
  return it.contains(document.elementFromPoint(x + 30, y + height - 15));
};
const verdict = (page: Page) => part(page, 'bet').getByRole('heading', { name: /^(Right|Not quite)\.$/ });

async function predictAndRun(page: Page): Promise<void> {
  await part(page, 'bet').getByRole('radio').first().check({ force: true });
  await button(part(page, 'bet'), 'Certain').click();
  await expect(verdict(page)).toHaveCount(0);
  await button(page, 'Run it').click();
}

test('a prediction in the opening plays the opening run, and your own run is not told as the story', async ({
  page,
}) => {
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
  await part(page, 'twin').evaluate(toTheMiddle);
  await expect(part(page, 'twin').getByRole('listitem')).toContainText(['Not linearizable', 'Linearizable']);
});

test('a question’s run says its answer, and leaves with the question', async ({ page }) => {
  const figure = await openLesson(page, 'cascading');
  const asked = question(page, 'how-many');
  await asked.getByRole('radio', { name: '81' }).check({ force: true });
  await button(asked, 'Certain').click();
  await expect(result(figure)).toHaveText('1 call so far, and 54 requests to the database.');
  await button(asked, 'Next question').click();
  await expect(result(figure)).toHaveText('Nobody has called yet.');
});

test('on a phone, the pinned figure makes way for a prediction and a comparison, and covers no step', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const figure = await openLesson(page, 'neither');
  for (const name of ['twin', 'bet']) {
    await part(page, 'world').evaluate(toTheMiddle);
    await expect(result(figure)).toBeVisible();
    await part(page, name).evaluate(toTheMiddle);
    await expect(result(figure)).toBeHidden();
  }
  await betWrongly(page, pointer(page));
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
  test(`a prediction plays its own run where the story tells another, ${width} wide`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    const figure = await openLesson(page, 'pacelc');
    await predictAndRun(page);
    await expect(verdict(page)).toBeVisible({ timeout: 30_000 });
    await expect(result(figure)).toContainText('customers saw $10');
    await expect(result(figure)).toBeInViewport();
    await expect(part(page, 'beats')).not.toContainText('You predicted');
  });
}

test('a prediction about a move doesn’t play the opening run, in which nobody moves', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openLesson(page, 'topology-does-not-change');
  await predictAndRun(page);
  await expect(part(page, 'beats')).toContainText('Step 1 of');
  await expect.poll(() => part(page, 'beats').locator('[aria-current]').evaluate(isOnTop)).toBe(true);
});

test('the text before a comparison leaves the figure uncovered', async ({ page }) => {
  const figure = await openLesson(page, 'pacelc');
  await page.getByRole('heading', { name: /^Two groups that overlap/ }).evaluate(toTheMiddle);
  await expect.poll(() => figure.evaluate(isOnTop)).toBe(true);
});
