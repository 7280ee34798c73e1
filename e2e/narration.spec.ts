// The story with a presenter's clicker, and the controls that tasks name. `stage.spec.ts` plays the story itself.

import {
  button,
  getByPart,
  openLesson,
  openLessonWithControls,
  predictionOptions,
  selectInMenu,
  startButton,
  taskButton,
} from './support/actions';
import { expect, test } from './support/fixtures';

test('the story waits for Continue', async ({ page }) => {
  await page.clock.install();
  const figure = await openLesson(page, 'outbox');
  await startButton(figure).click();
  const next = button(figure, 'Continue 1 of 4');
  await expect(next).toBeVisible();
  await page.clock.runFor(20_000);
  await next.click();
  await expect(predictionOptions(figure)).toBeVisible();
});

test('a presenter’s clicker goes through the story', async ({ page }) => {
  const figure = await openLessonWithControls(page, 'outbox');
  await selectInMenu(figure, 'Present');
  await expect(button(figure, 'Leave full screen')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(button(figure, 'Continue 1 of 4')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(predictionOptions(figure)).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('PageUp');
  await expect(button(figure, 'Continue 1 of 4')).toBeVisible();
});

test('a control’s name in a task highlights the control', async ({ page }) => {
  const figure = await openLesson(page, 'outbox');
  await taskButton(page, 2).click();
  await getByPart(page, 'tasks')
    .getByText('Tell warehouse', { exact: true })
    .filter({ visible: true })
    .hover();
  await expect(figure.locator('[data-control="Tell warehouse"]')).toHaveAttribute('data-highlighted');
});

test('the focus moves from Play to the prediction, and back', async ({ page }) => {
  const figure = await openLesson(page, 'outbox');
  await startButton(figure).press('Enter');
  await expect(button(figure, 'Continue 1 of 4')).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(predictionOptions(figure)).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(predictionOptions(figure).getByRole('button').first()).toBeFocused();
  await page.keyboard.press('PageDown');
  await expect(figure.locator('[data-control=Play]')).toBeFocused();
});
