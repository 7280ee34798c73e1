// Opening files in the history lab.

import { button } from './support/actions';
import { expect, test } from './support/fixtures';
import {
  createOperation,
  expectVerdict,
  openFile,
  openHistoryLab,
  operationBar,
  pasteHistory,
  waitForCheck,
} from './support/history-lab';

test('reports a parse error with its position, and keeps the current history', async ({ page, axe }) => {
  await openHistoryLab(page);
  const text = '{"name": "broken",\n "ops": [{"process": "C1", "type": "write", "start": 1, "end": 0}]}';
  await openFile(page, 'broken.json', text);
  await expect(page.getByRole('alert')).toContainText(/broken\.json, line 2, column \d+: It ends at 0/);
  await expect(operationBar(page, /./)).toHaveCount(5);
  await axe('a file with an error');
  await pasteHistory(page, 'nothing of the kind');
  await expect(page.getByRole('alert')).toContainText('line 1, column 1');
});

test('lists several histories in one file by name', { tag: '@smoke' }, async ({ page }) => {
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
  await axe('a log with clocks', '[data-part=open-panel]');
  await button(page, 'Close the log').click();
  await expect(diagram).toHaveCount(0);
  await expect(operationBar(page, /./)).toHaveCount(5);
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
