// The questions of lesson 01, answered one after the other: the first wrongly and then rightly.
import { expect, type Locator, type Page } from '@playwright/test';
import type { Hands } from './hands';
import { button, duplicateTheRequest, lessonFigure, toTheEnd } from './steps';

export const question = (page: Page, id: string): Locator => page.locator(`[data-question="${id}"]`);

async function predict(asked: Locator, hands: Hands, option: RegExp): Promise<void> {
  await hands.pick(asked.getByRole('radio', { name: option }));
  await hands.press(button(asked, 'Certain'));
}

export async function answerWrongly(page: Page, hands: Hands): Promise<void> {
  const asked = question(page, 'retry');
  await predict(asked, hands, /^Once\./);
  await expect(asked).toHaveAttribute('data-state', 'wrong');
  await expect(asked.getByRole('heading', { name: 'Not quite.' })).toBeFocused();
  await expect(asked).toContainText('Only its reply was lost, so the retry added a second charge.');
}

export async function answerRightly(page: Page, hands: Hands): Promise<void> {
  const asked = question(page, 'retry');
  await hands.press(button(asked, 'Try again'));
  await predict(asked, hands, /^Twice\.$/);
  await expect(asked).toHaveAttribute('data-state', 'right');
}

async function next(page: Page, hands: Hands): Promise<void> {
  await hands.press(button(page, 'Next question'));
  // Whoever goes by key is taken along: the button has gone.
  await expect(page.locator('[data-part=quiz] > li:focus')).toBeVisible();
}

async function diagnose(page: Page, hands: Hands): Promise<void> {
  const asked = question(page, 'which-world');
  const worlds = ['The request was lost.', 'The receipt was lost.', /crashed before/, /crashed after/];
  for (const name of worlds) await hands.press(asked.getByRole('checkbox', { name }));
  await hands.press(button(asked, 'Certain'));
  await expect(asked).toHaveAttribute('data-state', 'right');
}

async function beTheAdversary(page: Page, hands: Hands): Promise<void> {
  const asked = question(page, 'two-for-one');
  await hands.press(button(asked, 'Begin'));
  await hands.toFigure(asked);
  const figure = lessonFigure(page);
  // A run that does not do it is said to, and costs nothing.
  await toTheEnd(figure, hands);
  await expect(asked.getByText('Not yet: this run ended with')).toBeVisible();
  await hands.press(button(asked, 'New run'));
  await hands.toFigure(asked);
  await duplicateTheRequest(figure, hands);
  await toTheEnd(figure, hands);
  await expect(asked).toHaveAttribute('data-state', 'right');
}

export async function answerTheQuiz(page: Page, hands: Hands): Promise<void> {
  await answerWrongly(page, hands);
  await answerRightly(page, hands);
  await next(page, hands);
  await diagnose(page, hands);
  await next(page, hands);
  await beTheAdversary(page, hands);
}
