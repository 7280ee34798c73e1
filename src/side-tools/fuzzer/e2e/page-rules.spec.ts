// The rules for all pages of the site, applied to this one.

import { button, getByPart, waitForPage } from '#e2e/support/actions';
import { expect, test } from '#e2e/support/fixtures';
import { getPinnedHeights } from '#e2e/support/pinned-heights';
import { RESTORES } from '#e2e/support/restore-page';
import { expectTranslatedJourney, press, STRATEGIES, visit } from '#e2e/support/translator';

for (const [name, restorePage] of RESTORES) {
  test(`${name} restores the fuzz lab and its result`, async ({ page }) => {
    await page.goto('chaos/');
    await waitForPage(page);
    await page.getByLabel('Protocol', { exact: true }).selectOption('two-phase-commit-tla');
    await page.locator('summary').getByText('More settings').click();
    await page.getByLabel('Scenario', { exact: true }).selectOption('two-phase-commit-tla');
    await page.getByLabel('Bug', { exact: true }).selectOption('forgets');
    await button(page, 'Search for a run that breaks it').click();
    const verdict = getByPart(page, 'counterexample').locator('[data-part=verdict]').first();
    const text = await verdict.innerText();

    await restorePage(page);
    await expect(verdict).toHaveText(text, { useInnerText: true });
    await expect(page.getByLabel('Bug', { exact: true })).toHaveValue('forgets');
  });
}

for (const strategy of STRATEGIES)
  test(`text stays current under a translator (${strategy})`, ({ page, browser }) =>
    expectTranslatedJourney(page, browser, strategy, [
      visit('chaos/'),
      press('Search for a run that breaks it'),
      press('See the moment it breaks'),
      (page) => page.getByLabel('Bug', { exact: true }).selectOption('none'),
    ]));

test('the fuzz lab pins nothing in a short viewport', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 400 });
  await page.goto('chaos/');
  await waitForPage(page);
  await expect(getByPart(page, 'counterexample')).toBeVisible();
  expect(await getPinnedHeights(page)).toEqual([]);
});
