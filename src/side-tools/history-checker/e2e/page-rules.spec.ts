// The rules for all pages of the site, applied to this one.

import { button, watchClipboard } from '#e2e/support/actions';
import { expect, test } from '#e2e/support/fixtures';
import { RESTORES } from '#e2e/support/restore-page';
import { expectTranslatedJourney, press, STRATEGIES, visit } from '#e2e/support/translator';
import { modelButton, openHistoryLab, operationBar, waitForCheck } from './history-lab';

for (const [name, restorePage] of RESTORES) {
  test(`${name} restores a history from a link and the selected model`, async ({ page }) => {
    const readClipboard = await watchClipboard(page);
    await openHistoryLab(page);
    const count = await operationBar(page, /./).count();
    await button(page, 'Copy a link').click();
    await expect.poll(readClipboard).toContain('#h=');
    await button(page, 'Add operation').click();
    await expect(operationBar(page, /./)).toHaveCount(count + 1);
    await page.goto(await readClipboard());
    await expect(operationBar(page, /./)).toHaveCount(count);
    await modelButton(page, 'sequential').click();

    await restorePage(page);
    await expect(modelButton(page, 'sequential')).toHaveAttribute('aria-pressed', 'true');
    await expect(operationBar(page, /./)).toHaveCount(count);
  });
}

for (const strategy of STRATEGIES)
  test(`text stays current under a translator (${strategy})`, ({ page, browser }) =>
    expectTranslatedJourney(page, browser, strategy, [
      visit('history/'),
      (page) => modelButton(page, 'sequential').click(),
      (page) => press('Add operation')(page).then(() => waitForCheck(page)),
      (page) => press('Undo')(page).then(() => waitForCheck(page)),
    ]));

test('undo works in the history editor on a Cyrillic layout', async ({ page }) => {
  await openHistoryLab(page);
  const operations = operationBar(page, /./);
  const count = await operations.count();
  await button(page, 'Add operation').click();
  await expect(operations).toHaveCount(count + 1);
  await operations.first().dispatchEvent('keydown', { key: 'я', code: 'KeyZ', ctrlKey: true });
  await expect(operations).toHaveCount(count);
});
