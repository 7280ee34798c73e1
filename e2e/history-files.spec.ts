// Opening files in the history lab.

import { button } from './support/actions';
import { expect, test } from './support/fixtures';
import {
  bar,
  expectVerdict,
  model,
  op,
  openFile,
  openHistoryLab,
  paste,
  waitForCheck,
} from './support/history-lab';
import { selectTheme, themes } from './support/themes';

test('reports a parse error with its position, and keeps the current history', async ({ page, axe }) => {
  await openHistoryLab(page);
  const text = '{"name": "broken",\n "ops": [{"process": "C1", "type": "write", "start": 1, "end": 0}]}';
  await openFile(page, 'broken.json', text);
  await expect(page.getByRole('alert')).toContainText(/broken\.json, line 2, column \d+: It ends at 0/);
  await expect(bar(page, /./)).toHaveCount(5);
  await axe('a file with an error');
  await paste(page, 'nothing of the kind');
  await expect(page.getByRole('alert')).toContainText('line 1, column 1');
});

test('lists several histories in one file by name', { tag: '@smoke' }, async ({ page }) => {
  await openHistoryLab(page);
  const fresh = { name: 'fresh', initial: 0, ops: [op('A', 'write', 1, 0, 1), op('B', 'read', 1, 2, 3)] };
  const stale = { name: 'stale', initial: 0, ops: [op('A', 'write', 1, 0, 1), op('B', 'read', 0, 2, 3)] };
  await paste(page, JSON.stringify([fresh, stale]));
  const chooser = page.getByLabel('Histories in What was pasted');
  await expect(chooser).toBeVisible();
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'ok');
  await chooser.selectOption({ label: 'stale (2)' });
  await expectVerdict(page, 'linearizable', 'violated');
  await expectVerdict(page, 'sequential', 'ok');
});

test('has an example that separates each pair of adjacent models', async ({ page }) => {
  await openHistoryLab(page);
  const labels = await page
    .locator('[data-part=examples]')
    .getByRole('button', { name: /, not / })
    .allInnerTexts();
  expect(labels.length).toBeGreaterThanOrEqual(11);
  for (const text of labels) {
    const [weaker = '', stronger = ''] = text.toLowerCase().replaceAll('pram', 'PRAM').split(', not ');
    await button(page, text).click();
    await waitForCheck(page);
    await expect(
      page.locator('[data-verdict=ok]', { hasText: new RegExp(`^${weaker}:`) }),
      text,
    ).toBeVisible();
    const violated = page.locator('[data-verdict=violated]', { hasText: new RegExp(`^${stronger}:`) });
    await expect(violated, text).toHaveAttribute('aria-pressed', 'true');
    await expect(page.locator('[data-part=reason]')).toContainText('To blame');
  }
});

test('draws a vector clock log as a space-time diagram and counts ordered pairs', async ({ page, axe }) => {
  await openHistoryLab(page);
  const log = [
    'a {"a":1} sends to b',
    'b {"a":1,"b":1} hears of a',
    'c {"c":1} is alone',
    'b {"a":1,"b":2} rests',
  ].join('\n');
  await openFile(page, 'three.log', log);
  const diagram = page.getByRole('figure', { name: 'Space-time diagram: three.log' });
  await expect(diagram).toContainText('3 are ordered, one before the other, and 3 are concurrent');
  await expect(diagram.locator('circle')).toHaveCount(4);
  await expect(diagram.getByRole('row')).toHaveCount(5);
  await axe('a log with clocks', '[data-part=open]');
  await button(page, 'Close the log').click();
  await expect(diagram).toHaveCount(0);
  await expect(bar(page, /./)).toHaveCount(5);
});

for (const theme of themes) {
  test(`the history lab has no axe violations (${theme.toLowerCase()})`, async ({ page, axe }) => {
    await openHistoryLab(page);
    await selectTheme(page, theme);
    await axe(`history, ${theme}`);
    await bar(page, /^C1: write 1/).click();
    await page.getByLabel('Outcome').selectOption('failed');
    await waitForCheck(page);
    await axe(`history, ${theme}, an operation selected`);
    await model(page, 'sequential').click();
    await axe(`history, ${theme}, an order shown`);
    await page.getByLabel('Object').selectOption('queue');
    await waitForCheck(page);
    await axe(`history, ${theme}, not applicable`);
  });
}

test("opens pasted text after an update in another tab has removed this version's files", async ({
  page,
}) => {
  await openHistoryLab(page);
  await page.waitForLoadState('networkidle');
  await page.route('**/*', (route) => route.abort());
  await paste(page, JSON.stringify({ name: 'fresh', ops: [op('A', 'write', 1, 0, 1)] }));
  await expect(bar(page, /./)).toHaveCount(1);
});

test('keeps separate drafts for separate tabs', async ({ page, context }) => {
  await openHistoryLab(page);
  const other = await context.newPage();
  await openHistoryLab(other);
  await paste(page, JSON.stringify({ name: 'one', ops: [op('A', 'write', 1, 0, 1)] }));
  await paste(other, JSON.stringify({ name: 'two', ops: [op('A', 'write', 1, 0, 1)] }));
  const saved = page.locator('[data-part=saved-drafts]');
  await expect(saved).toContainText('two, 1 operation');
  await other.reload();
  await expect(other.getByRole('figure', { name: 'The history: two' })).toBeVisible();
  await other.locator('[data-part=saved-drafts]').getByRole('button', { name: 'Open' }).click();
  await expect(other.getByRole('figure', { name: 'The history: one' })).toBeVisible();
});
