// Back and reload bring each tool back as the user left it.

import { modelButton, openHistoryLab, operationBar } from '../src/side-tools/history-checker/e2e/history-lab';
import {
  button,
  getByPart,
  openCoursePage,
  openLabScenario,
  readFigureState,
  timeSlider,
  waitForPage,
  watchClipboard,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { feedback, skipToResult } from './support/frame';
import { openArticle } from './support/lesson-puzzles';
import { markers, nodeTarget, scrubTo, stageText } from './support/stage';

async function leaveAndGoBack(page: Page): Promise<void> {
  await openCoursePage(page);
  await expect(page).toHaveTitle(/course/i);
  await page.goBack();
}

async function reload(page: Page): Promise<void> {
  await page.reload();
  await waitForPage(page);
}

for (const [name, restorePage] of Object.entries({ Back: leaveAndGoBack, reload })) {
  test(`${name} restores the lab's scenario, settings, faults and position`, {
    tag: '@firefox',
  }, async ({ page }) => {
    await openLabScenario(page, 'two-phase-commit-tla');
    await page.goto('lab/#scenario=raft-three');
    const figure = page.getByRole('figure', { name: 'Raft on three servers' });
    const setting = getByPart(page, 'primary-controls').getByRole('slider').first();
    await figure.waitFor();
    await setting.press('ArrowRight');
    await scrubTo(figure, 100_000);
    await nodeTarget(figure, 'S1').click();
    await scrubTo(figure, 400_000);
    await expect(stageText(figure)).toContainText('S1: crashed');
    const [state, value] = [await readFigureState(figure), await setting.inputValue()];

    await restorePage(page);
    await expect.poll(() => readFigureState(figure)).toEqual(state);
    await expect(setting).toHaveValue(value);
  });

  test(`${name} restores a fault that is the only change in the lab`, async ({ page }) => {
    const figure = await openLabScenario(page, 'neither');
    await button(figure, 'Crash payment').click();
    await timeSlider(figure).press('End');
    await restorePage(page);
    await expect(stageText(figure)).toContainText('payment: crashed');
    await expect(markers(figure)).toHaveCount(1);
  });

  test(`${name} restores a Live puzzle's faults, slider and result`, async ({ page }) => {
    const frame = await openArticle(page, 'neither');
    await button(frame, 'Crash payment').click();
    await frame.getByRole('slider').press('End');
    await expect(feedback(frame)).toContainText('Not yet');

    await restorePage(page);
    await expect(feedback(frame)).toContainText('Not yet');
    await expect(frame.getByRole('slider')).toHaveValue('400');
    await button(frame, 'Restart payment').click();
    await skipToResult(frame);
    await expect(feedback(frame)).toContainText('You win');

    await restorePage(page);
    await expect(feedback(frame)).toContainText('You win');
    await expect(getByPart(frame, 'rules')).toContainText('Done');
  });

  test(`${name} restores the fuzz lab and its result`, async ({ page }) => {
    await page.goto('chaos/');
    await waitForPage(page);
    await page.getByLabel('Protocol', { exact: true }).selectOption('two-phase-commit-tla');
    await page.locator('summary').getByText('More settings').click();
    await page.getByLabel('Scenario', { exact: true }).selectOption('two-phase-commit-tla');
    await page.getByLabel('Bug', { exact: true }).selectOption('forgets');
    await button(page, 'Search for a run that breaks it').click();
    const verdict = getByPart(page, 'counterexample').locator('[data-part=verdict]').first();
    const text = await verdict.innerText();

    await restorePage(page);
    await expect(verdict).toHaveText(text, { useInnerText: true });
    await expect(page.getByLabel('Bug', { exact: true })).toHaveValue('forgets');
  });

  test(`${name} restores a history from a link and the selected model`, async ({ page }) => {
    const readClipboard = await watchClipboard(page);
    await openHistoryLab(page);
    const count = await operationBar(page, /./).count();
    await button(page, 'Copy a link').click();
    await expect.poll(readClipboard).toContain('#h=');
    await button(page, 'Add operation').click();
    await expect(operationBar(page, /./)).toHaveCount(count + 1);
    await page.goto(await readClipboard());
    await expect(operationBar(page, /./)).toHaveCount(count);
    await modelButton(page, 'sequential').click();

    await restorePage(page);
    await expect(modelButton(page, 'sequential')).toHaveAttribute('aria-pressed', 'true');
    await expect(operationBar(page, /./)).toHaveCount(count);
  });
}
