// The fault toolbar of cards: picking tools and targets by pointer and keyboard, and the chips of active faults.

import type { Locator } from '@playwright/test';
import { button, getByPart, openLabScenario, openLesson, resultLine, timeSlider } from './support/actions';
import { expect, test } from './support/fixtures';

const chips = (figure: Locator) => figure.locator('[data-part=fault-chip]');

test('partitions a node after the run, says that it replays, and repairs the fault now', {
  tag: '@smoke',
}, async ({ page }) => {
  const figure = await openLesson(page, 'spectrum');
  await timeSlider(figure).press('End');
  const faultFreeResult = await resultLine(figure).innerText();
  await button(figure, 'Partition').click();
  await button(figure, /^Cut off Cem/).click();
  await expect(button(figure, 'Partition')).toHaveAttribute('aria-pressed', 'false');
  await expect(figure.locator('[data-part=replay-notice]')).toContainText('replays with your fault');
  await timeSlider(figure).press('End');
  await expect(resultLine(figure)).not.toHaveText(faultFreeResult);
  await expect(getByPart(page, 'tasks').getByRole('listitem').nth(2)).toContainText('Done:');

  await button(figure, /^Repair: Cem.* cut off$/).click();
  await timeSlider(figure).press('End');
  await expect(chips(figure)).toHaveCount(0);
});

test('picks a target with Tab and Enter, and cancels with Escape', async ({ page, axe }) => {
  const figure = await openLabScenario(page, 'call');
  const crash = button(figure, 'Crash');
  await crash.press('Enter');
  await expect(button(figure, 'Crash browser')).toBeFocused();
  await expect(figure.locator('[data-hit-target=link]')).toHaveCount(0);
  await axe('a tool is picked', '[data-part=figure]');
  await page.keyboard.press('Escape');
  await expect(crash).toBeFocused();
  await expect(getByPart(page, 'fault-targets')).toHaveCount(0);

  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(chips(figure)).toHaveText('payment crashed');
  await expect(crash).toBeFocused();
});

test('picking a tool pauses the run, and applying it resumes', async ({ page }) => {
  const figure = await openLesson(page, 'timeouts');
  await button(figure, 'Play').click();
  await button(figure, 'More').click();
  await page.getByRole('menuitem', { name: 'Pause a node' }).click();
  await expect(button(figure, 'Play')).toBeVisible();
  await button(figure, 'Pause database').click();
  await expect(button(figure, 'Pause')).toBeVisible();
  await button(figure, 'Resume: database paused').click();
  await expect(chips(figure)).toHaveCount(0);
});

test('collapses chips that don’t fit, without moving the drawing', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const figure = await openLesson(page, 'paxos');
  const toolbar = getByPart(page, 'fault-toolbar');
  const height = (await toolbar.boundingBox())?.height;
  for (const server of ['S1', 'S2', 'S3']) {
    await button(toolbar, 'Crash').click();
    await button(getByPart(page, 'fault-targets'), `Crash ${server}`).click();
  }
  await timeSlider(figure).press('End');
  await button(toolbar, 'Your 3 faults').click();
  expect((await toolbar.boundingBox())?.height).toBe(height);
  await button(toolbar, 'Restart: S2 crashed').click();
  await timeSlider(figure).press('End');
  await expect(chips(figure)).toHaveText(['S1 crashed', 'S3 crashed']);
});

test('edits the amount of a fault from its chip', async ({ page }) => {
  const figure = await openLabScenario(page, 'call');
  await button(figure, 'Delay').click();
  await button(figure, /^Delay the link/).click();
  await button(figure, /^Edit: .* delay$/).click();
  await figure.getByRole('spinbutton', { name: /^Delay/ }).fill('5');
  await button(figure, 'Apply and replay').click();
  await timeSlider(figure).press('End');
  await expect(chips(figure)).toHaveText(/^5\sms delay$/);
  await expect(resultLine(figure)).toHaveText('Charged once, and the browser has the receipt.');
});
