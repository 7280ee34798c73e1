// The tasks of a lesson's opening: controls that stay in place, and wrong moves.

import type { Locator } from '@playwright/test';
import { button, getByPart, openLesson, resultLine, taskButton } from './support/actions';
import { expect, test } from './support/fixtures';
import { getBox, linkTarget, watchPosition } from './support/stage';
import { touch } from './support/touch';

/** Skips the rest of a try. A real key press would scroll to the button. */
const finish = (figure: Locator) =>
  figure.locator('[data-control=Play]').dispatchEvent('keydown', { key: 'End' });

async function dragTo(slider: Locator, target: number): Promise<void> {
  const { from, to } = await slider.evaluate(({ min, max, value }: HTMLInputElement, target) => {
    const getShare = (at: number) => (at - Number(min)) / (Number(max) - Number(min));
    return { from: getShare(Number(value)), to: getShare(target) };
  }, target);
  const { width } = await getBox(slider);
  await touch(slider, from, { x: (to - from) * (width - 22), y: 3 }, 'nearest');
}

const SLIDER_TASKS = [
  { slug: 'failover', task: 2, name: 'Replication lag', wrong: 600, right: 100 },
  { slug: 'job-queues', task: 2, name: 'Visibility timeout', wrong: 5, right: 9 },
  { slug: 'partial-failure', task: 2, name: 'Missed answers', wrong: 7, right: 11 },
];

for (const [device, viewport, isMobile] of [
  ['a phone', { width: 390, height: 664 }, true],
  ['a laptop', { width: 1366, height: 650 }, false],
] as const) {
  test.describe(`on ${device}`, () => {
    test.use({ viewport, isMobile, hasTouch: true });

    for (const { slug, task, name, wrong, right } of SLIDER_TASKS) {
      test(`${slug}: the slider and its result stay, through a miss and the answer`, async ({ page }) => {
        const figure = await openLesson(page, slug);
        await taskButton(page, task).tap();
        const slider = figure.getByRole('slider', { name });
        // Waits until the page has stopped scrolling.
        await slider.tap({ trial: true });
        const getMaxMove = await watchPosition(slider);
        for (const [value, next] of [
          [wrong, 'Try again'],
          [right, 'Next task'],
        ] as const) {
          await dragTo(slider, value);
          await expect(button(figure, 'Pause')).toBeVisible();
          const whilePlaying = await resultLine(figure).innerText();
          await finish(figure);
          await expect(button(figure, next)).toBeInViewport({ ratio: 1 });
          await expect(resultLine(figure)).toHaveText(whilePlaying);
        }
        await expect(figure.locator('[data-part=stage]')).toBeInViewport({ ratio: 0.99 });
        expect(await getMaxMove()).toBeLessThan(1);
      });
    }

    test('a false fix is offered the crash that breaks it', async ({ page }) => {
      const figure = await openLesson(page, 'idempotency-keys');
      await taskButton(page, 2).tap();
      await figure.getByRole('radio', { name: 'before charge' }).press('Space');
      await finish(figure);
      await button(figure, 'Break it').tap();
      await finish(figure);
      await expect(figure.locator('[data-part=result]')).toHaveAttribute('data-status', 'violated');
      // It has replaced “Break it”, so a tap this quick would count as a double tap.
      await button(figure, 'Try again').press('Enter');
      await expect(figure.getByRole('radio', { name: 'after charge' })).toBeChecked();
    });

    test('the question stays after a pull of the wrong link', async ({ page }) => {
      const figure = await openLesson(page, 'lamport');
      const pull = async (a: string, b: string) => {
        await touch(linkTarget(figure, a, b), 0.5, { x: 40, y: 40 }, 'nearest');
        await finish(figure);
      };
      await taskButton(page, 4).tap();
      await pull('shop', 'payment');
      await expect(getByPart(page, 'task-miss')).toContainText('drag another link');
      const question = isMobile ? getByPart(page, 'current-task') : getByPart(page, 'task-text').nth(3);
      await expect(question).toContainText('Which link must be slower');
      await expect(question).toBeInViewport();
      await button(figure, 'Try again').tap();
      await pull('payment', 'kitchen');
      await expect(button(figure, 'Read why')).toBeInViewport();
    });
  });
}
