// The timeline below a puzzle's stage, with a real pointer and a real finger.
import type { Locator } from '@playwright/test';
import { button, getByPart, selectInMenu, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { feedback, puzzleSlider, skipToResult } from './support/frame';
import { listHiddenFaults } from './support/frame-layout';
import { openArticle } from './support/lesson-puzzles';
import { dragAndHold, getBox, getCentre, move, nodeTarget, stageText } from './support/stage';
import { SWIPE_UP, touch, touchAt } from './support/touch';

const timeline = (frame: Locator) => getByPart(frame, 'timeline');
const handle = (frame: Locator, end: 'from' | 'to') => frame.locator(`[data-handle=${end}]`);

/** Wins the opening of `cap` by cutting B off. */
async function robTheBank(page: Page): Promise<Locator> {
  const frame = await openArticle(page, 'cap');
  await button(frame, 'Partition').click();
  await nodeTarget(frame, 'B').press('Enter');
  await skipToResult(frame);
  await expect(feedback(frame)).toContainText('You win');
  return frame;
}

test('the result follows a dragged fault, whose span outlasts a reload @slow @firefox', async ({ page }) => {
  const frame = await robTheBank(page);
  const start = await getCentre(handle(frame, 'from'));
  const before = await getBox(timeline(frame));
  await dragAndHold(page, start, move(start, before.width / 2, 0));
  await expect(feedback(frame)).toContainText('Only $60 paid');
  expect(await getBox(timeline(frame)), 'the timeline holds still').toEqual(before);
  await page.mouse.up();
  await expect(button(frame, 'Play again'), 'no replay after a win').toBeVisible();
  const time = await frame.getByRole('slider', { name: 'B cut off: start' }).getAttribute('aria-valuetext');
  expect(time).toMatch(/^1\d\d ms$/);
  await page.reload();
  await expect(frame.getByRole('slider', { name: 'B cut off: start' })).toHaveAttribute(
    'aria-valuetext',
    time ?? '',
  );
});

test('three faults shrink their rows, and leave the lanes their room', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const frame = await robTheBank(page);
  const getLanesHeight = async () => (await getBox(getByPart(frame, 'lane-targets'))).height;
  const before = await getLanesHeight();
  for (const node of ['C', 'alice']) {
    await button(frame, 'Crash').click();
    await nodeTarget(frame, node).press('Enter');
  }
  await expect(getByPart(frame, 'fault-bar')).toHaveCount(3);
  expect(await getLanesHeight()).toBeGreaterThan(0.85 * before);
});

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
])
  test(`a puzzle shows the bars of five faults (${viewport.width} px)`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const frame = await robTheBank(page);
    for (const node of ['C', 'alice', 'bob', 'A']) {
      await button(frame, 'Crash').click();
      await nodeTarget(frame, node).press('Enter');
    }
    await expect(getByPart(frame, 'fault-bar')).toHaveCount(5);
    expect(await listHiddenFaults(frame)).toEqual([]);
  });

test('the stage follows the playhead, by pointer and by keyboard', async ({ page }) => {
  const frame = await robTheBank(page);
  const playhead = frame.getByRole('slider', { name: 'Playhead' });
  const axis = await getBox(playhead);
  const end = { x: axis.x + 0.9 * axis.width, y: axis.y + axis.height / 2 };
  await dragAndHold(page, end, { ...end, x: axis.x + 10 });
  await expect(stageText(frame)).not.toContainText('$40');
  await page.mouse.up();
  await playhead.press('End');
  await expect(stageText(frame)).toContainText('$40');
  await playhead.press('ArrowLeft');
  await expect(getByPart(frame, 'headline')).toHaveText('You win');
});

