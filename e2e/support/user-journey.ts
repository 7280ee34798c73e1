// The steps of a new user's journey through the first lesson, from the home page to a shared link.
import { expect, type Locator, type Page } from '@playwright/test';
import {
  button,
  cutLinkOnHomePage,
  expectWrongPrediction,
  getByPart,
  lessonFigure,
  narrateUntil,
  predict,
  readFigureState,
  resultLine,
  seekToEnd,
  selectInMenu,
  startButton,
  taskButton,
  waitForPage,
} from './actions';
import type { InputDriver } from './input-driver';
import { solveFirstLessonPuzzles } from './lesson-puzzles';
import { completeQuiz } from './quiz';

type Action = (figure: Locator, input: InputDriver) => Promise<void>;

const slider = (figure: Locator, name: string) => figure.getByRole('slider', { name });
const allowRetry: Action = (figure, input) => input.pressKey(slider(figure, 'Retries'), 'ArrowRight');

const expectLessonDone = (page: Page) =>
  expect(page.getByText('You have finished this lesson.')).toBeVisible();

export async function completeLesson(page: Page, input: InputDriver): Promise<void> {
  await cutLinkOnHomePage(page, input);
  await input.press(page.getByRole('link', { name: 'Start the first lesson' }));
  await expect(page).toHaveURL(/\/learn\/neither\/$/);
  await expect(page.getByRole('heading', { level: 1, name: 'Unknown outcomes' })).toBeFocused();

  const figure = lessonFigure(page);
  await input.press(startButton(figure));
  await seekToEnd(figure, input);
  await expect(resultLine(figure)).toContainText('The card was charged. The browser doesn’t know.');
  await allowRetry(figure, input);
  await seekToEnd(figure, input);
  await expect(resultLine(figure)).toContainText('The card was charged twice for one payment.');
  await predict(page, 'Not at all', input);
  await expectWrongPrediction(page, input);
  await narrateUntil(figure, button(figure, /^Your turn/), input);
  await solveFirstLessonPuzzles(page, input);
  await completeQuiz(page, input);
  await expectLessonDone(page);
}

export async function expectProgressRestored(page: Page): Promise<void> {
  await page.reload();
  await waitForPage(page);
  await expect(taskButton(page, 1)).toHaveAccessibleName('Task 1, done');
  await expect(button(getByPart(page, 'quiz'), /, (done unaided|to revisit)$/)).toHaveCount(5);
  await expectLessonDone(page);
}

/** Changes the opening run and copies its link. Returns the link and the figure's state. */
export async function copyRunLink(page: Page, input: InputDriver, readClipboard: () => Promise<string>) {
  const figure = lessonFigure(page);
  await input.pressKey(slider(figure, 'Replies lost'), 'Home');
  await seekToEnd(figure, input);
  await selectInMenu(figure, 'Copy link', input);
  await expect.poll(readClipboard).toContain('/lab/#s=v2.');
  const link = await readClipboard();
  expect(link.length, 'link length').toBeLessThan(2_000);
  return { link, snapshot: await readFigureState(figure) };
}

export async function expectLinkOpens(
  page: Page,
  link: string,
  snapshot: Awaited<ReturnType<typeof readFigureState>>,
): Promise<Locator> {
  await page.goto(link);
  await waitForPage(page);
  const figure = page.getByRole('figure', { name: 'One charge, one link' });
  await expect.poll(() => readFigureState(figure)).toEqual(snapshot);
  return figure;
}
