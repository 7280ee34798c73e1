// The kinds of questions about histories and partitions, as the gallery shows them: by keyboard, by pointer, and to axe.
import { expect, test } from './support/fixtures';
import { question } from './support/quiz';
import { ready } from './support/steps';
import { choose, themes } from './support/themes';

test('their figures stand beside them, and leave the rest of the gallery its width', async ({ page }) => {
  await page.goto('gallery/');
  await ready(page);
  const [text, main] = [page.locator('main .dek'), page.locator('main')];
  const [all, own] = [(await main.boundingBox())?.width ?? 0, (await text.boundingBox())?.width ?? 0];
  expect(own).toBeGreaterThan(0.9 * all);
});

test('points are placed by keyboard alone', async ({ page }) => {
  await page.goto('gallery/');
  await ready(page);
  const asked = question(page, 'points');
  await asked.getByRole('checkbox', { name: 'It never took effect' }).focus();
  await page.keyboard.press('Space');
  // The write of 2 goes first, before the read of it; the write of 1 last but for the read of 1.
  await asked.getByRole('slider', { name: '2, write 2 by B' }).focus();
  await page.keyboard.press('Home');
  await asked.getByRole('button', { name: 'After the point behind it: 1, write 1 by A' }).focus();
  await page.keyboard.press('Enter');
  await expect(asked.getByRole('checkbox', { name: 'It never took effect' })).toBeChecked();
  await expect(asked.getByRole('slider', { name: '1, write 1 by A' })).toHaveAttribute(
    'aria-valuetext',
    '4 of 4, after 4, read → 1 by C',
  );
  await asked.getByRole('button', { name: 'Before the point ahead of it: 1, write 1 by A' }).focus();
  await page.keyboard.press('Enter');
  await asked.getByRole('button', { name: 'Certain' }).focus();
  await page.keyboard.press('Enter');
  await expect(asked).toHaveAttribute('data-state', 'right');
  await expect(page.locator(':focus')).toHaveText('So it can have been');
});

test('a target is tuned for, and clocks are filled in, by keyboard alone', async ({ page }) => {
  await page.goto('gallery/');
  await ready(page);
  const tuned = question(page, 'tuned');
  await tuned.getByRole('combobox').focus();
  await page.keyboard.press('ArrowUp');
  await expect(tuned.getByRole('combobox')).toHaveValue('majority');
  const latency = tuned.getByRole('slider');
  await latency.focus();
  await page.keyboard.press('Home');
  await tuned.getByRole('button', { name: /^Run it/ }).focus();
  await page.keyboard.press('Enter');
  await expect(tuned).toHaveAttribute('data-state', 'right');
  await expect(page.locator(':focus')).toHaveText('Tuned so, the run meets the target');
  const filled = question(page, 'filled');
  await filled.getByRole('textbox', { name: 'l of a2' }).focus();
  for (const [i, text] of ['11', '1', '11', '2', '15', '0'].entries()) {
    if (i > 0) await page.keyboard.press('Tab');
    await page.keyboard.type(text);
  }
  await filled.getByRole('button', { name: 'Certain' }).focus();
  await page.keyboard.press('Enter');
  await expect(filled).toHaveAttribute('data-state', 'right');
});

test('a point is dragged along its bar, and stops at the end of it', { tag: '@firefox' }, async ({
  page,
}) => {
  await page.goto('gallery/');
  await ready(page);
  const asked = question(page, 'points');
  await asked.scrollIntoViewIfNeeded();
  const bar = asked.locator('[data-operation="2"] rect').last();
  const box = await bar.boundingBox();
  if (!box) throw new Error('The bar is not drawn.');
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width + 200, box.y + box.height / 2, { steps: 4 });
  await page.mouse.up();
  const slider = asked.getByRole('slider', { name: '2, write 2 by B' });
  await expect(slider).toHaveValue((await slider.getAttribute('max')) ?? '');
});

for (const theme of themes) {
  test(`axe finds nothing in questions about histories, ${theme.toLowerCase()}`, async ({ page, axe }) => {
    await page.goto('gallery/');
    await ready(page);
    await choose(page, theme);
    const locked = ['stale', 'strongest', 'points', 'nowhere', 'partition', 'filled', 'logs', 'elected'];
    const all = [...locked, 'tuned'];
    for (const id of all) await question(page, id).scrollIntoViewIfNeeded();
    // All at once: for each look, axe reads the whole gallery first.
    await axe(`questions, ${theme}`, '[data-question]');
    await question(page, 'stale').getByLabel('4, read').check();
    await question(page, 'strongest').getByLabel('Linearizable').check();
    await question(page, 'points').getByLabel('There is no such placement').check();
    await question(page, 'nowhere').getByLabel('There is no such placement').check();
    await question(page, 'partition').getByRole('radio', { name: 'Side 2' }).first().check({ force: true });
    const cells = question(page, 'filled').getByRole('textbox');
    for (const cell of await cells.all()) await cell.pressSequentially('4');
    await question(page, 'logs').getByRole('button', { name: 'Begin with the logs above' }).click();
    await question(page, 'elected').getByRole('textbox').fill('2');
    await question(page, 'elected').getByRole('combobox').selectOption('nobody');
    for (const id of locked) {
      await question(page, id).getByRole('button', { name: 'Certain' }).click();
      await expect(question(page, id)).toHaveAttribute('data-state', id === 'nowhere' ? 'right' : 'wrong');
    }
    const tuned = question(page, 'tuned');
    await tuned.getByRole('button', { name: /^Run it/ }).click();
    await expect(tuned.getByText('Wanted: Bob reads 1. Not so')).toBeVisible();
    await axe(`answered, and one not yet, ${theme}`, '[data-question]');
    await tuned.getByRole('button', { name: /^Show me/ }).click();
    await expect(tuned).toHaveAttribute('data-state', 'wrong');
    await axe(`tuned, shown, ${theme}`, '[data-question=tuned]');
  });
}
