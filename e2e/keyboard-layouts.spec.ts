import type { Locator } from '@playwright/test';
import { button, openLabScenario } from './support/actions';
import { expect, test } from './support/fixtures';
import { markers, nodeTarget } from './support/stage';

// Playwright's keyboard has only the US layout.
const press = (target: Locator, key: string, code: string, ctrlKey = false) =>
  target.dispatchEvent('keydown', { key, code, ctrlKey });

test('undo, redo and menu keys work on a Cyrillic layout', async ({ page }) => {
  const figure = await openLabScenario(page, 'call');
  const node = nodeTarget(figure, 'payment');
  await node.click();
  await expect(markers(figure)).toHaveCount(1);
  await press(node, 'я', 'KeyZ', true);
  await expect(markers(figure)).toHaveCount(0);
  await press(node, 'н', 'KeyY', true);
  await expect(markers(figure)).toHaveCount(1);

  await button(page, 'More').press('Enter');
  await press(page.getByRole('menuitem').first(), 'з', 'KeyP');
  await expect(page.getByRole('menuitem', { name: /^P/ }).first()).toBeFocused();
});
