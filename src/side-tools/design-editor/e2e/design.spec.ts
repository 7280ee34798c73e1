/** The free editor: building, deciding, attacking and keeping a design. */

import { readdirSync, readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { expect, test } from '#e2e/support/fixtures';

const CASES = 'src/engine/designs/cases/';

const button = (scope: Page | Locator, name: string | RegExp) => scope.getByRole('button', { name }).first();
const verdict = (page: Page) => page.locator('[data-part="verdict"]');
const cards = (page: Page) => page.locator('[data-card]');
const nameField = (page: Page) => page.getByLabel('Name of the design');

async function openEditor(page: Page, hash = '') {
  await page.goto(`design/${hash}`);
  await expect(nameField(page)).toBeVisible();
}

async function choose(page: Page, menu: Locator, item: string | RegExp) {
  await menu.click();
  await page.getByRole('menuitem', { name: item }).click();
}

async function addCard(page: Page, kind: RegExp, name?: string) {
  await choose(page, button(page, /^Add a card before “reply/), kind);
  if (!name) return;
  await page.keyboard.type(name);
  await page.keyboard.press('Enter');
}

test('builds a flow, finds its bug, and holds after the fix and a reload', {
  tag: ['@slow', '@firefox'],
}, async ({ page }) => {
  await openEditor(page);
  await choose(page, button(page, 'New'), 'A blank page');
  await addCard(page, /^Call/, 'pay out');
  await expect(verdict(page)).toHaveText('1 problem found.');
  await button(page, 'Must not happen').click();
  await expect(verdict(page)).toHaveText('1 promise breaks.');
  await page.getByRole('tab', { name: 'If one part fails' }).click();

  const cell = button(page.getByRole('row', { name: /^Provider/ }), /more than once/);
  await cell.click();
  await expect(page.locator('[data-part="story"]')).toContainText('The reply is lost');
  await expect(cards(page).first().locator('[data-part="mark"]')).toBeVisible();
  await button(page, 'Back').click();
  await expect(cell).toBeFocused();

  await page.getByLabel('Idempotency key').selectOption('"request"');
  await expect(verdict(page)).toContainText('The promise holds.');
  await expect(page.locator('[data-part="removed"]')).toContainText('Cured');
  await page.reload();
  await expect(verdict(page)).toContainText('The promise holds.');
});

test('adds a second user and retries in one tap, and shows the bug without scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openEditor(page);
  await page.getByLabel('A design file').setInputFiles(`${CASES}reported/one-user.json`);
  await button(page, 'Add a second user and retries').click();
  await expect(page.getByRole('heading', { name: /^Lost update.* New$/ }).first()).toBeInViewport();
  await expect(page.getByRole('heading', { name: /balance is 3 instead of 2/ })).toBeInViewport();
  await expect(page.getByText('Your edit has changed the good day.')).toBeInViewport();
});

test('replays the crash that ends like a race', async ({ page }) => {
  await openEditor(page);
  await page.getByLabel('A design file').setInputFiles(`${CASES}reported/search-index.json`);
  await expect(verdict(page)).toHaveText('1 promise breaks.');
  await button(page.locator('dd', { hasText: 'If api crashes' }), /^Watch: Cause/).click();
  await expect(page.locator('[data-part="story"]')).toContainText('crashes');
});

test('gives a timer a new key on each run, and makes its parts reliable', async ({ page }) => {
  await openEditor(page);
  await page.getByLabel('A design file').setInputFiles(`${CASES}reported/timer-key.json`);
  await expect(verdict(page)).toContainText('No problem found.');
  await expect(page.getByLabel('Idempotency key')).not.toContainText('request');
  await page.getByLabel('Idempotency key').selectOption('"run"');
  await expect(verdict(page)).toHaveText('1 problem found.');
  await button(page, 'All parts can fail').click();
  await page.getByRole('menuitemcheckbox', { name: 'App can fail' }).click();
  await expect(page.getByText('This assumes that App never fails.')).toBeVisible();
});

test('drags a card into a transaction, and undoes it', async ({ page }) => {
  await openEditor(page);
  await addCard(page, /^Transaction/);
  await cards(page).nth(1).locator('[data-part="grip"]').hover();
  const target = await page.locator('[data-gap="0-2-transaction-0"]').boundingBox();
  await page.mouse.down();
  await page.mouse.move((target?.x ?? 0) + 40, (target?.y ?? 0) + 20, { steps: 8 });
  await page.mouse.up();
  await expect(page.locator('[data-card="0-1-transaction-0"]')).toContainText('Save');
  await page.keyboard.press('ControlOrMeta+z');
  await expect(page.locator('[data-card="0-1"]')).toContainText('Save');
});

test('reorders by keyboard on a phone, and comes back from an attack by hand', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openEditor(page);
  const menu = button(page, /^Move or remove “save order/);
  await menu.press('Enter');
  await page.getByRole('menuitem', { name: 'Move up' }).press('Enter');
  await expect(menu).toBeFocused();
  await page.getByRole('link', { name: 'Break it by hand' }).click();
  await expect(page.getByText('2 failures left')).toBeVisible();
  await page.getByRole('link', { name: 'Back to your design' }).first().click();
  await expect(cards(page).first()).toContainText('Save');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});

