// The figure must show the run that the visible text describes.

import { button, getByPart, openLesson, predictIncorrectly, resultLine } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { pointerDriver } from './support/input-driver';
import { question } from './support/quiz';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const scrollToCentre = (text: Element) => text.scrollIntoView({ block: 'center' });
const isOnTop = (element: Element) => {
  const { x, y, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + 30, y + height - 15));
};
const getFeedbackHeading = (page: Page) =>
  getByPart(page, 'prediction').getByRole('heading', { name: /^(Right|Not quite)\.$/ });

async function predictAndRun(page: Page): Promise<void> {
  await getByPart(page, 'prediction').getByRole('radio').first().check({ force: true });
  await button(getByPart(page, 'prediction'), 'Certain').click();
  await expect(getFeedbackHeading(page)).toHaveCount(0);
  await button(page, 'Run it').click();
}

test('a prediction about the opening run plays that run, and changing a control exits the story', async ({
  page,
}) => {
  const figure = await openLesson(page, 'linearizability');
  await predictAndRun(page);
  await expect(resultLine(figure)).toHaveText('Bob read 0 after the write of 1 had ended.');
  await expect(getFeedbackHeading(page)).toBeVisible();
  const story = getByPart(page, 'story');
  await button(story, 'Next').click();
  await expect(story).toContainText('Step 1 of 4');
  await figure.getByRole('slider', { name: 'Bob reads at' }).press('End');
  await expect(story).toContainText('Your own run');
  await expect(story.locator('[aria-current]')).toHaveCount(0);
  await getByPart(page, 'comparison').evaluate(scrollToCentre);
  await expect(getByPart(page, 'comparison').getByRole('listitem')).toContainText([
    'Not linearizable',
    'Linearizable',
  ]);
});

test('a question shows its run until the next question', async ({ page }) => {
  const figure = await openLesson(page, 'cascading');
  const questionCard = question(page, 'how-many');
  await questionCard.getByRole('radio', { name: '81' }).check({ force: true });
  await button(questionCard, 'Certain').click();
  await expect(resultLine(figure)).toHaveText(/^1 call( so far)?, and 54 requests to the database\./);
  await button(questionCard, 'Next question').click();
  await expect(resultLine(figure)).toHaveText('Nobody has called yet.');
});

test('the sticky figure on a phone hides for predictions and comparisons, and covers no step', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const figure = await openLesson(page, 'neither');
  for (const name of ['comparison', 'prediction']) {
    await getByPart(page, 'variant').evaluate(scrollToCentre);
    await expect(resultLine(figure)).toBeVisible();
    await getByPart(page, name).evaluate(scrollToCentre);
    await expect(resultLine(figure)).toBeHidden();
  }
  await predictIncorrectly(page, pointerDriver(page));
  await button(page, 'Run it').click();
  await expect(resultLine(figure)).toBeVisible();
  const step = getByPart(page, 'story').locator('[aria-current]');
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
    await expect(getFeedbackHeading(page)).toBeVisible({ timeout: 30_000 });
    await expect(resultLine(figure)).toContainText('customers saw the old $10');
    await expect(resultLine(figure)).toBeInViewport();
    await expect(getByPart(page, 'story')).not.toContainText('You predicted');
  });
}

test('a prediction about the story plays the story, not the opening run', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openLesson(page, 'one-administrator');
  await predictAndRun(page);
  await expect(getByPart(page, 'story')).toContainText('Step 1 of');
  await expect.poll(() => getByPart(page, 'story').locator('[aria-current]').evaluate(isOnTop)).toBe(true);
});

test('a comparison does not cover the figure while the text before it is read', async ({ page }) => {
  const figure = await openLesson(page, 'pacelc');
  await page.getByRole('heading', { name: /^Two groups that overlap/ }).evaluate(scrollToCentre);
  await expect.poll(() => figure.evaluate(isOnTop)).toBe(true);
});

test('the story’s titles don’t reveal the answer before the prediction', async ({ page }) => {
  await openLesson(page, 'cap');
  const story = getByPart(page, 'story');
  const answer = story.getByText('Bob gets an error', { exact: true });
  await expect(answer).toBeHidden();
  await expect(story.getByText('Step 2', { exact: true })).toBeVisible();
  await getByPart(page, 'prediction').getByRole('radio').first().check({ force: true });
  await button(getByPart(page, 'prediction'), 'Certain').click();
  await expect(answer).toBeVisible();
});
