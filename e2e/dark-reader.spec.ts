import { openLesson } from './support/actions';
import { expect, test } from './support/fixtures';

for (const [chosen, shown] of [
  [null, 'dark'],
  ['light', 'light'],
] as const) {
  test(`locks Dark Reader and shows the ${shown} theme, if the reader has chosen ${chosen ?? 'none'}`, async ({
    page,
  }) => {
    if (chosen) await page.addInitScript((theme) => localStorage.setItem('faultline.theme', theme), chosen);
    await openLesson(page, 'cap');
    const lock = page.locator('meta[name=darkreader-lock]');
    await expect(lock).toHaveCount(0);
    // What Dark Reader 4.9 does as it starts.
    await page.evaluate(() => {
      Object.assign(document.documentElement.dataset, {
        darkreaderMode: 'dynamic',
        darkreaderScheme: 'dark',
      });
    });
    await expect(lock).toHaveCount(1);
    await expect(page.locator('html')).toHaveCSS('color-scheme', shown);
  });
}
