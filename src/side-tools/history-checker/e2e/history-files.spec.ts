// Opening files in the history checker.

import { expect, test } from '#e2e/support/fixtures';
import {
  createOperation,
  expectVerdict,
  openFile,
  openHistoryLab,
  operationBar,
  pasteHistory,
  waitForCheck,
} from './history-lab';

test('reports a parse error with its position, and keeps the current history', async ({ page, axe }) => {
  await openHistoryLab(page);
  const text = '{"name": "broken",\n "ops": [{"process": "C1", "type": "write", "start": 1, "end": 0}]}';
  await openFile(page, 'broken.json', text);
  await expect(page.locator('[data-notice=error]')).toContainText(
    /broken\.json, line 2, column \d+: Operation 1: It ends at 0/,
  );
  await expect(operationBar(page, /./)).toHaveCount(5);
  await axe('a file with an error');
  await pasteHistory(page, 'nothing of the kind');
  await expect(page.locator('[data-notice=error]')).toContainText('line 1, column 1');
});

test('lists several histories in one file by name', async ({ page }) => {
  await openHistoryLab(page);
  const freshRead = {
    name: 'fresh',
    initial: 0,
    ops: [createOperation('A', 'write', 1, 0, 1), createOperation('B', 'read', 1, 2, 3)],
  };
  const stale = {
    name: 'stale',
    initial: 0,
    ops: [createOperation('A', 'write', 1, 0, 1), createOperation('B', 'read', 0, 2, 3)],
  };
  await pasteHistory(page, JSON.stringify([freshRead, stale]));
  const historySelect = page.getByLabel('Histories in What was pasted');
  await expect(historySelect).toBeVisible();
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'ok');
  await historySelect.selectOption({ label: 'stale (2)' });
  await expectVerdict(page, 'linearizable', 'violated');
  await expectVerdict(page, 'sequential', 'ok');
});

test("opens pasted text after an update in another tab has removed this version's files", async ({
  page,
}) => {
  await openHistoryLab(page);
  await page.waitForLoadState('networkidle');
  await page.route('**/*', (route) => route.abort());
  await pasteHistory(page, JSON.stringify({ name: 'fresh', ops: [createOperation('A', 'write', 1, 0, 1)] }));
  await expect(operationBar(page, /./)).toHaveCount(1);
});