test('a first win holds at its key moment, and a harder goal follows and outlasts a reload @slow', async ({
  page,
}) => {
  await page.clock.install({ time: 0 });
  const frame = await openArticle(page, 'cap');
  await page.clock.pauseAt(3_600_000);
  await puzzleSlider(frame).fill('150');
  const { width } = await getBox(timeline(frame));
  const moment = button(frame, 'Show the key moment');
  await expect(async () => {
    await page.clock.runFor(500);
    expect(await moment.count()).toBe(1);
  }).toPass({ intervals: [0], timeout: 60_000 });
  await expect(frame, 'the verdict waits').not.toHaveAttribute('data-tone');
  await expect(stageText(frame)).toContainText('waiting');
  expect((await getBox(timeline(frame))).width, 'the hold keeps the layout').toBe(width);
  // A trial checks that nothing covers the control.
  await button(frame, 'Crash').click({ trial: true });
  await page.clock.resume();
  await button(frame, 'Harder goal').press('Enter');
  await expect(getByPart(frame, 'goal')).toBeFocused();
  await expect(button(frame, 'Crash')).toHaveCount(0);
  await frame.getByRole('slider', { name: /: start$/ }).press('End');
  await expect(feedback(frame)).toHaveText(/Not yet.*Your cut began/);
  await page.reload();
  await expect(feedback(frame)).toHaveText(/Not yet.*Your cut began/);
  await selectInMenu(frame, 'First goal');
  await expect(feedback(frame)).toContainText('You win');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a finger moves a fault, and a vertical swipe from it only scrolls', async ({ page }) => {
    const frame = await robTheBank(page);
    const start = frame.getByRole('slider', { name: 'B cut off: start' });
    expect((await getBox(handle(frame, 'from'))).width).toBeGreaterThanOrEqual(44);
    expect(await touch(handle(frame, 'from'), 0.5, { x: 150, y: 3 }), 'scrolled').toBe(0);
    await expect(feedback(frame)).toContainText('Only $60 paid');
    const time = await start.getAttribute('aria-valuetext');
    // A drag that the browser cancels shows its result too, for a moment.
    expect(Number.parseFloat(time ?? ''), 'ms after the finger has left').toBeGreaterThan(90);
    expect(await touch(handle(frame, 'from'), 0.5, SWIPE_UP)).toBeGreaterThan(50);
    await expect(start).toHaveAttribute('aria-valuetext', time ?? '');
  });

  test('a finger on the axis, just below a fault’s handle, leaves the fault alone', async ({ page }) => {
    const frame = await robTheBank(page);
    const start = frame.getByRole('slider', { name: 'B cut off: start' });
    const time = await start.getAttribute('aria-valuetext');
    await expect(feedback(frame)).toContainText('$120 paid');
    const { x, y, width, height } = await getBox(handle(frame, 'from'));
    await touchAt(page, { x: x + width / 2, y: y + height + 3 }, { x: 150, y: 0 });
    // The headline shows only while the playhead is at the end.
    await expect(feedback(frame)).not.toContainText('$120 paid');
    await expect(start).toHaveAttribute('aria-valuetext', time ?? '');
  });

  test('a finger wins a linked goal by dragging two arrows, and the stage comes back', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('learn/idempotency-keys/?goal=overtake-both-tries');
    await waitForPage(page);
    const frame = getByPart(getByPart(page, 'opening'), 'panel');
    const dragTry = async (nth: number, x: number) =>
      touchAt(page, await getCentre(frame.locator(`[data-head^="order ${nth}"]`)), { x, y: 0 });
    await dragTry(1, 170);
    await expect(feedback(frame)).toContainText('The retry carries key 1 too');
    await expect(getByPart(frame, 'stage')).toBeHidden();
    await dragTry(2, 80);
    await expect(feedback(frame)).toContainText('You win');
    await expect(getByPart(frame, 'stage')).toBeVisible();
  });

  test('the lanes take the stage’s place, until a tool needs the stage', async ({ page }) => {
    const frame = await robTheBank(page);
    await button(frame, 'Diagram').tap();
    await expect(getByPart(frame, 'stage')).toBeHidden();
    expect((await getBox(timeline(frame))).height).toBeGreaterThan(250);
    await button(frame, 'Partition').tap();
    await expect(getByPart(frame, 'stage')).toBeVisible();
  });
});
