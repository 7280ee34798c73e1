// The second half of a double tap must not press what the first half has put under the finger.

import type { Locator } from '@playwright/test';
import { button, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

/**
 * Returns a function that taps near the target's right edge, `atMs` after now and `dx` pixels further right. The
 * touches carry their own times, so the speed of the machine doesn't matter.
 */
async function aimAt(target: Locator) {
  await target.tap({ trial: true });
  const box = await target.boundingBox();
  if (!box) throw new Error('The target has no bounding box.');
  const point = { x: box.x + box.width - 10, y: box.y + box.height / 2 };
  const cdp = await target.page().context().newCDPSession(target.page());
  // biome-ignore lint/nursery/noJsRestrictedProperties: dates the touches, and measures nothing.
  const startMs = Date.now();
  return async (atMs: number, dx = 0) => {
    const timestamp = (startMs + atMs) / 1000;
    const touchPoints = [{ x: point.x + dx, y: point.y }];
    await Promise.all([
      cdp.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints, timestamp }),
      cdp.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp }),
    ]);
    await target
      .page()
      .evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  };
}

/** Adds a row of buttons, each of which takes its next name when pressed. Returns a reader of the pressed names. */
async function addButtons(page: Page, ...buttons: string[][]) {
  await page.goto('about/');
  await waitForPage(page);
  const presses = await page.evaluateHandle((buttons) => {
    const pressed: string[] = [];
    for (const [i, names] of buttons.entries()) {
      const element = document.body.appendChild(document.createElement('button'));
      element.style.cssText = `position: fixed; top: 300px; left: ${100 * i}px; width: 100px; height: 44px`;
      element.textContent = names.shift() ?? '';
      element.addEventListener('click', () => {
        pressed.push(element.textContent);
        element.textContent = names.shift() ?? element.textContent;
      });
    }
    return pressed;
  }, buttons);
  return () => presses.jsonValue();
}

test('a double tap doesn’t press the button that has appeared, but a later tap does', async ({ page }) => {
  const readPresses = await addButtons(page, ['Next question', 'An answer']);
  const tap = await aimAt(button(page, 'Next question'));
  await tap(0);
  await tap(200);
  expect(await readPresses()).toEqual(['Next question']);
  await tap(700);
  await expect.poll(readPresses).toEqual(['Next question', 'An answer']);
});

test('quick taps on one button and on its neighbour all count', async ({ page }) => {
  const readPresses = await addButtons(page, ['Undo 2', 'Undo 1'], ['Redo']);
  const tap = await aimAt(button(page, 'Undo 2'));
  await tap(0);
  await tap(150);
  await tap(300, 20);
  await expect.poll(readPresses).toEqual(['Undo 2', 'Undo 1', 'Redo']);
});

test('a double click doesn’t press a button that has changed, but the keyboard does', async ({ page }) => {
  const readPresses = await addButtons(page, ['Delete', 'Confirm', 'Undo']);
  await button(page, 'Delete').dblclick();
  expect(await readPresses()).toEqual(['Delete']);
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  expect(await readPresses()).toEqual(['Delete', 'Confirm', 'Undo']);
});
