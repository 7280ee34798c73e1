// Locators and actions for the history checker.
import type { Locator } from '@playwright/test';
import { button, waitForPage } from '#e2e/support/actions';
import { expect, type Page } from '#e2e/support/fixtures';

export const operationBar = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('group', { name: 'Operations on the timeline' }).getByRole('button', { name });
export const modelButton = (page: Page, name: string): Locator => page.locator(`[data-model="${name}"]`);
export const expectAnyVerdict = (page: Page, name: string) =>
  expect(modelButton(page, name)).toHaveAttribute('data-verdict', /./);
export const waitForCheck = (page: Page) =>
  expect(page.locator('[data-part=check-status]')).toHaveAttribute('data-mode', 'done');
export const expectVerdict = async (page: Page, name: string, verdict: string) => {
  await expect(modelButton(page, name), name).toHaveAttribute('data-verdict', verdict);
};

export async function openHistoryLab(page: Page): Promise<void> {
  await page.goto('history/');
  await waitForPage(page);
  // The operation buttons are positioned only after hydration.
  await expect(page.locator('[data-operation][data-placed]').first()).toBeAttached();
}

/** Replaces a field's content by typing. */
export async function typeInto(page: Page, label: string, text: string): Promise<void> {
  await page.getByLabel(label, { exact: true }).focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type(text);
}

export async function pasteHistory(page: Page, text: string): Promise<void> {
  await typeInto(page, 'Paste a history', text);
  await button(page, 'Open what is pasted').click();
}

export const openFile = (page: Page, name: string, text: string): Promise<void> =>
  page
    .locator('[data-part=file-input]')
    .setInputFiles({ name, mimeType: 'application/json', buffer: Buffer.from(text) });

export const createOperation = (
  process: string,
  type: string,
  value: unknown,
  start: number,
  end: number | null,
) => ({
  process,
  type,
  value,
  start,
  end,
});
