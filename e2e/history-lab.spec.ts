// The history lab: editing by pointer and keyboard, checking in a worker, and export.

import { button, waitForPage, watchClipboard } from './support/actions';
import { expect, test } from './support/fixtures';
import {
  bar,
  expectAnyVerdict,
  expectVerdict,
  op,
  openFile,
  openHistoryLab,
  typeInto,
  waitForCheck,
} from './support/history-lab';
import { startIsolatedSite } from './support/isolated-site';

test('is prerendered with its example and verdicts', async ({ page, request }) => {
  const html = await (await request.get('history/')).text();
  for (const text of [
    'A history is what clients asked of a shared object',
    'data-model="linearizable" data-verdict="violated"',
    'data-model="sequential" data-verdict="ok"',
    'C2 read 1 at 14–17, although C1 had written 2',
  ]) {
    expect(html.includes(text), text).toBe(true);
  }
  await openHistoryLab(page);
  await expect(page).toHaveTitle('History lab · Faultline');
  await expectAnyVerdict(page, 'causal');
  await page.setViewportSize({ width: 320, height: 640 });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
});

test('moves, resizes and creates operations by pointer, and updates the verdicts', {
  tag: ['@smoke', '@firefox'],
}, async ({ page }) => {
  await openHistoryLab(page);
  const stale = bar(page, /^C2: read, which gave 1, from 14 to 17/);
  await expectVerdict(page, 'linearizable', 'violated');
  await expect(stale).toHaveAccessibleName(/blamed/);
  await stale.scrollIntoViewIfNeeded();
  const box = await stale.boundingBox();
  if (!box) throw new Error('The bar has no place.');
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const unit = box.width / 3;
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 3 * unit, y, { steps: 4 });
  await page.mouse.move(x - 6.9 * unit, y, { steps: 4 });
  await page.mouse.up();
  // The read now overlaps the second write, so it is no longer stale.
  await expect(bar(page, /^C2: read, which gave 1, from 7 to 10/)).toBeAttached();
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'ok');
  await button(page, 'Undo').click();
  await expect(bar(page, /^C2: read, which gave 1, from 14 to 17/)).toBeAttached();
  // Drag the end of the second write past the start of the read.
  const write = await bar(page, /^C1: write 2/).boundingBox();
  if (!write) throw new Error('The bar has no place.');
  await page.mouse.move(write.x + write.width - 1, y - 40);
  await page.mouse.move(write.x + write.width - 1, write.y + write.height / 2);
  await page.mouse.down();
  await page.mouse.move(write.x + write.width + 5.2 * unit, write.y + write.height / 2, { steps: 5 });
  await page.mouse.up();
  await expect(bar(page, /^C1: write 2, from 7 to 15/)).toBeAttached();
  // Drag across an empty part of the third lane.
  const third = await bar(page, /^C3: read/).boundingBox();
  if (!third) throw new Error('The bar has no place.');
  const [fromX, laneY] = [third.x - 4 * unit, third.y + third.height / 2];
  await page.mouse.move(fromX, laneY);
  await page.mouse.down();
  await page.mouse.move(fromX + unit, laneY, { steps: 3 });
  await page.mouse.move(fromX + 2 * unit, laneY, { steps: 3 });
  await page.mouse.up();
  await expect(bar(page, /^C3:/)).toHaveCount(2);
  await expect(page.getByRole('form', { name: /^The selected operation, C3/ })).toBeVisible();
});

test('navigates, moves, resizes, edits, deletes and restores operations by keyboard', {
  tag: '@firefox',
}, async ({ page }) => {
  await openHistoryLab(page);
  const first = bar(page, /^C1: write 1/);
  await first.focus();
  await page.keyboard.press('ArrowRight');
  await expect(bar(page, /^C1: write 2/)).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(bar(page, /^C2: read/).first()).toBeFocused();
  await page.keyboard.press('ArrowRight');
  const stale = bar(page, /^C2: read, which gave 1, from 14/);
  await expect(stale).toBeFocused();
  await page.keyboard.press('Shift+ArrowRight');
  await expect(stale).toHaveAccessibleName(/from 14 to 18/);
  await page.keyboard.press('Enter');
  await expect(stale).toHaveAttribute('aria-pressed', 'true');
  for (let i = 0; i < 2; i++) await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowDown');
  const moved = bar(page, /^C3: read, which gave 1, from 13 to 17/);
  await expect(moved).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(stale).toHaveAccessibleName(/from 14 to 18/);
  await page.keyboard.press('Control+z');
  await expect(stale).toHaveAccessibleName(/from 14 to 17/);
  // Correct the read's result in the form.
  await typeInto(page, 'What came back', '2');
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'ok');
  await expect(page.locator('[data-part=reason]')).toContainText('An order that explains it');
  await expect(bar(page, /^C2: read, which gave 2/)).toHaveAccessibleName(/number 5 in the order/);
  await bar(page, /^C2: read, which gave 2/).focus();
  await page.keyboard.press('Delete');
  await expect(bar(page, /./)).toHaveCount(4);
  await page.keyboard.press('Control+z');
  await expect(bar(page, /./)).toHaveCount(5);
});

test('restores the draft after a reload', async ({ page }) => {
  await openHistoryLab(page);
  await bar(page, /^C1: write 1/).click();
  await typeInto(page, 'Value', '7');
  await page.getByLabel('Value').blur();
  await page.reload();
  await waitForPage(page);
  await expect(bar(page, /^C1: write 7/)).toBeAttached();
  await button(page, 'New history').click();
  await expect(bar(page, /./)).toHaveCount(0);
  await button(page, 'Undo').click();
  await expect(bar(page, /^C1: write 7/)).toBeAttached();
});

