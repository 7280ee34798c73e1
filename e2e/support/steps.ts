// The bar with a lesson's steps.
import type { Locator, Page } from '@playwright/test';
import { button, getByPart } from './actions';

export const stepsBar = (page: Page): Locator => getByPart(page, 'steps');

/** Follows a link of the bar, such as “Puzzle 2”. In a narrow window, it opens their list first. */
export async function goToStep(page: Page, name: string): Promise<void> {
  const toggle = button(stepsBar(page), 'Show the steps');
  await stepsBar(page).waitFor();
  if (await toggle.isVisible()) await toggle.click();
  await stepsBar(page)
    .getByRole('link', { name: new RegExp(`^${name}\\b`) })
    .click();
}
