// Switches themes with the page's own control, because Firefox ignores an emulated colour scheme.
import type { Page } from '@playwright/test';

export const themes = ['Light', 'Dark'] as const;

export async function selectTheme(page: Page, theme: (typeof themes)[number]): Promise<void> {
  // On a phone the switch is in the menu.
  const menu = page.getByRole('button', { name: 'Menu', exact: true });
  const inMenu = await menu.isVisible();
  if (inMenu) await menu.click();
  // The label covers the input.
  await page.getByRole('radio', { name: theme, exact: true }).check({ force: true });
  if (inMenu) await page.keyboard.press('Escape');
}
