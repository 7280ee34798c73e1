// Finishes every lesson's questions on a phone, missing each first. `play.spec.ts` wins the puzzles.

import type { Locator } from '@playwright/test';
import { getQuestionState } from '../src/course/grading/question-state';
import type { Question } from '../src/course/schema/quiz';
import { sample } from '../src/engine/sim/testing/sample.fixture';
import { button, getByPart, openLesson } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { pointerDriver } from './support/input-driver';
import { lessonSlugs } from './support/lesson-slugs';
import { goToNextStep, quizPanel } from './support/quiz';

const PHONE = { width: 390, height: 664 };

/** Returns the fewest responses that finish a question with a miss, by breadth-first search. */
function findResponses(question: Question): readonly string[] {
  const queue: string[][] = [[]];
  for (const responses of queue) {
    const { prompt, attempts } = getQuestionState(question, responses);
    const misses = attempts.filter(({ isCorrect }) => !isCorrect).length;
    if (!prompt && misses === 1) return responses;
    if (!prompt || misses > 1 || attempts.length < responses.length) continue;
    const next = prompt.options.map(({ id }) => [...responses, id]);
    const isRight = (list: string[]) => Number(getQuestionState(question, list).attempts.at(-1)?.isCorrect);
    queue.push(...next.toSorted((a, b) => isRight(a) - isRight(b)));
  }
  throw new Error(`${question.id} can't be finished after a miss.`);
}

/** Returns how far an option is below the top of its panel, in pixels. */
const measureOffset = (option: Locator) =>
  option.evaluate(
    (element) =>
      element.getBoundingClientRect().top -
      (element.closest('[data-part=panel]') as Element).getBoundingClientRect().top,
  );

async function finishQuestion(page: Page, question: Question): Promise<void> {
  const panel = quizPanel(page);
  const goOn = panel.locator('[data-part=go-on]');
  for (const { response, isCorrect } of getQuestionState(question, findResponses(question)).attempts) {
    // A timestamp, such as "s:1,0,2", takes a key for each number.
    const ids = question.kind === 'fill-clocks' ? response.split(/[:,]/).slice(1) : [response];
    for (const id of ids.slice(0, -1)) await panel.locator(`[data-option="${id}"]`).click();
    const option = panel.locator(`[data-option="${ids.at(-1)}"]`);
    const offset = await measureOffset(option);
    await option.click();
    await expect(button(panel, 'Skip to the result')).toHaveCount(0);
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
  await expect(getByPart(quizPanel(page), 'rules')).toBeInViewport({ ratio: 1 });
  await expect(quizPanel(page).locator('[data-option]').first()).toBeInViewport({ ratio: 1 });
});

for (const slug of sample(lessonSlugs, 3)) {
  test(`lesson ${slug}: its questions can be finished on a phone, after a miss`, async ({ page }) => {
    const { quiz }: { quiz: readonly Question[] } = await import(
      new URL(`../lessons/${slug}/lesson.ts`, import.meta.url).href
    );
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
    await expect(quizPanel(page)).toContainText(`You got 0 of ${quiz.length} questions right`);
    await expect(getByPart(page, 'quiz-result').getByRole('link')).toHaveCount(quiz.length);
    await goToNextStep(page, pointerDriver(page));
    await expect(getByPart(page, 'recap').getByRole('list').first()).toBeInViewport({ ratio: 0.99 });
  });
}
