// Answers the quiz of lesson 1.
import { expect, type Locator, type Page } from '@playwright/test';
import { button, duplicateRequest, lessonFigure, seekToEnd } from './actions';
import type { InputDriver } from './input-driver';

export const question = (page: Page, id: string): Locator => page.locator(`[data-question="${id}"]`);

async function predict(questionEl: Locator, input: InputDriver, option: RegExp): Promise<void> {
  await input.selectRadio(questionEl.getByRole('radio', { name: option }));
  await input.press(button(questionEl, 'Certain'));
}

export async function answerIncorrectly(page: Page, input: InputDriver): Promise<void> {
  const questionEl = question(page, 'retry');
  await predict(questionEl, input, /^Once\./);
  await expect(questionEl).toHaveAttribute('data-state', 'wrong');
  await expect(questionEl.getByRole('heading', { name: 'Not quite.' })).toBeFocused();
  await expect(questionEl).toContainText('Only its reply was lost, so the retry added a second charge.');
}

export async function answerCorrectly(page: Page, input: InputDriver): Promise<void> {
  const questionEl = question(page, 'retry');
  await input.press(button(questionEl, 'Try again'));
  await predict(questionEl, input, /^Twice\.$/);
  await expect(questionEl).toHaveAttribute('data-state', 'right');
}

async function goToNextQuestion(page: Page, input: InputDriver): Promise<void> {
  await input.press(button(page, 'Next question'));
  // The button is gone, so focus must move to the next question.
  await expect(page.locator('[data-part=quiz] > li:focus')).toBeVisible();
}

async function diagnose(page: Page, input: InputDriver): Promise<void> {
  const questionEl = question(page, 'which-world');
  const options = ['The request was lost.', 'The receipt was lost.', /crashed before/, /crashed after/];
  for (const name of options) await input.press(questionEl.getByRole('checkbox', { name }));
  await input.press(button(questionEl, 'Certain'));
  await expect(questionEl).toHaveAttribute('data-state', 'right');
}

async function answerAdversaryQuestion(page: Page, input: InputDriver): Promise<void> {
  const questionEl = question(page, 'two-for-one');
  await input.press(button(questionEl, 'Begin'));
  await input.focusFigure(questionEl);
  const figure = lessonFigure(page);
  // A run that misses the goal gets feedback, without a penalty.
  await seekToEnd(figure, input);
  await expect(questionEl.getByText('Not yet: this run ended with')).toBeVisible();
  await input.press(button(questionEl, 'New run'));
  await input.focusFigure(questionEl);
  await duplicateRequest(figure, input);
  await seekToEnd(figure, input);
  await expect(questionEl).toHaveAttribute('data-state', 'right');
}

export async function completeQuiz(page: Page, input: InputDriver): Promise<void> {
  await answerIncorrectly(page, input);
  await answerCorrectly(page, input);
  await goToNextQuestion(page, input);
  await diagnose(page, input);
  await goToNextQuestion(page, input);
  await answerAdversaryQuestion(page, input);
}
