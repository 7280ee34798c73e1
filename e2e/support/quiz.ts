// Answers the quiz of the first lesson.
import { expect, type Locator, type Page } from '@playwright/test';
import { button, revealFigure, seekToEnd } from './actions';
import type { InputDriver } from './input-driver';
import { duplicateRequest } from './stage';

export const question = (page: Page, id: string): Locator => page.locator(`[data-question="${id}"]`);

async function submitAnswer(questionCard: Locator, input: InputDriver, option: RegExp): Promise<void> {
  await input.selectRadio(questionCard.getByRole('radio', { name: option }));
  await input.press(button(questionCard, 'Certain'));
}

export async function answerIncorrectly(page: Page, input: InputDriver): Promise<void> {
  const questionCard = question(page, 'retry');
  await submitAnswer(questionCard, input, /^Once$/);
  await expect(questionCard).toHaveAttribute('data-state', 'wrong');
  await expect(questionCard.getByRole('heading', { name: 'Not quite.' })).toBeFocused();
  await expect(questionCard).toContainText('Only its reply was lost, so the retry added a second charge.');
}

export async function answerCorrectly(page: Page, input: InputDriver): Promise<void> {
  const questionCard = question(page, 'retry');
  await input.press(button(questionCard, 'Try again'));
  await submitAnswer(questionCard, input, /^Twice$/);
  await expect(questionCard).toHaveAttribute('data-state', 'right');
}

async function goToNextQuestion(page: Page, input: InputDriver): Promise<void> {
  await input.press(button(page, 'Next question'));
  // The button is gone, so focus must move to the next question.
  await expect(page.locator('[data-part=quiz] > li:focus')).toBeVisible();
}

async function answerDiagnosisQuestion(page: Page, input: InputDriver): Promise<void> {
  const questionCard = question(page, 'which-world');
  const options = [
    'The request was lost.',
    'The receipt was lost.',
    /crashed before/,
    /crashed after/,
    /declined/,
    /still on its way/,
  ];
  for (const name of options) await input.press(questionCard.getByRole('checkbox', { name }));
  await input.press(button(questionCard, 'Certain'));
  await expect(questionCard).toHaveAttribute('data-state', 'right');
}

async function answerTransferQuestions(page: Page, input: InputDriver): Promise<void> {
  await submitAnswer(question(page, 'refund-handler'), input, /^Store unknown/);
  await expect(question(page, 'refund-handler')).toHaveAttribute('data-state', 'right');
  await goToNextQuestion(page, input);
  const questionCard = question(page, 'mailer-log');
  for (const name of ['Invoice 41', 'Invoice 43'])
    await input.press(questionCard.getByRole('checkbox', { name }));
  await input.press(button(questionCard, 'Certain'));
  await expect(questionCard).toHaveAttribute('data-state', 'right');
}

async function answerAdversaryQuestion(page: Page, input: InputDriver): Promise<void> {
  const questionCard = question(page, 'two-for-one');
  await input.press(button(questionCard, 'Begin'));
  const figure = await revealFigure(questionCard);
  // A run that misses the goal gets feedback, without a penalty.
  await seekToEnd(figure, input);
  await expect(questionCard.getByText('Not yet. This is how your run ended:')).toBeVisible();
  await input.press(button(questionCard, 'New run'));
  await duplicateRequest(figure, input);
  await seekToEnd(figure, input);
  await expect(questionCard).toHaveAttribute('data-state', 'right');
}

export async function completeQuiz(page: Page, input: InputDriver): Promise<void> {
  await answerIncorrectly(page, input);
  await answerCorrectly(page, input);
  await goToNextQuestion(page, input);
  await answerDiagnosisQuestion(page, input);
  await goToNextQuestion(page, input);
  await answerTransferQuestions(page, input);
  await goToNextQuestion(page, input);
  await answerAdversaryQuestion(page, input);
}
