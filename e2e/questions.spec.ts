// Finishes every lesson's questions on a phone, missing each first. `play.spec.ts` wins the puzzles.

import type { Locator } from '@playwright/test';
import type { Question, QuestionOf } from '../src/course/schema/quiz';
import { sample } from '../src/engine/sim/testing/sample.fixture';
import { button, getByPart, openLesson } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { pointerDriver } from './support/input-driver';
import { lessonSlugs } from './support/lesson-slugs';
import { goToNextStep, quizPanel } from './support/quiz';
import { findAttempts, loadQuiz } from './support/responses';

const PHONE = { width: 390, height: 664 };

/** Returns how far an option is below the top of its panel, in pixels. */
const measureOffset = (option: Locator) =>
  option.evaluate(
    (element) =>
      element.getBoundingClientRect().top -
      (element.closest('[data-part=panel]') as Element).getBoundingClientRect().top,
  );

const measureStage = async (panel: Locator) =>
  getByPart(panel, 'stage-area').evaluateAll((stages) => stages.map(({ clientHeight }) => clientHeight));

async function missBreakingPoint(page: Page, question: QuestionOf<'breaking-point'>): Promise<void> {
  const panel = quizPanel(page);
  const heights = await measureStage(panel);
  await expect(getByPart(panel, 'commit')).toBeInViewport({ ratio: 0.99 });
  await panel.getByRole('slider').fill(String(question.stops.at(-1)?.value));
  await getByPart(panel, 'commit').click();
  await expect(panel).toHaveAttribute('data-tone', 'failure');
  await expect(getByPart(panel, 'feedback')).toBeInViewport({ ratio: 0.99 });
  await button(panel, /^Holds at/).click();
  await expect(button(panel, /^Holds at/)).toHaveAttribute('aria-pressed', 'true');
  expect(await measureStage(panel)).toEqual(heights);
}

async function finishQuestion(page: Page, question: Question): Promise<void> {
  if (question.kind === 'breaking-point') return missBreakingPoint(page, question);
  const panel = quizPanel(page);
  const goOn = panel.locator('[data-part=go-on]');
  if (question.kind === 'predict')
    await expect(panel.locator('[data-option]').last()).toBeInViewport({ ratio: 0.99 });
  for (const { response, isCorrect } of findAttempts(question, 1)) {
    // A timestamp, such as "s:1,0,2", takes a key for each number.
    const ids = question.kind === 'fill-clocks' ? response.split(/[:,]/).slice(1) : [response];
    for (const id of ids.slice(0, -1)) await panel.locator(`[data-option="${id}"]`).click();
    const option = panel.locator(`[data-option="${ids.at(-1)}"]`);
    const offset = await measureOffset(option);
    await option.click();
    await expect(button(panel, 'Skip the animation')).toHaveCount(0);
    if (!isCorrect) await expect(panel).toHaveAttribute('data-tone', 'failure');
    await expect(getByPart(panel, 'feedback')).toBeInViewport({ ratio: 0.99 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(PHONE.width);
    if ('options' in question || 'items' in question)
      expect(await measureOffset(option)).toBeCloseTo(offset, 0);
    if (await goOn.isVisible()) await goOn.click();
  }
  // A prediction without a similar case ends with its miss.
  const endsWithMiss = question.kind === 'predict' && !question.twin;
  await expect(panel).toHaveAttribute('data-tone', endsWithMiss ? 'failure' : 'success');
}

test('shows a question and its first option together on a phone', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openLesson(page, 'vector-clocks');
  await button(page, /^Question 1: /).click();
  await expect(getByPart(quizPanel(page), 'step')).toBeInViewport({ ratio: 1 });
  await expect(quizPanel(page).locator('[data-option]').first()).toBeInViewport({ ratio: 1 });
});

for (const slug of sample(lessonSlugs, 3)) {
  test(`lesson ${slug}: its questions can be finished on a phone, after a miss`, async ({ page }) => {
    const quiz = await loadQuiz(slug);
    await page.setViewportSize(PHONE);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openLesson(page, slug);
    const steps = page.getByRole('navigation', { name: 'Questions', exact: true });
    for (const question of quiz) {
      await steps.getByTitle(question.name, { exact: true }).click();
      await finishQuestion(page, question);
      await goToNextStep(page, pointerDriver(page));
      await expect(steps).toBeInViewport();
    }
    await expect(getByPart(page, 'next-step')).toHaveText(`Retry the ${quiz.length} I missed`);
    await expect(getByPart(page, 'to-reread').getByRole('link')).toHaveCount(
      new Set(quiz.map(({ section }) => section)).size,
    );
    await goToNextStep(page, pointerDriver(page));
    await expect(page.getByRole('region', { name: /^Question 1 of \d, again/ })).toBeFocused();
  });
}
