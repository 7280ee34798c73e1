// Answers the questions of a lesson's quiz.
import { expect, type Locator, type Page } from '@playwright/test';
import { button, getByPart } from './actions';
import type { InputDriver } from './input-driver';

export const quizPanel = (page: Page): Locator => getByPart(page, 'quiz').locator('[data-part=panel]');

/** Chooses an option, and waits for the verdict, which follows the run. */
async function answer(
  page: Page,
  input: InputDriver,
  id: string,
  tone: 'success' | 'failure',
): Promise<void> {
  await input.press(quizPanel(page).locator(`[data-option="${id}"]`));
  await expect(quizPanel(page)).toHaveAttribute('data-tone', tone);
}

/** Misses the first question of the first lesson. */
export async function answerIncorrectly(page: Page, input: InputDriver): Promise<void> {
  await input.press(button(page, /^Question 1: /));
  await answer(page, input, 'zero', 'failure');
}

/** Answers the twin that follows `answerIncorrectly`. */
export async function answerCorrectly(page: Page, input: InputDriver): Promise<void> {
  await input.press(button(page, 'Try a similar case'));
  await answer(page, input, 'three', 'success');
}

export async function goToNextStep(page: Page, input: InputDriver): Promise<void> {
  await input.press(getByPart(page, 'next-step'));
  // The button is gone, so the focus must move to the next step.
  await expect(page.locator('[data-part=quiz] > section:focus')).toHaveCount(1);
}

/** Answers the first lesson's questions, and ends at their result. */
export async function completeQuiz(page: Page, input: InputDriver): Promise<void> {
  await answerIncorrectly(page, input);
  await answerCorrectly(page, input);
  await goToNextStep(page, input);
  await answer(page, input, 'longer', 'failure');
  await answer(page, input, 'unknown', 'success');
  await goToNextStep(page, input);
  for (const [i, id] of ['no', 'yes', 'no'].entries()) {
    if (i > 0) await input.press(button(page, 'Next case'));
    await answer(page, input, id, 'success');
  }
  await goToNextStep(page, input);
  await expect(quizPanel(page)).toContainText('You got 1 of 3 questions right');
}
