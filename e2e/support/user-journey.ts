// The steps of a new user's journey through the first lesson, from the home page to a shared link.
import { expect, type Locator, type Page } from '@playwright/test';
import {
  button,
  cutLinkOnHomePage,
  getByPart,
  labFrame,
  readLabState,
  seekToEnd,
  selectInMenu,
  waitForPage,
} from './actions';
import { feedback } from './frame';
import type { InputDriver } from './input-driver';
import { openingFrame, revealPuzzle, solveFirstLessonPuzzles } from './lesson-puzzles';
import { completeQuiz } from './quiz';
import { loadQuiz } from './responses';

const expectLessonDone = (page: Page) =>
  expect(page.getByText('You have finished this lesson.')).toBeVisible();

export async function completeLesson(page: Page, input: InputDriver): Promise<void> {
  await cutLinkOnHomePage(page, input);
  await input.press(page.getByRole('link', { name: 'Start the first lesson' }));
  await expect(page).toHaveURL(/\/learn\/neither\/$/);
  await expect(page.getByRole('heading', { level: 1, name: 'Unknown outcomes' })).toBeFocused();

  const frame = openingFrame(page);
  await input.press(button(frame, 'Crash payment'));
  await expect(feedback(frame)).toContainText('Nora hasn’t paid');
  await input.press(button(frame, 'Reset'));
  await solveFirstLessonPuzzles(page, input);
  await completeQuiz(page, input);
  await expectLessonDone(page);
}

export async function expectProgressRestored(page: Page): Promise<void> {
  await page.reload();
  await waitForPage(page);
  await expect(feedback(await revealPuzzle(page, 'pay-in-silence'))).toContainText('You win');
  await expect(button(getByPart(page, 'quiz'), /\. Right/)).toHaveCount((await loadQuiz('neither')).length);
  await expectLessonDone(page);
}

/** Takes the opening's run to the Lab, changes it and copies its link. Returns the link and the Lab's state. */
export async function copyRunLink(page: Page, input: InputDriver, readClipboard: () => Promise<string>) {
  await selectInMenu(openingFrame(page), 'Open in the Lab', input);
  await expect(page).toHaveURL(/\/lab\//);
  const lab = labFrame(page);
  await input.pressKey(lab.getByRole('slider', { name: 'Network delay' }), 'Home');
  await seekToEnd(lab, input);
  await expect(getByPart(lab, 'headline')).toHaveText('Not broken');
  await expect(getByPart(lab, 'promises').first()).not.toContainText('Failed');
  await input.press(button(lab, 'Step back'));
  await input.press(button(lab, 'Share'));
  await expect.poll(readClipboard).toContain('/lab/#s=v2.');
  const link = await readClipboard();
  expect(link.length, 'link length').toBeLessThan(2_000);
  return { link, snapshot: await readLabState(lab) };
}

export async function expectLinkOpens(
  page: Page,
  link: string,
  snapshot: Awaited<ReturnType<typeof readLabState>>,
): Promise<Locator> {
  // From the Lab, only the hash would change.
  await page.goto('about/');
  await page.goto(link);
  await waitForPage(page);
  const lab = labFrame(page);
  await expect.poll(() => readLabState(lab)).toEqual(snapshot);
  return lab;
}
