import type { Locator } from '@playwright/test';
import { button, faultBars, openLabScenario } from './support/actions';
import { expect, test } from './support/fixtures';
import { nodeTarget } from './support/stage';

// Playwright's keyboard has only the US layout.
const press = (target: Locator, key: string, code: string, ctrlKey = false) =>
  target.dispatchEvent('keydown', { key, code, ctrlKey });

test('undo and menu keys work on a Cyrillic layout', async ({ page }) => {
  const lab = await openLabScenario(page, 'call');
  const node = nodeTarget(lab, 'payment');
  await node.click();
  await expect(faultBars(lab)).toHaveCount(1);
  await press(node, 'я', 'KeyZ', true);
  await expect(faultBars(lab)).toHaveCount(0);

  await button(page, 'More').press('Enter');
  await press(page.getByRole('menuitem').first(), 'у', 'KeyE');
  await expect(page.getByRole('menuitem', { name: /^E/ }).first()).toBeFocused();
});