test('keeps both versions if two tabs edit one design, and takes them along in the progress file', async ({
  page,
  context,
}) => {
  const rename = async (tab: Page, name: string) => {
    await nameField(tab).fill(name);
    await nameField(tab).press('Enter');
  };
  await openEditor(page);
  await rename(page, 'Original');
  const other = await context.newPage();
  await openEditor(other);
  await expect(nameField(other)).toHaveValue('Original');
  await rename(page, 'First');
  await rename(other, '<b>Second</b>');
  const expectBoth = async () => {
    await button(page, 'Saved').click();
    await expect(page.getByRole('menuitemcheckbox')).toHaveText([/^<b>Second<\/b>/, /^First/]);
    await page.keyboard.press('Escape');
  };
  await expectBoth();
  await other.close();

  const footer = page.getByRole('contentinfo');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(footer, 'Save as a file').click(),
  ]);
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await expect(nameField(page)).toHaveValue('A payment');
  await footer.locator('input[type="file"]').setInputFiles(await download.path());
  await expectBoth();
});

test('opens a shared link, and explains a damaged one', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openEditor(page);
  await choose(page, button(page, 'New'), 'A cache');
  await button(page, 'Share').click();
  await button(page, 'Copy a link').click();
  await expect(page.getByText('Copied.')).toBeVisible();
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));
  await page.reload();
  await openEditor(page, hash.slice(0, -20));
  await expect(page.getByText('The link is cut short or damaged')).toBeVisible();
  await openEditor(page, hash);
  await expect(nameField(page)).toHaveValue('A cache');
  await expect(page).toHaveURL(/design\/$/);
});

test('starts from every brief, with its bug', async ({ page }) => {
  await openEditor(page);
  await button(page, 'New').click();
  const briefs = page.getByRole('group', { name: 'Or from a puzzle' }).getByRole('menuitem');
  await expect(briefs.first()).toBeVisible();
  const titles = await briefs.allTextContents();
  await page.keyboard.press('Escape');
  for (const title of titles) {
    await choose(page, button(page, 'New'), title);
    await expect(nameField(page)).toHaveValue(title);
    await expect(verdict(page)).toContainText(/promises? break/);
  }
});

test('shows every recorded design in words, and saves a file unchanged', async ({ page }) => {
  await openEditor(page);
  const files = readdirSync(CASES).filter((file) => file.endsWith('.json'));
  for (const file of files) {
    await page.getByLabel('A design file').setInputFiles(CASES + file);
    await expect(nameField(page)).toHaveValue(file.replace('.json', ''));
    await expect(page.getByRole('main')).not.toContainText(/undefined|\[object|can’t run/);
  }
  await button(page, 'Share').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Download this design').click(),
  ]);
  const read = (path: string) => JSON.parse(readFileSync(path, 'utf8'));
  expect(read(await download.path())).toEqual(read(CASES + files.at(-1)));
});

test('asks for a new queue’s name, and adds its consumer', async ({ page }) => {
  await openEditor(page);
  await addCard(page, /^Publish/, 'reindex');
  await expect(page.getByRole('region', { name: 'Flow “consumer”' }).getByLabel('Trigger')).toHaveValue(
    '"reindex"',
  );
});

test('shows each tab its own version after a reload, and says that there are two', async ({
  page,
  context,
}) => {
  await openEditor(page);
  await addCard(page, /^Save/, 'original');
  const other = await context.newPage();
  await openEditor(other);
  await addCard(page, /^Call/, 'first');
  await addCard(other, /^Call/, 'second');
  await page.reload();
  for (const tab of [page, other]) await expect(tab.getByText('This design has 2 versions')).toBeVisible();
  await expect(cards(page).nth(3)).toContainText('first');
  await button(page, 'Saved').click();
  await page.getByRole('menuitemcheckbox', { name: 'A payment (other version)' }).click();
  await expect(cards(page).nth(3)).toContainText('second');
});

test('keeps a field open while an input method composes', async ({ page, context }) => {
  await openEditor(page);
  await nameField(page).fill('');
  const session = await context.newCDPSession(page);
  await session.send('Input.imeSetComposition', { text: 'しはらい', selectionStart: 4, selectionEnd: 4 });
  await page.keyboard.press('Enter');
  await expect(nameField(page)).toBeFocused();
  await page.keyboard.insertText('支払い');
  await page.keyboard.press('Enter');
  await expect(nameField(page)).not.toBeFocused();
  await expect(nameField(page)).toHaveValue('支払い');
});

test('takes a typed name and the press that ends it, and offers the names in use', async ({ page }) => {
  await openEditor(page);
  await addCard(page, /^Read/);
  await page.keyboard.type('Order');
  await addCard(page, /^Delete/);
  await cards(page).nth(3).getByRole('button', { name: 'order', exact: true }).click();
  await button(page, 'Rename “order”').click();
  await page.keyboard.type('sale');
  await button(page, /^Add a user/).click();
  await expect(button(page, 'Rename “Bob”')).toBeVisible();
  for (const index of [1, 2, 3])
    await expect(cards(page).nth(index).getByLabel('Item', { exact: true })).toHaveValue('"sale"');
});