/** Builds a linearizable history in which one client writes and seven read. */
function createLongHistory(operations: number): string {
  const ops = Array.from({ length: operations }, (_, i) => {
    const [round, client] = [Math.floor(i / 8), i % 8];
    return op(
      `P${client}`,
      client === 0 ? 'write' : 'read',
      client === 0 ? round : round,
      round * 20 + client,
      round * 20 + 9 + client,
    );
  });
  return JSON.stringify({ name: 'long', initial: null, ops });
}

test('virtualizes 2,000 operations and checks them in a worker', async ({ page }) => {
  await openHistoryLab(page);
  await openFile(page, 'long.json', createLongHistory(2_000));
  await expect(page.getByText('long: 2000 operations on the timeline.')).toBeVisible();
  await waitForCheck(page);
  await expect(page.getByText(/workers/)).toHaveCount(0);
  expect(await page.locator('[data-operation]').count()).toBeLessThan(150);
  await bar(page, /^P0: write 0/).focus();
  await page.keyboard.press('End');
  await expect(page.locator('[data-operation]:focus')).toHaveAccessibleName(/^P7: read, which gave 249/);
  // An edit also renders only the visible window.
  await page.keyboard.press('Shift+ArrowRight');
  await expect(page.getByRole('button', { name: 'Undo', exact: true })).toBeEnabled();
  expect(await page.locator('[data-operation]').count()).toBeLessThan(150);
  await expect(page.getByRole('table')).toContainText('1 to 25 of 2000');
});

/** Builds a slow-to-check history: many adds with unknown outcomes, and reads that no subset explains. */
function createHardHistory(): string {
  const adds = Array.from({ length: 22 }, (_, i) =>
    op(`P${i}`, 'add', 2 ** i, i, i % 3 === 0 ? 100 + i : null),
  );
  const reads = [op('Z', 'read', 12_345_678, 500, 501), op('Z', 'read', 3, 503, 504)];
  return JSON.stringify({ name: 'hard', model: 'counter', initial: 0, ops: [...adds, ...reads] });
}

test('shows the progress of a long check, stays responsive, and can stop and restart', async ({
  page,
  axe,
}) => {
  await openHistoryLab(page);
  await openFile(page, 'hard.json', createHardHistory());
  const job = page.locator('[data-part=job]');
  await expect(button(job, 'Stop checking')).toBeVisible();
  await expect(job).toContainText(/linearizable, [\d,]+ steps/);
  await axe('checking', '[data-part=job]');
  // An edit during the check restarts it.
  await page.getByRole('table').getByRole('button', { name: 'read, which gave 3', exact: true }).click();
  await typeInto(page, 'What came back', '12345678');
  await expect(bar(page, /^Z: read, which gave 12345678, from 503/)).toBeAttached();
  await expect(button(job, 'Stop checking')).toBeVisible();
  await button(job, 'Stop checking').click();
  await expect(job).toHaveAttribute('data-mode', 'cancelled');
  await expect(job).toContainText(/Stopped after \d+ of 11 models/);
  await button(job, 'Check again').click();
  await expect(job).toHaveAttribute('data-mode', 'checking');
  await button(page, 'New history').click();
  await waitForCheck(page);
});

test('checks on the main thread without workers, and says so', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
  await openHistoryLab(page);
  await bar(page, /^C2: read, which gave 1, from 14/).click();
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
  await bar(page, /^C2: read, which gave 1, from 14/).click();
  await typeInto(page, 'What came back', '2');
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'ok');
  await expect(page.getByText(/^This browser runs no workers/)).toHaveCount(0);
  await cleanUp();
});

test('round-trips a history through JSON', async ({ page }) => {
  const copied = await watchClipboard(page);
  await openHistoryLab(page);
  await button(page, 'Download as JSON').click();
  await expect(page.getByText('The history is in the file a-stale-read.json.')).toBeVisible();
  await button(page, 'Copy as JSON').click();
  await expect.poll(copied).toContain('"name": "a stale read"');
  await button(page, 'New history').click();
  await openFile(page, 'back.json', await copied());
  await expect(bar(page, /./)).toHaveCount(5);
  await waitForCheck(page);
  await expectVerdict(page, 'linearizable', 'violated');
});

test('opens a shared history, and Undo restores the previous draft', async ({ page }) => {
  const copied = await watchClipboard(page);
  await openHistoryLab(page);
  await bar(page, /^C1: write 1/).click();
  await typeInto(page, 'Value', '7');
  await button(page, 'Copy a link').click();
  await expect.poll(copied).toMatch(/\/history\/#h=v1\./);
  const link = await copied();
  expect(link.length).toBeLessThan(2_000);
  await button(page, 'New history').click();
  await button(page, 'Add operation').click();
  await page.goto('lab/');
  await waitForPage(page);
  await page.goto(link);
  await waitForPage(page);
  await expect(bar(page, /^C1: write 7/)).toBeAttached();
  await expect(page).toHaveURL(/history\/$/);
  await button(page, 'Undo').click();
  await expect(bar(page, /./)).toHaveCount(1);
  await page.goto('history/#h=v1.broken');
  await page.reload();
  await waitForPage(page);
  await expect(page.getByRole('alert')).toContainText('This link is damaged');
});
