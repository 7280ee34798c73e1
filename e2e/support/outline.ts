// A lesson's outline.
import type { Locator, Page } from '@playwright/test';
import { button, getByPart } from './actions';

export const outline = (page: Page): Locator => getByPart(page, 'outline');

/** Follows the outline's link to an HTML id, such as `the-quiz`. In a narrow window, it opens the list first. */
export async function goToSection(page: Page, id: string): Promise<void> {
  const toggle = button(outline(page), 'Show the outline');
  await outline(page).waitFor();
  if (await toggle.isVisible()) await toggle.click();
  await outline(page).locator(`a[href="#${id}"]`).click();
}
