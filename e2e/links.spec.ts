// Links to runs: what opens is what was copied, also at the end of a long run.
import { expect, test } from './support/fixtures';
import { pointer } from './support/hands';
import { button, lessonFigure, ready, time, toldBy, watchClipboard } from './support/steps';

test('the end of a long run opens from its link, in the lab as in its lesson', async ({ page }) => {
  const copied = await watchClipboard(page);
  await page.goto('learn/cascading/');
  await ready(page);
  const figure = lessonFigure(page);
  await time(figure).press('End');
  await expect(time(figure)).toHaveAttribute('aria-valuetext', /^38 seconds/);
  const told = await toldBy(figure);
  await pointer(page).choose(button(figure, 'Share'), 'Copy link');
  await expect.poll(copied).toContain('/lab/#s=v1.');
  const first = await copied();
  await page.goto(first);
  await ready(page);
  const tiers = page.getByRole('figure', { name: 'Four tiers and a database that slows down' });
  await expect.poll(() => toldBy(tiers)).toEqual(told);
  await expect(page.getByText('This run came out differently here')).toHaveCount(0);
  await button(page, 'Copy link to this run').click();
  await expect.poll(copied).toBe(first);
});
