// Plays the puzzles on a lesson's page.

import { expect, type Locator, type Page } from '@playwright/test';
import { button, getByPart } from './actions';
import type { InputDriver } from './input-driver';

/** Scrolls to the puzzles, and returns their panel once it has loaded. */
export async function revealPuzzle(page: Page): Promise<Locator> {
  const section = getByPart(page, 'quiz');
  await section.scrollIntoViewIfNeeded();
  const panel = section.locator('[data-part=panel]');
  await expect(panel).toBeVisible();
  return panel;
}

export async function solveFirstLessonPuzzles(page: Page, input: InputDriver): Promise<void> {
  const panel = await revealPuzzle(page);
  for (const move of ['deliver charge 1 browser>payment', 'wait', 'deliver charge 2 browser>payment'])
    await input.press(panel.locator(`[data-move="${move}"]`));
  await input.press(button(panel, 'Next puzzle'));
  await expect(page.getByRole('region', { name: /^Step 2 of 5: / })).toBeFocused();
  for (const name of ['Neither', 'Ask again', 'See the other world', 'Compare the choices']) {
    await button(panel, name).waitFor();
    await input.press(button(panel, name));
  }
  await input.press(button(panel, 'Next question'));
}
