// Finds and plays the puzzles on a lesson's page.

import { expect, type Locator, type Page } from '@playwright/test';
import { getByPart, openLesson } from './actions';
import { readSolvedPuzzles, solvePuzzle } from './frame';
import type { InputDriver } from './input-driver';

/** Finds the Live puzzle on a lesson's first screen. */
export const openingFrame = (page: Page): Locator => getByPart(getByPart(page, 'opening'), 'panel');

/** Opens a lesson, and returns its first puzzle. */
export async function openArticle(page: Page, slug: string): Promise<Locator> {
  await openLesson(page, slug);
  await openingFrame(page).waitFor();
  return openingFrame(page);
}

/** Opens every section of “Go deeper”. */
export const openFolds = (page: Page): Promise<void> =>
  getByPart(page, 'fold').evaluateAll((folds) => {
    for (const fold of folds) fold.setAttribute('open', '');
  });

async function revealPanel(box: Locator): Promise<Locator> {
  await box.evaluate((element) => element.closest('details')?.setAttribute('open', ''));
  await box.evaluate((element) => element.scrollIntoView({ block: 'center', behavior: 'instant' }));
  const panel = getByPart(box, 'panel');
  await panel.waitFor();
  return panel;
}

/** Scrolls to the quiz, and returns the panel of its current step once that has loaded. */
export const revealQuiz = (page: Page): Promise<Locator> => revealPanel(getByPart(page, 'quiz'));

/** Scrolls to a puzzle of the article, and returns its frame once that has loaded. */
export const revealPuzzle = (page: Page, id: string): Promise<Locator> =>
  revealPanel(page.locator(`#puzzle-${id}`));

/** Wins the first lesson's first puzzle, by making its messages late. */
export async function solveFirstPuzzle(page: Page, input: InputDriver): Promise<void> {
  await input.maximize(openingFrame(page).getByRole('slider', { name: 'Network delay' }));
  await expect(getByPart(openingFrame(page), 'headline')).toContainText('You win');
}

export async function solveFirstLessonPuzzles(page: Page, input: InputDriver): Promise<void> {
  await solveFirstPuzzle(page, input);
  for (const solved of (await readSolvedPuzzles('neither')).slice(1))
    await solvePuzzle(await revealPuzzle(page, solved.puzzle.id), solved, input);
}
