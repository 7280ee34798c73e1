// The same path by keyboard alone: Tab, Enter, Space and arrows reach and do everything.
import { test } from './support/fixtures';
import { keyboard } from './support/hands';
import { started, watchClipboard } from './support/steps';
import { copyTheLink, findTheProgress, sees, walkTheLesson } from './support/walk';

test('a stranger learns lesson 01 by keyboard alone, comes back, and copies the link', {
  tag: ['@smoke', '@firefox'],
}, async ({ page }) => {
  const hands = keyboard(page);
  const copied = await watchClipboard(page);
  await page.goto('');
  await started(page);
  await walkTheLesson(page, hands);
  await findTheProgress(page);
  const { link, told } = await copyTheLink(page, hands, copied);
  await sees(page, link, told);
});
