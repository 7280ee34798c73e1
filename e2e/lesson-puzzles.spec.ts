// A lesson's puzzles: loading, order, saved plays, printing and assignments.

import { button, getByPart, openLesson, waitForPage } from './support/actions';
import { expect, test } from './support/fixtures';
import { pointerDriver } from './support/input-driver';
import { revealPuzzle, solveFirstLessonPuzzles } from './support/lesson-puzzles';

for (const size of [
  { width: 390, height: 664 },
  { width: 1366, height: 650 },
]) {
  test(`puzzles load without moving anything, and lead on to the quiz (${size.width} wide)`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await openLesson(page, 'neither');
    await expect(getByPart(page, 'puzzles').locator('[data-part=panel]')).toHaveCount(0);
    const getHeight = () => getByPart(page, 'puzzles').evaluate(({ clientHeight }) => clientHeight);
    const height = await getHeight();
    await revealPuzzle(page);
    expect(await getHeight()).toBe(height);
    await solveFirstLessonPuzzles(page, pointerDriver(page));
    await expect(button(page, /^Question 1,/)).toBeFocused();
    await expect(button(page, /^Question 1,/)).toBeInViewport();
  });
}

test('wins survive a reload, and count in an assignment', async ({ page }) => {
  await openLesson(page, 'neither');
  await solveFirstLessonPuzzles(page, pointerDriver(page));
  await page.reload();
  await waitForPage(page);
  await expect(await revealPuzzle(page)).toHaveAttribute('data-tone', 'success');
  await page.goto('teach/');
  await waitForPage(page);
  await page.getByText(/^Choose lessons/).click();
  await page.getByRole('checkbox', { name: 'Unknown outcomes', exact: true }).check();
  await page.getByRole('link', { name: 'See it as a student' }).click();
  await expect(page.getByRole('link', { name: /^Puzzle .* Solved$/ })).toHaveCount(2);
  await page.getByLabel('Your name').fill('Ann');
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download my work').click()]);
  await page.goBack();
  await expect(page.getByText('Assignment: 1 lesson, 2 puzzles and 0 exercises')).toBeVisible();
  await page.locator('main input[type=file]').setInputFiles(await file.path());
  await expect(page.getByText('2 of 2 puzzles solved')).toBeVisible();
});

test('every puzzle prints unsolved, with its rules and its picture', async ({ page }) => {
  await openLesson(page, 'neither');
  const panel = await revealPuzzle(page);
  const firstMove = '[data-move="deliver charge 1 browser>payment"]';
  await panel.locator(firstMove).click();
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  const printed = getByPart(page, 'printed-puzzles');
  await expect(panel).toBeHidden();
  await expect(printed.getByRole('heading')).toHaveText([/^Puzzle 1: /, /^Puzzle 2: /]);
  await expect(printed.locator('[data-part=stage]:visible')).toHaveCount(2);
  await expect(printed.locator(firstMove)).toBeVisible();
});
