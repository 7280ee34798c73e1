// Both themes, by the page's own switch: Firefox takes no notice of an emulated colour scheme.
import type { Page } from '@playwright/test';

export const themes = ['Light', 'Dark'] as const;

export async function choose(page: Page, theme: (typeof themes)[number]): Promise<void> {
  // On a phone it is in the menu.
  const menu = page.getByRole('button', { name: 'Menu', exact: true });
  const inMenu = await menu.isVisible();
  if (inMenu) await menu.click();
  // The input lies under its label.
  await page.getByRole('radio', { name: theme, exact: true }).check({ force: true });
  if (inMenu) await page.keyboard.press('Escape');
}
