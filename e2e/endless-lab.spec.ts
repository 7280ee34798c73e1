// The Lab's Raft has no end: each fault and request happens at the playhead.

import { button, openLabScenario, resultLine, timeSlider } from './support/actions';
import { expect, test } from './support/fixtures';
import { nodeTarget, stageText } from './support/stage';

test('crashes one Raft leader after another, and keeps what was written', async ({ page }) => {
  const figure = await openLabScenario(page, 'raft-5');
  const result = resultLine(figure);
  const findLeader = async () =>
    /(S\d): crown/.exec((await stageText(figure).textContent()) ?? '')?.[1] ?? '';
  const replaceLeader = async () => {
    const leader = await findLeader();
    await nodeTarget(figure, leader).click();
    await expect.poll(findLeader).toMatch(new RegExp(`^(?!${leader})S`));
  };
  await timeSlider(figure).press('End');
  await expect(result).toContainText('“pizza” is committed');
  await replaceLeader();
  await button(page, 'Write').click();
  await expect(result).toHaveText(/“blue” is committed/);
  await replaceLeader();
  await button(page, 'Read').click();
  await expect(result).toHaveText(/Bob reads “blue”\./);
});
