import type { Locator } from '@playwright/test';
import { button, openLabScenario } from './support/actions';
import { expect, test } from './support/fixtures';
import { openHistoryLab, operationBar } from './support/history-lab';

// Playwright's keyboard has only the US layout.
const press = (target: Locator, key: string, code: string, ctrlKey = false) =>
  target.dispatchEvent('keydown', { key, code, ctrlKey });

test('fault, undo, redo and menu keys work on a Cyrillic layout', async ({ page }) => {
  await openLabScenario(page, 'call');
  const node = page.locator('[data-hit-target=node]').last();
  await press(node, 'с', 'KeyC');
  await expect(node).toHaveAccessibleName(/crashed|down/);
  await press(node, 'я', 'KeyZ', true);
  await expect(node).not.toHaveAccessibleName(/crashed|down/);
  await press(node, 'н', 'KeyY', true);
  await expect(node).toHaveAccessibleName(/crashed|down/);

  await button(page, 'More').press('Enter');
  await press(page.getByRole('menuitem').first(), 'з', 'KeyP');
  await expect(page.getByRole('menuitem', { name: /^P/ }).first()).toBeFocused();
});

test('undo works in the history editor on a Cyrillic layout', async ({ page }) => {
  await openHistoryLab(page);
  const operations = operationBar(page, /./);
  const count = await operations.count();
  await button(page, 'Add operation').click();
  await expect(operations).toHaveCount(count + 1);
  await press(operations.first(), 'я', 'KeyZ', true);
  await expect(operations).toHaveCount(count);
});
