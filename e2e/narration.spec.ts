// The narrated first Play of cards, and the controls that are in sight around it.

import { button, caption, getByPart, openLesson, resultLine, selectInMenu } from './support/actions';
import { expect, test } from './support/fixtures';

test('narrates the first Play, asks the prediction and judges it', { tag: '@smoke' }, async ({
  page,
  axe,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openLesson(page, 'outbox');
  await button(figure, 'Play').click();
  await expect(caption(figure)).toContainText('1 of 5');
  await page.keyboard.press('Space');
  await expect(caption(figure)).toContainText('What will Ben have in the end?');
  await axe('the prediction', '[data-lesson-figure]');
  await button(figure, 'An order, but no lamp').click();
  for (const step of [3, 4, 5]) {
    await expect(caption(figure)).toContainText(`${step} of 5`);
    await caption(figure).click();
  }
  await expect(caption(figure)).toContainText('Right: An order, but no lamp');
  await page.keyboard.press('Enter');
  await expect(resultLine(figure)).toBeVisible();
  await expect(button(figure, 'Replay story')).toBeVisible();
});

test('goes on by itself, until a setting ends it', async ({ page }) => {
  const figure = await openLesson(page, 'outbox');
  await button(figure, 'Play').click();
  await expect(caption(figure)).toContainText('2 of 5');
  await figure.getByRole('slider', { name: 'Messages lost' }).press('ArrowRight');
  await expect(caption(figure)).toHaveCount(0);
  await expect(resultLine(figure)).toBeVisible();
});

test('a presenter’s clicker goes through the story, which waits at each step', async ({ page }) => {
  await page.clock.install();
  const figure = await openLesson(page, 'outbox');
  await selectInMenu(figure, 'Present');
  await expect(button(figure, 'Leave full screen')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(caption(figure)).toContainText('1 of 5');
  await page.clock.runFor(20_000);
  await expect(caption(figure)).toContainText('1 of 5');
  await page.keyboard.press('PageDown');
  await expect(caption(figure).getByRole('group', { name: 'Your prediction' })).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('PageUp');
  await expect(caption(figure)).toContainText('1 of 5');
});

for (const slug of ['paxos', 'timeouts']) {
  test(`keeps each caption of ${slug} in sight on a phone`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const figure = await openLesson(page, slug);
    await button(figure, 'Play').click();
    await expect(caption(figure)).toBeInViewport({ ratio: 1 });
    while (!(await getByPart(page, 'prediction-feedback').isVisible())) {
      const text = await caption(figure).innerText();
      await button(figure, 'Step').click();
      await expect(caption(figure)).not.toHaveText(text, { useInnerText: true });
      await expect(caption(figure)).toBeInViewport({ ratio: 1 });
    }
  });
}

test('a control’s name in a task highlights the control', async ({ page }) => {
  const figure = await openLesson(page, 'outbox');
  await getByPart(page, 'tasks').getByText('Play', { exact: true }).hover();
  await expect(button(figure, 'Play')).toHaveAttribute('data-highlighted');
});
