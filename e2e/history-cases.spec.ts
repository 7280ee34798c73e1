// Opens each sample file in the history lab and expects the same result as from the CLI.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expectedResults } from '../src/history/expected-results.fixture';
import { button, part } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { expectVerdict, openFile, openHistoryLab, waitForCheck } from './support/history-lab';

const casesDir = fileURLToPath(new URL('../src/history/cases/', import.meta.url));

const ERROR_TITLES: Readonly<Record<string, string>> = {
  rejected: 'The lab cannot read this',
  unsupported: 'The lab cannot check this',
};

async function expectResult(page: Page, verdict: string, text: RegExp): Promise<void> {
  const title = ERROR_TITLES[verdict];
  if (title !== undefined) {
    await expect(page.getByRole('alert')).toContainText(title);
    return expect(page.getByRole('alert')).toContainText(text);
  }
  if (verdict === 'diagram') {
    await expect(page.getByRole('figure', { name: /^Space-time diagram/ })).toContainText(text);
    return button(page, 'Close the log').click();
  }
  await expect(part(page, 'open')).toContainText('on the timeline. Undo');
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', verdict);
  // Parser remarks appear next to the file, and the explanation next to the verdict.
  const texts = await Promise.all([part(page, 'open').innerText(), part(page, 'reason').innerText()]);
  expect(texts.join(' ')).toMatch(text);
}

test('gives the same result as the CLI for every sample file', async ({ page }) => {
  const files = readdirSync(casesDir);
  await openHistoryLab(page);
  for (const [name, verdict, text] of expectedResults) {
    await test.step(`${name}: ${verdict}`, async () => {
      // Open an invalid file first, to clear the previous result.
      await openFile(page, 'between.txt', '?');
      await expect(page.getByRole('alert')).toContainText('between.txt');
      const file = files.find((item) => item.startsWith(name)) as string;
      await openFile(page, file, readFileSync(`${casesDir}${file}`, 'utf8'));
      await expectResult(page, verdict, text);
    });
  }
});
