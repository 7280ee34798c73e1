// Back and reload bring each page back as the user left it.

import {
  button,
  faultBars,
  getByPart,
  labFrame,
  openLabScenario,
  readLabState,
  seekToEnd,
} from './support/actions';
import { expect, test } from './support/fixtures';
import { feedback, puzzleSlider, skipToResult } from './support/frame';
import { openArticle } from './support/lesson-puzzles';
import { RESTORES } from './support/restore-page';
import { nodeTarget, scrubTo, stageText } from './support/stage';

for (const [name, restorePage] of RESTORES) {
  test(`${name} restores the Lab's scenario, settings and faults`, {
    tag: '@firefox',
  }, async ({ page }) => {
    await openLabScenario(page, 'call');
    await page.goto('lab/#scenario=raft-3');
    const lab = labFrame(page);
    const setting = getByPart(page, 'controls').getByRole('slider').first();
    await nodeTarget(lab, 'S1').waitFor();
    await setting.press('ArrowRight');
    await scrubTo(lab, 100);
    await nodeTarget(lab, 'S1').click();
    await seekToEnd(lab);
    await expect(stageText(lab)).toContainText('S1: crashed');
    const [state, value] = [await readLabState(lab), await setting.inputValue()];

    await restorePage(page);
    await expect(faultBars(lab)).toHaveText(['S1 down']);
    await seekToEnd(lab);
    await expect.poll(() => readLabState(lab)).toEqual(state);
    await expect(setting).toHaveValue(value);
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
    const faultEnd = frame.getByRole('slider', { name: /: end$/ });
    await expect(faultEnd).not.toHaveAttribute('aria-valuetext', 'never');

    await restorePage(page);
    await expect(faultEnd).not.toHaveAttribute('aria-valuetext', 'never');
    await expect(feedback(frame)).toContainText('down when the request came');
    await button(frame, /^Remove: /).click();
    await skipToResult(frame);
    await expect(feedback(frame)).toContainText('You win');

    await restorePage(page);
    await expect(feedback(frame)).toContainText('You win');
    await expect(frame).toHaveAttribute('data-tone', 'success');
  });
}
