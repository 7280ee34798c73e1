// A Live puzzle by mouse, touch and keyboard. play.spec.ts wins each one, and back-and-reload.spec.ts restores one.

import type { Locator } from '@playwright/test';
import { button, expectEnded, getByPart, selectInMenu } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import {
  delaySlider,
  feedback,
  puzzleSlider,
  readSolvedPuzzles,
  skipToResult,
  solvePuzzle,
} from './support/frame';
import { keyboardDriver } from './support/input-driver';
import { openArticle, revealPuzzle } from './support/lesson-puzzles';
import { sampleLessonVariants } from './support/lesson-slugs';
import {
  arrowHead,
  drag,
  dragAndHold,
  getBox,
  getCentre,
  getLinkCentre,
  linkTarget,
  move,
  nodeTarget,
  stageText,
  watchPosition,
} from './support/stage';
import { SWIPE_UP, touch, touchAt } from './support/touch';

const PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 650 };

const HEALTHY = 'All is well';
const HELD = 'Release to play this run.';
const CRASHED = /Not yet.*The service was down/;
const CUT = /Not yet.*stopped the request/;
const LATE = /You win.*after the browser had given up/;
const LOST = /You win.*the receipt was lost/;

async function expectResultAndReset(frame: Locator, result: RegExp): Promise<void> {
  await skipToResult(frame);
  await expect(feedback(frame)).toHaveText(result);
  await button(frame, 'Reset').click();
  await expect(feedback(frame)).toContainText(HEALTHY);
}

/** Returns the pixels of all that moves on a stage. */
const readMotion = (frame: Locator) =>
  frame
    .locator('canvas')
    .evaluateAll((all: HTMLCanvasElement[]) => all.map((canvas) => canvas.toDataURL()).join());

/** Opens the first lesson with a clock that moves only in `page.clock.runFor`. */
async function openWithStoppedClock(page: Page): Promise<Locator> {
  await page.clock.install({ time: 0 });
  const frame = await openArticle(page, 'neither');
  await page.clock.pauseAt(3_600_000);
  await button(frame, 'Reset').click();
  return frame;
}

async function dropFlyingReceipt(page: Page, press: (x: number, y: number) => Promise<void>): Promise<void> {
  const frame = await openWithStoppedClock(page);
  // The stage lists its messages only while it is paused.
  await expect(async () => {
    await page.clock.runFor(150);
    await button(frame, 'Pause').press('Enter');
    const text = await stageText(frame).textContent();
    await button(frame, 'Play').press('Enter');
    expect(text).toContain('On the way: receipt');
  }).toPass({ intervals: [0], timeout: 60_000 });
  // The receipt flies for about a second.
  await page.clock.runFor(450);
  await expect(button(frame, 'Pause')).toBeVisible();
  const { x, y } = await getLinkCentre(frame);
  await press(x, y);
  await expect(feedback(frame)).toContainText('Dropped: the receipt');
  await expect(frame, 'the verdict waits for the run').not.toHaveAttribute('data-tone');
  await page.clock.resume();
  await expect(feedback(frame)).toHaveText(LOST);
}

test('a mouse crashes a node, draws a cut, and delays a link, which sags', {
  tag: ['@slow', '@firefox'],
}, async ({ page }) => {
  const frame = await openArticle(page, 'neither');
  await nodeTarget(frame, 'payment').click();
  await expectResultAndReset(frame, CRASHED);

  const link = await getLinkCentre(frame);
  await drag(page, move(link, 0, -70), move(link, 10, 70));
  await expectResultAndReset(frame, CUT);

  await button(frame, 'Delay').click();
  await linkTarget(frame, 'browser', 'payment').click();
  const thumb = await getCentre(delaySlider(frame));
  await dragAndHold(page, thumb, move(thumb, 200, 0));
  await expect(getByPart(frame, 'feedback')).toHaveText(HELD);
  await page.mouse.up();
  await expect(feedback(frame)).toHaveText(LATE);
  // The win has put the tool away, and only a tool gives the link a button.
  await button(frame, 'Delay').click();
  // The page may have scrolled.
  const straight = await getLinkCentre(frame);
  const sagging = await getBox(linkTarget(frame, 'browser', 'payment'));
  expect(Math.abs(sagging.y + sagging.height / 2 - straight.y), 'sag').toBeGreaterThan(30);
});

test('a mouse drags an arrow’s head, and the keys go on from there', { tag: '@firefox' }, async ({
  page,
}) => {
  const frame = await openArticle(page, 'neither');
  const head = arrowHead(frame, 'receipt');
  await head.evaluate((element) => element.scrollIntoView({ block: 'center', behavior: 'instant' }));
  const [request, from] = [await getCentre(arrowHead(frame, 'charge')), await getCentre(head)];
  // The heads are 50 ms apart.
  const to = move(from, 2.4 * (from.x - request.x), 0);
  await page.mouse.move(from.x, from.y);
  await expect(getByPart(frame, 'lane-hint')).toHaveText('Drag to make it late');
  await dragAndHold(page, from, to);
  await expect(getByPart(frame, 'feedback')).toHaveText(HELD);
  expect(Math.abs((await getCentre(head)).x - to.x), 'from the mouse').toBeLessThan(8);
  await page.mouse.up();
  await expect(feedback(frame)).toHaveText(LATE);

  const input = head.getByRole('slider');
  await expect(input).toHaveAttribute('aria-valuetext', /120\sms late/);
  await page.keyboard.press('ArrowLeft');
  await expect(input).toHaveAttribute('aria-valuetext', /11\d\sms late/);
  await page.keyboard.press('Home');
  await expect(feedback(frame)).toContainText(HEALTHY);
});

