// What drills need a browser for: the way from a lesson and back, the keyboard, axe and paper.

import { formatCaseCode } from '../src/course/drills/case-code';
import { DRILLS, getDrillPath } from '../src/course/drills/drills';
import { button, getByPart, openLesson, watchClipboard } from './support/actions';
import { expect, test } from './support/fixtures';

test('a quiz’s result leads to a drill and back, and a copied link gives the same case', async ({ page }) => {
  const readClipboard = await watchClipboard(page);
  await openLesson(page, 'lamport');
  await button(getByPart(page, 'quiz'), 'Result').click();
  await page.getByRole('link', { name: 'Give Lamport timestamps' }).click();
  await button(page, 'Try one yourself').click();
  await expect(page.getByRole('heading', { name: 'Level 1 of 3' })).toBeFocused();
  const events = page.getByRole('list', { name: 'Events in time order' });
  const first = String(await events.textContent());
  await button(page, 'Copy link').click();
  const link = await readClipboard();
  await page.getByText('Level 3').click();
  await expect(events).not.toHaveText(first);
  await page.getByRole('link', { name: 'Lesson' }).click();
  await expect(getByPart(page, 'quiz')).toBeInViewport();
  await page.goto(link);
  await expect(events).toHaveText(first);
});

test('a read can be blamed by keyboard, and the feedback is announced', async ({ page }) => {
  await page.goto(`practice/linearizable-order/?case=${formatCaseCode({ version: 1, level: 1, seed: 6 })}`);
  const write = button(page, /^Cem’s write of 1/);
  await write.press('Enter');
  await expect(write).toBeFocused();
  await expect(page.locator('#announcer')).toHaveAttribute('data-message', /The copy now holds 1/);
  await button(page, 'No order works').press('Enter');
  await expect(page.locator('#announcer')).toHaveAttribute('data-message', /Choose a read/);
  for (const key of ['Shift+Tab', 'Shift+Tab', 'Enter']) await page.keyboard.press(key);
  await expect(page.locator('#announcer')).toHaveAttribute('data-message', /isn’t linearizable/);
  await page.keyboard.press('Tab');
  await expect(button(page, 'Another one')).toBeFocused();
});

for (const drill of DRILLS) {
  test(`${drill.id} fits a small phone, passes axe, and prints on one page and its answers on another`, async ({
    page,
    axe,
  }) => {
    await page.setViewportSize({ width: 320, height: 664 });
    await page.goto(
      `${getDrillPath(drill)}?case=${formatCaseCode({ version: drill.version, level: 3, seed: 1 })}`,
    );
    await page.locator('[data-option]:visible').last().click();
    await axe(drill.id);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
    const countPages = async () =>
      (await page.pdf({ format: 'Letter' })).toString('latin1').match(/\/Type \/Page\b/g)?.length;
    await button(page, 'Print a sheet').click();
    expect(await countPages()).toBe(1);
    await page.getByLabel('With answers').check();
    expect(await countPages()).toBe(2);
  });
}
