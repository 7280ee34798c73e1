// Back and reload bring each page back as the user left it.

import { button, getByPart, openLabScenario, readFigureState, timeSlider } from './support/actions';
import { expect, test } from './support/fixtures';
import { feedback, puzzleSlider, skipToResult } from './support/frame';
import { openArticle } from './support/lesson-puzzles';
import { RESTORES } from './support/restore-page';
import { markers, nodeTarget, scrubTo, stageText } from './support/stage';

for (const [name, restorePage] of RESTORES) {
  test(`${name} restores the Lab's scenario, settings, faults and position`, {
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

  test(`${name} restores a fault that is the only change in the Lab`, async ({ page }) => {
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
    await puzzleSlider(frame).press('End');
    await expect(feedback(frame)).toContainText('Not yet');

    await restorePage(page);
    await expect(feedback(frame)).toContainText('Not yet');
    await expect(puzzleSlider(frame)).toHaveValue('400');
    await button(frame, 'Restart payment').click();
    await skipToResult(frame);
    await expect(feedback(frame)).toContainText('restarted too late');

    await restorePage(page);
    await expect(feedback(frame)).toContainText('restarted too late');
    await button(frame, /^Remove: /).click();
    await skipToResult(frame);
    await expect(feedback(frame)).toContainText('You win');

    await restorePage(page);
    await expect(feedback(frame)).toContainText('You win');
    await expect(getByPart(frame, 'rules')).toContainText('Done');
  });
}
