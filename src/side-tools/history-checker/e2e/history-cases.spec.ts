// Opens each sample file in the history checker and expects the same result as from the CLI.
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { getByPart } from '#e2e/support/actions';
import { expect, type Page, test } from '#e2e/support/fixtures';
import { expectedResults } from '../model/expected-results.fixture';
import { expectVerdict, openFile, openHistoryLab, typeInto, waitForCheck } from './history-lab';

const casesDir = fileURLToPath(new URL('../model/cases/', import.meta.url));

const ERROR_TITLES: Readonly<Record<string, string>> = {
  rejected: 'The checker cannot read this',
  unsupported: 'The checker cannot check this',
};

async function expectResult(page: Page, verdict: string, text: RegExp): Promise<void> {
  const title = ERROR_TITLES[verdict];
  if (title !== undefined) {
    return expect(page.locator('[data-notice]', { hasText: title })).toContainText(text);
  }
  await expect(getByPart(page, 'open-panel')).toContainText('on the timeline. Undo');
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', verdict);
  // Parser remarks appear next to the file, and the explanation next to the verdict.
  const texts = await Promise.all([
    getByPart(page, 'open-panel').innerText(),
    getByPart(page, 'reason').innerText(),
  ]);
  expect(texts.join(' ')).toMatch(text);
}

test('gives the same result as the CLI for every sample file', async ({ page }) => {
  const files = readdirSync(casesDir);
  await openHistoryLab(page);
  for (const [name, verdict, text] of expectedResults) {
    await test.step(`${name}: ${verdict}`, async () => {
      // Open an invalid file first, to clear the previous result.
      await openFile(page, 'between.txt', '?');
      await expect(page.locator('[data-notice=error]')).toContainText('between.txt');
      const file = files.find((item) => item.startsWith(name)) as string;
      await getByPart(page, 'file-input').setInputFiles(`${casesDir}${file}`);
      await expectResult(page, verdict, text);
    });
  }
});

test('keeps initial values per key after a reload', async ({ page }) => {
  await openHistoryLab(page);
  await getByPart(page, 'file-input').setInputFiles(`${casesDir}44-per-key-initial.json`);
  await expectResult(page, 'violated', /give each key its own/);
  await typeInto(page, 'Initial value', '{"x":9,"y":4}');
  await expectVerdict(page, 'linearizable', 'ok');
  await page.reload();
  await expect(page.getByLabel('Initial value', { exact: true })).toHaveValue('{"x":9,"y":4}');
  await expectVerdict(page, 'linearizable', 'ok');
});