test('a click drops a message in flight', ({ page }) =>
  dropFlyingReceipt(page, (x, y) => page.mouse.click(x, y)));

test('the picture follows a held slider, and the verdict waits until it is let go', {
  tag: '@firefox',
}, async ({ page }) => {
  const frame = await openArticle(page, 'neither');
  const box = await getBox(puzzleSlider(frame));
  const min = { x: box.x + 2, y: box.y + box.height / 2 };
  await dragAndHold(page, min, move(min, box.width - 4, 0));
  await expect(getByPart(frame, 'feedback')).toHaveText(HELD);
  await expect(stageText(frame)).toContainText('no answer');
  const lateStage = await stageText(frame).innerText();
  await page.mouse.move(min.x, min.y, { steps: 4 });
  await expect(stageText(frame)).not.toHaveText(lateStage);
  await page.mouse.up();
  await expectEnded(frame);
  await expect(feedback(frame)).toContainText('Nora has her receipt');
  await expect(getByPart(frame, 'rules')).toBeVisible();
});

test('under heavy traffic, a held slider wins only when it is let go', async ({ page }) => {
  const frame = await openArticle(page, 'cascading');
  const box = await getBox(puzzleSlider(frame));
  const min = { x: box.x + 2, y: box.y + box.height / 2 };
  await dragAndHold(page, min, move(min, box.width - 4, 0));
  await expect(getByPart(frame, 'feedback')).toHaveText(HELD);
  await page.mouse.up();
  await expect(frame).toHaveAttribute('data-tone', 'success');
  await expectEnded(frame);
});

test('the keyboard alone crashes, partitions, delays, drops and undoes', { tag: '@firefox' }, async ({
  page,
}) => {
  const frame = await openArticle(page, 'neither');
  const input = keyboardDriver(page);
  const link = linkTarget(frame, 'browser', 'payment');
  for (const [tool, apply, result] of [
    ['Crash', () => input.press(nodeTarget(frame, 'payment')), CRASHED],
    ['Partition', () => input.press(link), CUT],
    ['Delay', () => input.press(link), LATE],
    ['Drop', () => input.selectMenuItem(link, 'Drop the receipt.*'), LOST],
  ] as const) {
    await input.press(button(frame, tool));
    await apply();
    await expect(frame.locator(':focus'), tool).toHaveCount(1);
    // The run ends by itself, so a win takes the focused link's button away.
    await expect(feedback(frame)).toHaveText(result);
    await expect(frame.locator(':focus'), `${tool}, at the end`).toHaveCount(1);
    await input.press(button(frame, 'Undo'));
    await expect(feedback(frame)).toContainText(HEALTHY);
  }
  await expect(link, 'a win has put the tool away').toHaveCount(0);
  await input.press(button(frame, 'Drop'));
  await expect(link).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(link).toHaveCount(0);
  await input.maximize(puzzleSlider(frame));
  await expect(feedback(frame)).toHaveText(LATE);
  await page.keyboard.press('Control+z');
  await expect(feedback(frame)).toContainText(HEALTHY);
});

