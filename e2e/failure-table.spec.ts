// Off-script faults: the failure table, link faults, and the end of a run.

import type { Locator } from '@playwright/test';
import {
  button,
  closeDetails,
  getByPart,
  openLabScenario,
  openLesson,
  openPanel,
  resultLine,
  revealFigure,
  selectInMenu,
  timeSlider,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';

const CHARGED_UNKNOWN = 'The card was charged. The browser doesn’t know.';

/** Opens cards with one charge, which the browser doesn't retry. */
async function openCall(page: Page): Promise<Locator> {
  const figure = await openLabScenario(page, 'call');
  await selectInMenu(figure, 'More settings');
  await figure.getByRole('slider', { name: 'Retries after a timeout' }).press('Home');
  await closeDetails(figure);
  return figure;
}

test('a run goes on after the timeout, until the request has arrived', async ({ page }) => {
  const figure = await openCall(page);
  await figure.getByRole('slider', { name: 'Browser timeout' }).press('Home');
  await timeSlider(figure).press('End');
  await expect(resultLine(figure)).toContainText(CHARGED_UNKNOWN);
  await expect(figure.locator('[data-part=result]')).toHaveAttribute('data-status', 'degraded');
});

test('a cell of the failure table plays its run, and the table follows the settings', {
  tag: '@firefox',
}, async ({ page }) => {
  const figure = await openCall(page);
  const panel = await openPanel(figure, 'Failures');
  await expect(panel.getByRole('status')).toContainText(/\d only delays? or refuses? work/);
  await expect(panel.locator('[data-baseline]').getByRole('button')).toBeVisible();

  await panel.locator('[data-node=browser][data-fault=crash]').getByRole('button').click();
  await expect(figure.locator('[data-part=result-detail]')).toContainText(/Browser (crashed|is down)/);
  await expect(resultLine(figure)).toHaveText('Charged once. The browser crashed before it found out.');

  await figure.getByRole('slider', { name: 'Browser timeout' }).press('End');
  await expect(panel.locator('[data-node=payment][data-fault=delay]')).toHaveAttribute('data-status', 'ok');
});

test('a link can be delayed, and then states its delay', async ({ page }) => {
  const figure = await openCall(page);
  await button(figure, 'Delay').click();
  await button(figure, /^Delay the link .* by \d/).click();
  await expect(figure.locator('[data-hit-target=link]')).toHaveAccessibleName(/: .*\d/);
  await timeSlider(figure).press('End');
  await expect(resultLine(figure)).toContainText(CHARGED_UNKNOWN);
});

test('lesson correct: the failure table in the text changes with the fix', async ({ page }) => {
  await openLesson(page, 'correct');
  const table = page.locator('main [data-part=failure-table]').first();
  await page.getByRole('heading', { name: /table/i }).first().scrollIntoViewIfNeeded();
  await table.scrollIntoViewIfNeeded();
  const totals = table.getByRole('status');
  await expect(totals).toContainText(/loses? work|still lost/);
  const before = await totals.innerText();

  await getByPart(page, 'lesson-failure-table')
    .getByRole('switch', { name: /outbox/i })
    .click();
  await expect(totals).toContainText(/\d/);
  await expect(totals).not.toHaveText(before);
  await table.locator('[data-node=shop][data-fault=crash]').getByRole('button').click();
  const figure = await revealFigure(getByPart(page, 'lesson-failure-table'));
  await timeSlider(figure).press('End');
  await expect(figure.locator('[data-part=result-detail]')).toContainText('Shop crashed');
});

test('lesson outbox: lost work is named, explained and marked, and stays lost after a repair', async ({
  page,
  axe,
}) => {
  const figure = await openLesson(page, 'outbox');
  const result = figure.locator('[data-part=result]');
  const panel = await openPanel(figure, 'Failures');
  await expect(panel.getByRole('status')).toContainText('nothing (still lost)');
  await expect(panel.getByRole('button', { name: /No change/ }).first()).toBeVisible();
  await axe('the failure table', '[data-part=failure-table]');
  await panel.locator('[data-node=shop][data-fault=crash]').getByRole('button').click();
  await closeDetails(figure);
  await expect(figure.locator('[data-harmed]')).toHaveCount(0);
  await timeSlider(figure).press('End');
  await expect(result).toContainText(/This work is lost permanently\. Cause: Shop crashed/);
  await expect(figure.locator('[data-harmed]').first()).toBeVisible();

  await button(figure, 'Repair everything').click();
  await expect(result).toContainText('Everything repaired');
  await timeSlider(figure).press('End');
  await expect(result).toHaveAttribute('data-status', 'violated');
  await expect(button(figure, 'Repair everything')).toHaveCount(0);
  await selectInMenu(figure, 'Undo');
  await expect(button(figure, 'Repair everything')).toBeVisible();
});
