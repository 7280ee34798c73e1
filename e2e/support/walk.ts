// A new user's path from the front page to a friend's screen. Walked by pointer, by keyboard and without a network.
import { expect, type Locator, type Page } from '@playwright/test';
import type { Hands } from './hands';
import { answerTheQuiz } from './quiz';
import {
  betWrongly,
  button,
  cutTheLinkAtHome,
  lessonFigure,
  part,
  ready,
  result,
  runTheStory,
  seeWhatWasWrong,
  started,
  toldBy,
  toTheEnd,
} from './steps';
import { fillTheTable } from './table';

const done = (page: Page) => expect(page.getByText('Lesson 1 · done')).toBeVisible();

export async function walkTheLesson(page: Page, hands: Hands): Promise<void> {
  await cutTheLinkAtHome(page, hands);
  await hands.press(page.getByRole('link', { name: /^Start with lesson 1/ }));
  await expect(page).toHaveURL(/\/learn\/neither\/$/);
  await expect(page.getByRole('heading', { level: 1, name: 'Succeed, throw, or neither' })).toBeFocused();

  const figure = lessonFigure(page);
  await toTheEnd(figure, hands);
  await expect(result(figure)).toHaveText('Charged once, and the browser has the receipt.');
  await hands.end(figure.getByRole('slider', { name: 'Requests lost' }));
  await toTheEnd(figure, hands);
  await expect(result(figure)).toHaveText('Nothing was charged. The browser doesn’t know.');
  await betWrongly(page, hands);
  await runTheStory(page, hands);
  await seeWhatWasWrong(page);
  await fillTheTable(page, hands);
  await answerTheQuiz(page, hands);
  await done(page);
}

export async function findTheProgress(page: Page): Promise<void> {
  await page.reload();
  // What has been begun comes by itself.
  await started(page);
  const bet = part(page, 'bet');
  await expect(bet.getByText('Your prediction is locked. You were certain.')).toBeVisible();
  await expect(bet.getByRole('radio', { name: 'Not at all' })).toBeChecked();
  await seeWhatWasWrong(page);
  await expect(part(page, 'puzzle').getByRole('button', { name: /^Play again the run/ })).toHaveCount(8);
  await expect(part(page, 'puzzle')).toContainText('Done, without a hint.');
  await done(page);
}

/** Makes a run in the opening figure, copies its link, and says what the run told here. */
export async function copyTheLink(page: Page, hands: Hands, copied: () => Promise<string>) {
  const figure = lessonFigure(page);
  await hands.end(figure.getByRole('slider', { name: 'Replies lost' }));
  await toTheEnd(figure, hands);
  await hands.choose(button(figure, 'Share'), 'Copy link');
  await expect.poll(copied).toContain('/lab/#s=v1.');
  const link = await copied();
  expect(link.length, 'a link fits wherever links are pasted').toBeLessThan(2_000);
  return { link, told: await toldBy(figure) };
}

export async function sees(
  page: Page,
  link: string,
  told: Awaited<ReturnType<typeof toldBy>>,
): Promise<Locator> {
  await page.goto(link);
  await ready(page);
  const figure = page.getByRole('figure', { name: 'One charge, one link' });
  await expect.poll(() => toldBy(figure)).toEqual(told);
  return figure;
}
