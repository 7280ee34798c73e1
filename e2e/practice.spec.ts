// Practice, Test me, and the final test of the essential lessons.

import { essentials, finalBreaks } from '../lessons/course';
import { button, waitForPage } from './support/actions';
import { expect, test } from './support/fixtures';

const CASE_COUNT = 2;

test('Test me works on a phone, survives a reload, and Back returns to Practice', async ({ page, axe }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('practice/');
  await waitForPage(page);
  await expect(page.getByRole('link', { name: 'Find a linearizable order' })).toBeInViewport();
  await page.getByRole('link', { name: 'Choose topics' }).click();
  for (const name of ['Replication and CAP', 'Consistency models', 'Clocks'])
    await page.getByRole('checkbox', { name, exact: true }).check();
  const start = button(page, /^Test me on \d+ lessons$/);
  await expect(start).toBeInViewport({ ratio: 1 });
  await start.click();
  await button(page, 'Skip').press('Enter');
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Test me: 2 of 15' })).toBeVisible();
  await button(page, 'Stop').click();
  await expect(page.getByRole('heading', { name: 'Test me: your result' })).toBeFocused();
  await expect(page.getByText(/^This time: \d+ not tried$/)).toHaveCount(3);
  await axe('the result of Test me');
  await page.goBack();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Practice');
});

test('the final test shows all answers on a phone, survives a reload, and names the section to reread', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('course/summary/');
  await waitForPage(page);
  await button(page, 'Start the test').click();
  await expect(page.locator('[data-option]').last()).toBeInViewport({ ratio: 1 });
  await button(page, 'The timeout has cancelled the booking.').click();
  await page.reload();
  await expect(page.locator('[data-part=feedback]')).toContainText('Not quite');
  await button(page, 'Stop').click();
  await expect(page.getByRole('heading', { name: 'Your results so far' })).toBeFocused();
  await expect(page.getByRole('region', { name: 'Worth another look' })).toContainText(
    'Only some errors prove that a call failed',
  );
  await button(page, 'Continue the test').click();
  await expect(
    page.getByRole('heading', {
      name: `Test: 1 of ${essentials.length - 1 + CASE_COUNT + finalBreaks.length}`,
    }),
  ).toBeVisible();
});

test('the final test ends with Breaks that have no hints, and can be given up', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('course/summary/');
  await waitForPage(page);
  await button(page, 'Start the test').click();
  for (let i = 0; i < essentials.length + CASE_COUNT; i++) await button(page, 'Skip').press('Enter');
  for (const _ of finalBreaks) {
    await expect(button(page, 'Give up')).toBeInViewport({ ratio: 1 });
    await expect(button(page, 'Hint')).toHaveCount(0);
    await page.locator('[data-move]').first().press('Enter');
    await expect(page.locator('[data-part=rules]'), 'the rules give way to the stage').toBeHidden();
    await button(page, 'Give up').press('Enter');
    await button(page, 'Show the solution').press('Enter');
    await button(page, /^(Next: break a system|See your results)$/).press('Enter');
  }
  await expect(page.getByText(`You solved 0 of ${finalBreaks.length}`)).toBeVisible();
  await expect(page.getByText('try again on another day')).toHaveCount(finalBreaks.length);
});