test.describe('on a touch screen', () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  test('a finger crashes a node, draws a cut, and drags an arrow’s head and the slider', async ({ page }) => {
    const frame = await openArticle(page, 'neither');
    await nodeTarget(frame, 'payment').tap();
    await expectResultAndReset(frame, CRASHED);

    await button(frame, 'Partition').tap();
    const above = move(await getLinkCentre(frame), 0, -40);
    expect(await touchAt(page, above, { x: 10, y: 120 }), 'scrolled').toBe(0);
    await expectResultAndReset(frame, CUT);

    await button(frame, 'Delay').tap();
    await button(frame, 'Diagram').tap();
    expect(await touch(arrowHead(frame, 'receipt'), 0.5, { x: 130, y: 6 }), 'scrolled').toBe(0);
    await expect(feedback(frame)).toHaveText(LATE);
    await expect(getByPart(frame, 'stage'), 'after a win').toBeVisible();
    await button(frame, 'Reset').tap();

    expect(await touch(puzzleSlider(frame), 0.1, { x: 100, y: 4 }), 'scrolled').toBe(0);
    await expect(feedback(frame)).toHaveText(LATE);
  });

  test('a tap drops a message in flight', ({ page }) =>
    dropFlyingReceipt(page, (x, y) => page.touchscreen.tap(x, y)));

  test('a tool stops the run where its fault begins, and after the win a swipe scrolls', async ({ page }) => {
    const frame = await openArticle(page, 'cap');
    await expect(stageText(frame)).toContainText('$40');
    await button(frame, 'Partition').tap();
    await expect(frame).toContainText('The links will be cut from the start.');
    await expect(button(frame, 'Play')).toBeVisible();
    await expect(stageText(frame)).not.toContainText('$40');
    await nodeTarget(frame, 'B').tap();
    await skipToResult(frame);
    await expect(button(frame, 'Partition')).toHaveAttribute('aria-pressed', 'false');
    expect(await touch(getByPart(frame, 'stage'), 0.5, SWIPE_UP), 'scrolled').toBeGreaterThan(50);
    await expect(frame).toHaveAttribute('data-tone', 'success');
  });

  test('swipes over the stage and the slider only scroll', async ({ page }) => {
    const frame = await openArticle(page, 'neither');
    for (const target of [getByPart(frame, 'stage'), nodeTarget(frame, 'payment'), puzzleSlider(frame)])
      for (const fraction of [0.05, 0.3, 0.5, 0.9])
        expect(await touch(target, fraction, SWIPE_UP), `${target} at ${fraction}`).toBeGreaterThan(50);
    await expect(feedback(frame)).toContainText(HEALTHY);
    await expect(button(frame, 'Undo')).toBeDisabled();
  });
});

/** Tries the faults of the last link and then of the first, from the end of their list, until one misses the goal. */
async function playMiss(frame: Locator): Promise<void> {
  const links = frame.locator('[data-target^="link "]');
  const faults = frame.getByRole('menuitem');
  for (const link of [links.last(), links.first()])
    for (let i = 1, count = 1; i <= count; i++) {
      await button(frame, 'Reset').click();
      await selectInMenu(frame, 'Pick a fault from a list');
      await link.press('Enter');
      await expect(faults.first()).toBeVisible();
      count = await faults.count();
      await faults.nth(count - i).press('Enter');
      await skipToResult(frame);
      if ((await frame.getAttribute('data-tone')) === 'failure') return;
    }
  throw new Error('Every fault of both links wins.');
}

for (const [slug, size] of sampleLessonVariants([PHONE, LAPTOP], 9))
  test(`lesson ${slug}: neither the stage nor a control of a Live puzzle moves between start, miss and win (${size.width} px)`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await openArticle(page, slug);
    for (const solved of await readSolvedPuzzles(slug)) {
      if (solved.puzzle.kind !== 'live') continue;
      const frame = await revealPuzzle(page, solved.puzzle.id);
      const controls = frame.locator(
        '[data-part=stage], :is([data-part=controls], [data-part=toolbar] > :first-child) :is(button, input):visible',
      );
      const watchers = await Promise.all((await controls.all()).map(watchPosition));
      expect(watchers.length).toBeGreaterThan(4);
      await button(frame, 'Hint').click();
      await playMiss(frame);
      await button(frame, 'Reset').click();
      await solvePuzzle(frame, solved);
      for (const [i, getMaxMove] of watchers.entries())
        expect.soft(await getMaxMove(), `${solved.puzzle.id}, control ${i + 1}`).toBeLessThan(1);
    }
  });

test('a puzzle hides its canvases while it is off screen, and comes back as it was', async ({ page }) => {
  const first = await openArticle(page, 'retries');
  await button(first, 'Pause').click();
  const canvases = first.locator('canvas:visible');
  await expect(canvases).toHaveCount(3);
  const before = await readMotion(first);
  await revealPuzzle(page, 'reach-the-last-phone');
  await expect(canvases).toHaveCount(0);
  await revealPuzzle(page, 'flood-the-service');
  await expect(canvases).toHaveCount(3);
  expect(await readMotion(first)).toBe(before);
});

test('of two puzzles in sight, only the one that was touched last plays', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 4400 });
  const first = await openWithStoppedClock(page);
  const second = getByPart(page.locator('#puzzle-get-a-receipt'), 'panel');
  for (const frame of [first, second]) await expect(frame).toBeInViewport({ ratio: 1 });
  const findMoving = async () => {
    await page.clock.runFor(200);
    const before = [await readMotion(first), await readMotion(second)];
    await page.clock.runFor(500);
    return [before[0] !== (await readMotion(first)), before[1] !== (await readMotion(second))];
  };
  await button(second, 'Ask again').click();
  expect(await findMoving()).toEqual([false, true]);
  await button(first, 'Hint').click();
  expect(await findMoving()).toEqual([true, false]);
});

test('with reduced motion, nothing moves, and a fault shows its result at once', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const frame = await openWithStoppedClock(page);
  await expectEnded(frame);
  const before = await readMotion(frame);
  for (let second = 0; second < 5; second++) {
    await page.clock.runFor(1_000);
    expect(await readMotion(frame)).toBe(before);
  }
  await nodeTarget(frame, 'payment').click();
  await expect(feedback(frame)).toHaveText(CRASHED);
});
