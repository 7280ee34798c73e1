// The history checker: editing by pointer and keyboard, examples, drafts, checking in a worker, and export.

import { button, waitForPage, watchClipboard } from '#e2e/support/actions';
import { expect, test } from '#e2e/support/fixtures';
import { startIsolatedSite } from '#e2e/support/isolated-site';
import { selectTheme, themes } from '#e2e/support/themes';
import {
  createOperation,
  expectAnyVerdict,
  expectVerdict,
  modelButton,
  openFile,
  openHistoryLab,
  operationBar,
  pasteHistory,
  typeInto,
  waitForCheck,
} from './history-lab';

test('is prerendered with its example and verdicts', async ({ page, request }) => {
  const html = await (await request.get('history/')).text();
  for (const text of [
    'A history records what clients asked',
    'data-model="linearizable" data-verdict="violated"',
    'data-model="sequential" data-verdict="ok"',
    'C2 read 1 at 14–17, although C1 had written 2',
  ]) {
    expect(html.includes(text), text).toBe(true);
  }
  await openHistoryLab(page);
  await expect(page).toHaveTitle('History checker · Faultline');
  await expectAnyVerdict(page, 'causal');
  await page.setViewportSize({ width: 320, height: 640 });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
});

test('moves, resizes and creates operations by pointer, and updates the verdicts', {
  tag: ['@slow', '@firefox'],
}, async ({ page }) => {
  await openHistoryLab(page);
  const staleRead = operationBar(page, /^C2: read, which gave 1, from 14 to 17/);
  await expectVerdict(page, 'linearizable', 'violated');
  await expect(staleRead).toHaveAccessibleName(/blamed/);
  await staleRead.scrollIntoViewIfNeeded();
  const box = await staleRead.boundingBox();
  if (!box) throw new Error('The bar has no bounding box.');
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const pxPerTimeUnit = box.width / 3;
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 3 * pxPerTimeUnit, y, { steps: 4 });
  await page.mouse.move(x - 6.9 * pxPerTimeUnit, y, { steps: 4 });
  await page.mouse.up();
  // The read now overlaps the second write, so it is no longer stale.
  await expect(operationBar(page, /^C2: read, which gave 1, from 7 to 10/)).toBeAttached();
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'ok');
  await button(page, 'Undo').click();
  await expect(operationBar(page, /^C2: read, which gave 1, from 14 to 17/)).toBeAttached();
  // Drag the end of the second write past the start of the read.
  const writeBox = await operationBar(page, /^C1: write 2/).boundingBox();
  if (!writeBox) throw new Error('The bar has no bounding box.');
  await page.mouse.move(writeBox.x + writeBox.width - 1, y - 40);
  await page.mouse.move(writeBox.x + writeBox.width - 1, writeBox.y + writeBox.height / 2);
  await page.mouse.down();
  await page.mouse.move(writeBox.x + writeBox.width + 5.2 * pxPerTimeUnit, writeBox.y + writeBox.height / 2, {
    steps: 5,
  });
  await page.mouse.up();
  await expect(operationBar(page, /^C1: write 2, from 7 to 15/)).toBeAttached();
  // Drag across an empty part of the third lane.
  const thirdLaneBox = await operationBar(page, /^C3: read/).boundingBox();
  if (!thirdLaneBox) throw new Error('The bar has no bounding box.');
  const [fromX, laneY] = [thirdLaneBox.x - 4 * pxPerTimeUnit, thirdLaneBox.y + thirdLaneBox.height / 2];
  await page.mouse.move(fromX, laneY);
  await page.mouse.down();
  await page.mouse.move(fromX + pxPerTimeUnit, laneY, { steps: 3 });
  await page.mouse.move(fromX + 2 * pxPerTimeUnit, laneY, { steps: 3 });
  await page.mouse.up();
  await expect(operationBar(page, /^C3:/)).toHaveCount(2);
  await expect(page.getByRole('form', { name: /^The selected operation, C3/ })).toBeVisible();
});

