// Files as people have them, opened one after another in the history lab: each gets the answer that the prompt gives.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { rightAnswers } from '../src/history/right-answers.fixture';
import { expect, type Page, test } from './support/fixtures';
import { judged, open, openFile, says } from './support/history-steps';
import { button, part } from './support/steps';

const cases = fileURLToPath(new URL('../src/history/cases/', import.meta.url));

const titles: Readonly<Record<string, string>> = {
  refused: 'The lab cannot read this',
  'not judged': 'The lab does not judge this',
};

async function answers(page: Page, verdict: string, words: RegExp): Promise<void> {
  const title = titles[verdict];
  if (title !== undefined) {
    await expect(page.getByRole('alert')).toContainText(title);
    return expect(page.getByRole('alert')).toContainText(words);
  }
  if (verdict === 'drawn') {
    await expect(page.getByRole('figure', { name: /^Space-time diagram/ })).toContainText(words);
    return button(page, 'Close the log').click();
  }
  await expect(part(page, 'open')).toContainText('on the tape. Undo');
  await judged(page);
  await says(page, 'linearizable', verdict);
  // What the reader took for granted stands beside the file, and the reason beside the verdict.
  const told = await Promise.all([part(page, 'open').innerText(), part(page, 'reason').innerText()]);
  expect(told.join(' ')).toMatch(words);
}

test('each file gets the right answer, and it is that of the prompt', async ({ page }) => {
  const files = readdirSync(cases);
  await open(page);
  for (const [name, verdict, words] of rightAnswers) {
    await test.step(`${name}: ${verdict}`, async () => {
      // In between something that is no history, so that nothing is left of the answer before.
      await openFile(page, 'between.txt', '?');
      await expect(page.getByRole('alert')).toContainText('between.txt');
      const file = files.find((each) => each.startsWith(name)) as string;
      await openFile(page, file, readFileSync(`${cases}${file}`, 'utf8'));
      await answers(page, verdict, words);
    });
  }
});
