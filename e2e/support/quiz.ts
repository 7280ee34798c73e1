// Answers the questions of a lesson's quiz.
import { expect, type Locator, type Page } from '@playwright/test';
import type { Question } from '../../src/course/schema/quiz';
import { button, getByPart } from './actions';
import type { InputDriver } from './input-driver';
import { findAttempts, loadQuiz } from './responses';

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

async function answerWithoutMiss(page: Page, input: InputDriver, question: Question): Promise<void> {
  const panel = quizPanel(page);
  if (question.kind === 'breaking-point') {
    const slider = panel.getByRole('slider');
    await input.pressKey(slider, 'Home');
    while (Number(await slider.inputValue()) < question.key) await input.pressKey(slider, 'ArrowRight');
    await input.press(getByPart(panel, 'commit'));
    return expect(panel).toHaveAttribute('data-tone', 'success');
  }
  for (const [i, { response }] of findAttempts(question, 0).entries()) {
    if (i > 0) await input.press(button(page, 'Next case'));
    await answer(page, input, response, 'success');
  }
}

/** Answers the first lesson's questions, with a miss of the first, retries that, and ends at their result. */
export async function completeQuiz(page: Page, input: InputDriver): Promise<void> {
  const [first, ...others] = await loadQuiz('neither');
  await answerIncorrectly(page, input);
  await answerCorrectly(page, input);
  await goToNextStep(page, input);
  for (const question of others) {
    await answerWithoutMiss(page, input, question);
    await goToNextStep(page, input);
  }
  await expect(getByPart(page, 'next-step')).toHaveText('Retry the 1 I missed');
  await expect(page.getByText('You have finished this lesson.')).toHaveCount(0);
  await goToNextStep(page, input);
  await answerWithoutMiss(page, input, first as Question);
  await goToNextStep(page, input);
  await expect(quizPanel(page)).toContainText(`${others.length} right, 1 wrong`);
}