test('navigates, moves, resizes, edits, deletes and restores operations by keyboard', {
  tag: '@firefox',
}, async ({ page }) => {
  await openHistoryLab(page);
  const firstWrite = operationBar(page, /^C1: write 1/);
  await firstWrite.focus();
  await page.keyboard.press('ArrowRight');
  await expect(operationBar(page, /^C1: write 2/)).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(operationBar(page, /^C2: read/).first()).toBeFocused();
  await page.keyboard.press('ArrowRight');
  const staleRead = operationBar(page, /^C2: read, which gave 1, from 14/);
  await expect(staleRead).toBeFocused();
  await page.keyboard.press('Shift+ArrowRight');
  await expect(staleRead).toHaveAccessibleName(/from 14 to 18/);
  await page.keyboard.press('Enter');
  await expect(staleRead).toHaveAttribute('aria-pressed', 'true');
  for (let i = 0; i < 2; i++) await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowDown');
  const movedRead = operationBar(page, /^C3: read, which gave 1, from 13 to 17/);
  await expect(movedRead).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(staleRead).toHaveAccessibleName(/from 14 to 18/);
  await page.keyboard.press('Control+z');
  await expect(staleRead).toHaveAccessibleName(/from 14 to 17/);
  // Correct the read's result in the form.
  await typeInto(page, 'What came back', '2');
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'ok');
  await expect(page.locator('[data-part=reason]')).toContainText('An order that explains it');
  await expect(operationBar(page, /^C2: read, which gave 2/)).toHaveAccessibleName(/number 5 in the order/);
  await operationBar(page, /^C2: read, which gave 2/).focus();
  await page.keyboard.press('Delete');
  await expect(operationBar(page, /./)).toHaveCount(4);
  await page.keyboard.press('Control+z');
  await expect(operationBar(page, /./)).toHaveCount(5);
});

test('restores the draft after a reload', async ({ page }) => {
  await openHistoryLab(page);
  await operationBar(page, /^C1: write 1/).click();
  await typeInto(page, 'Value', '7');
  await page.getByLabel('Value', { exact: true }).blur();
  await page.reload();
  await waitForPage(page);
  await expect(operationBar(page, /^C1: write 7/)).toBeAttached();
  await button(page, 'New history').click();
  await expect(operationBar(page, /./)).toHaveCount(0);
  await button(page, 'Undo').click();
  await expect(operationBar(page, /^C1: write 7/)).toBeAttached();
});

/** Builds a linearizable history in which one client writes and seven read. */
function createLongHistory(operations: number): string {
  const ops = Array.from({ length: operations }, (_, i) => {
    const [round, client] = [Math.floor(i / 8), i % 8];
    return createOperation(
      `P${client}`,
      client === 0 ? 'write' : 'read',
      round,
      round * 20 + client,
      round * 20 + 9 + client,
    );
  });
  return JSON.stringify({ name: 'long', initial: null, ops });
}

test('virtualizes 2,000 operations and checks them in a worker', async ({ page }) => {
  await openHistoryLab(page);
  await openFile(page, 'long.json', createLongHistory(2_000));
  await expect(page.getByText('long: 2,000 operations on the timeline.')).toBeVisible();
  await waitForCheck(page);
  await expect(page.getByText(/workers/)).toHaveCount(0);
  expect(await page.locator('[data-operation]').count()).toBeLessThan(150);
  await operationBar(page, /^P0: write 0/).focus();
  await page.keyboard.press('End');
  await expect(page.locator('[data-operation]:focus')).toHaveAccessibleName(/^P7: read, which gave 249/);
  // An edit also renders only the visible window.
  await page.keyboard.press('Shift+ArrowRight');
  await expect(page.getByRole('button', { name: 'Undo', exact: true })).toBeEnabled();
  expect(await page.locator('[data-operation]').count()).toBeLessThan(150);
  await expect(page.getByRole('table')).toContainText('1 to 25 of 2000');
});

/**
 * Builds a slow-to-check history: many adds with unknown outcomes, and reads that no subset explains. The reads
 * are below the sum of all adds, or the checker would reject them without a search.
 */
function createHardHistory(): string {
  const adds = Array.from({ length: 22 }, (_, i) =>
    createOperation(`P${i}`, 'add', 2 ** i, i, i % 3 === 0 ? 100 + i : null),
  );
  const reads = [
    createOperation('Z', 'read', 3_345_678, 500, 501),
    createOperation('Z', 'read', 3, 503, 504),
  ];
  return JSON.stringify({ name: 'hard', model: 'counter', initial: 0, ops: [...adds, ...reads] });
}

test('shows the progress of a long check, stays responsive, and can stop and restart', async ({
  page,
  axe,
}) => {
  await openHistoryLab(page);
  await openFile(page, 'hard.json', createHardHistory());
  const checkStatus = page.locator('[data-part=check-status]');
  await expect(button(checkStatus, 'Stop checking')).toBeVisible();
  await expect(checkStatus).toContainText(/linearizable, [\d,]+ steps/);
  await axe('checking', '[data-part=check-status]');
  // An edit during the check restarts it.
  await page.getByRole('table').getByRole('button', { name: 'read, which gave 3', exact: true }).click();
  await typeInto(page, 'What came back', '3345678');
  await expect(operationBar(page, /^Z: read, which gave 3345678, from 503/)).toBeAttached();
  await expect(button(checkStatus, 'Stop checking')).toBeVisible();
  await button(checkStatus, 'Stop checking').click();
  await expect(checkStatus).toHaveAttribute('data-mode', 'cancelled');
  await expect(checkStatus).toContainText(/Stopped after \d+ of 11 models/);
  await button(checkStatus, 'Check again').click();
  await expect(checkStatus).toHaveAttribute('data-mode', 'checking');
  await button(page, 'New history').click();
  await waitForCheck(page);
});

test('checks on the main thread without workers, and says so', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
  await openHistoryLab(page);
  await operationBar(page, /^C2: read, which gave 1, from 14/).click();
  await typeInto(page, 'What came back', '2');
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'ok');
  await expect(page.getByText(/^This browser runs no workers/)).toBeVisible();
});

test('works offline, including the worker', { tag: '@firefox' }, async ({ browser }) => {
  const { server, page, cleanUp } = await startIsolatedSite(browser);
  await server.close();
  await page.goto('history/');
  await waitForPage(page);
  await operationBar(page, /^C2: read, which gave 1, from 14/).click();
  await typeInto(page, 'What came back', '2');
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'ok');
  await expect(page.getByText(/^This browser runs no workers/)).toHaveCount(0);
  await cleanUp();
});

test('round-trips a history through JSON', async ({ page }) => {
  const readClipboard = await watchClipboard(page);
  await openHistoryLab(page);
  await button(page, 'Download as JSON').click();
  await expect(page.getByText('Look for a-stale-read.json in your downloads.')).toBeVisible();
  await button(page, 'Copy as JSON').click();
  await expect.poll(readClipboard).toContain('"name": "a stale read"');
  await button(page, 'New history').click();
  await openFile(page, 'back.json', await readClipboard());
  await expect(operationBar(page, /./)).toHaveCount(5);
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'violated');
});

test('opens a shared history, and Undo restores the previous draft', async ({ page }) => {
  const readClipboard = await watchClipboard(page);
  await openHistoryLab(page);
  await operationBar(page, /^C1: write 1/).click();
  await typeInto(page, 'Value', '7');
  await button(page, 'Copy a link').click();
  await expect.poll(readClipboard).toMatch(/\/history\/#h=v1\./);
  const link = await readClipboard();
  expect(link.length).toBeLessThan(2_000);
  await button(page, 'New history').click();
  await button(page, 'Add operation').click();
  await page.goto('lab/');
  await waitForPage(page);
  await page.goto(link);
  await waitForPage(page);
  await expect(operationBar(page, /^C1: write 7/)).toBeAttached();
  await expect(page).toHaveURL(/history\/$/);
  await button(page, 'Undo').click();
  await expect(operationBar(page, /./)).toHaveCount(1);
  await page.goto('history/#h=v1.broken');
  await page.reload();
  await waitForPage(page);
  await expect(page.locator('[data-notice=error]')).toContainText('The link is cut short or damaged');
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

test('keeps separate drafts for separate tabs', async ({ page, context }) => {
  await openHistoryLab(page);
  const otherTab = await context.newPage();
  await openHistoryLab(otherTab);
  await pasteHistory(page, JSON.stringify({ name: 'one', ops: [createOperation('A', 'write', 1, 0, 1)] }));
  await pasteHistory(
    otherTab,
    JSON.stringify({ name: 'two', ops: [createOperation('A', 'write', 1, 0, 1)] }),
  );
  const savedDrafts = page.locator('[data-part=saved-drafts]');
  await expect(savedDrafts).toContainText('two, 1 operation');
  await otherTab.reload();
  await expect(otherTab.getByRole('figure', { name: 'The history: two' })).toBeVisible();
  await otherTab.locator('[data-part=saved-drafts]').getByRole('button', { name: 'Open' }).click();
  await expect(otherTab.getByRole('figure', { name: 'The history: one' })).toBeVisible();
});

for (const theme of themes) {
  test(`the history checker has no axe violations (${theme.toLowerCase()})`, async ({ page, axe }) => {
    await openHistoryLab(page);
    await selectTheme(page, theme);
    await axe(`history, ${theme}`);
    await operationBar(page, /^C1: write 1/).click();
    await page.getByLabel('Outcome').selectOption('failed');
    await waitForCheck(page);
    await axe(`history, ${theme}, an operation selected`);
    await modelButton(page, 'sequential').click();
    await axe(`history, ${theme}, an order shown`);
    await page.getByLabel('Object').selectOption('queue');
    await waitForCheck(page);
    await axe(`history, ${theme}, not applicable`);
  });
}
