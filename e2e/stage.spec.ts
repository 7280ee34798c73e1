// The stage: faults by mouse, keyboard and touch, markers, and the previous try.

import type { Locator } from '@playwright/test';
import {
  button,
  expectEnded,
  getByPart,
  openLabScenario,
  readFigureState,
  resultLine,
  selectInMenu,
  timeSlider,
  waitForPage,
  watchClipboard,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { keyboardDriver, pointerDriver } from './support/input-driver';
import {
  drag,
  dragAndHold,
  dropRequest,
  getBox,
  getCentre,
  getLinkCentre,
  linkTarget,
  markers,
  move,
  nodeTarget,
  previousTry,
  readTimeUs,
  scrubTo,
  stageText,
} from './support/stage';
import { SWIPE_UP, touch } from './support/touch';

const CHARGED = 'The card was charged. The browser doesn’t know.';
const NOT_CHARGED = 'Nothing was charged. The browser doesn’t know.';
const RECEIPT = 'Charged once, and the browser has the receipt.';
const TOO_LATE = 'The reply came after the timeout.';
/** The first lesson's request is halfway along its link. */
const HALFWAY_US = 35_000;

const slider = (figure: Locator, name: string) => figure.getByRole('slider', { name });

async function expectOutcome(figure: Locator, text: string): Promise<void> {
  await timeSlider(figure).press('End');
  await expect(resultLine(figure)).toContainText(text);
}

/** Opens the first lesson's scenario in the Lab, at the end of a try without faults. */
async function openHealthyTry(page: Page): Promise<Locator> {
  const figure = await openLabScenario(page, 'neither');
  await slider(figure, 'Replies lost').press('Home');
  await expectOutcome(figure, RECEIPT);
  return figure;
}

async function undoFault(figure: Locator): Promise<void> {
  await button(figure, 'Undo').click();
  await expect(resultLine(figure)).toHaveText(RECEIPT);
  await expect(markers(figure)).toHaveCount(0);
}

test('a mouse crashes, partitions, delays and drops', { tag: ['@slow', '@firefox'] }, async ({ page }) => {
  const figure = await openHealthyTry(page);
  await nodeTarget(figure, 'payment').hover();
  await expect(getByPart(page, 'stage-hint')).toHaveText('Crash payment');
  await nodeTarget(figure, 'payment').click();
  await expectOutcome(figure, NOT_CHARGED);
  await expect(stageText(figure)).toContainText('payment: crashed');
  await undoFault(figure);

  const link = await getLinkCentre(figure);
  await drag(page, move(link, 0, -70), move(link, 10, 70));
  await expectOutcome(figure, NOT_CHARGED);
  await expect(stageText(figure)).toContainText('browser–payment: cut');
  await undoFault(figure);

  await drag(page, link, move(link, 0, 90));
  await expectOutcome(figure, TOO_LATE);
  await expect(stageText(figure)).toContainText(/browser–payment: \+\d/);
  await undoFault(figure);

  await scrubTo(figure, HALFWAY_US);
  await page.mouse.click(link.x, link.y);
  await expectOutcome(figure, NOT_CHARGED);
  await expect(markers(figure)).toHaveAccessibleName(/^Drop /);
  await expect(previousTry(figure)).toBeVisible();
});

test('the keyboard alone crashes, partitions, delays and drops', { tag: '@firefox' }, async ({ page }) => {
  const figure = await openLabScenario(page, 'neither');
  const input = keyboardDriver(page);
  const useTool = async (tool: string, target: Locator) => {
    await input.press(button(figure, tool));
    await input.press(target);
  };
  const link = linkTarget(figure, 'browser', 'payment');
  const faults = [
    ['Crash', () => useTool('Crash', nodeTarget(figure, 'payment')), NOT_CHARGED],
    ['Partition', () => useTool('Partition', link), NOT_CHARGED],
    ['Delay', () => useTool('Delay', link), TOO_LATE],
    ['Drop', () => dropRequest(figure, input), NOT_CHARGED],
  ] as const;
  await input.pressKey(slider(figure, 'Replies lost'), 'Home');
  await input.seekToEnd(timeSlider(figure));
  for (const [tool, apply, outcome] of faults) {
    await expect(resultLine(figure)).toHaveText(RECEIPT);
    await apply();
    await expect(figure.locator(':focus'), tool).toHaveCount(1);
    await expect(button(figure, tool)).toHaveAttribute('aria-pressed', 'true');
    await input.seekToEnd(timeSlider(figure));
    await expect(resultLine(figure), tool).toContainText(outcome);
    await input.press(button(figure, 'Undo'));
  }
  await input.press(button(figure, 'Partition'));
  await expect(link).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(link).toHaveCount(0);
});

test('keeps the focus in the figure when a key removes the focused button', async ({ page }) => {
  const figure = await openLabScenario(page, 'network-is-reliable');
  const input = keyboardDriver(page);
  await input.press(button(figure, 'Partition'));
  await input.press(linkTarget(figure, 'app', 'kitchen'));
  await input.seekToEnd(timeSlider(figure));
  await input.press(button(figure, 'Repair the partition'));
  await expect(markers(figure)).toHaveCount(2);
  await expect(figure.locator('[data-control=Play]')).toBeFocused();
});

test('shows the result while a slider or a link is held, and plays on release', {
  tag: '@firefox',
}, async ({ page }) => {
  const figure = await openLabScenario(page, 'neither');
  const box = await getBox(slider(figure, 'Replies lost'));
  const min = { x: box.x + 2, y: box.y + box.height / 2 };
  const max = move(min, box.width - 12, 0);
  const releaseAndPlay = async () => {
    await page.mouse.up();
    await expect(button(figure, 'Pause')).toBeVisible();
    await expectEnded(figure);
  };
  await dragAndHold(page, max, min);
  await expect(resultLine(figure)).toHaveText(RECEIPT);
  // A slider that is let go where it was picked up fires no `change` event.
  await page.mouse.move(max.x, max.y, { steps: 4 });
  await expect(resultLine(figure)).toContainText(CHARGED);
  await releaseAndPlay();

  await dragAndHold(page, max, min);
  await releaseAndPlay();
  const link = await getLinkCentre(figure);
  await dragAndHold(page, link, move(link, 0, 90));
  await expect(resultLine(figure)).toContainText(TOO_LATE);
  await releaseAndPlay();
});

test('in a steady run, a fault and its repair act now', { tag: '@firefox' }, async ({ page }) => {
  const figure = await openLabScenario(page, 'raft-5');
  const openingUs = await readTimeUs(figure);
  await nodeTarget(figure, 'S1').click();
  await expect(stageText(figure)).toContainText('S1: crashed');
  await button(figure, 'Restart S1').click();
  await expect(stageText(figure)).not.toContainText(/crashed|cut/);
  await button(figure, 'Pause').click();
  expect(await readTimeUs(figure)).toBeGreaterThan(openingUs);
  await expect(getByPart(page, 'strip').getByRole('img')).toBeVisible();
  await expect(previousTry(figure)).toHaveCount(0);
});

test.describe('on a touch screen', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a finger crashes, partitions, delays and drops with a picked tool', async ({ page }) => {
    const figure = await openHealthyTry(page);
    const link = linkTarget(figure, 'browser', 'payment');
    await button(figure, 'Crash').tap();
    await nodeTarget(figure, 'payment').tap();
    await expectOutcome(figure, NOT_CHARGED);
    await undoFault(figure);

    await button(figure, 'Partition').tap();
    expect(await touch(link, -1.5, { x: 140, y: -40 }), 'scrolled').toBe(0);
    await expectOutcome(figure, NOT_CHARGED);
    await expect(stageText(figure)).toContainText('browser–payment: cut');
    await undoFault(figure);

    await button(figure, 'Delay').tap();
    expect(await touch(link, 0.5, { x: -70, y: -40 }), 'scrolled').toBe(0);
    await expectOutcome(figure, TOO_LATE);
    await undoFault(figure);

    await scrubTo(figure, HALFWAY_US);
    await button(figure, 'Drop').tap();
    await link.tap();
    await expectOutcome(figure, NOT_CHARGED);
    await expect(markers(figure)).toHaveAccessibleName(/^Drop /);
  });

  test('without a tool, a finger pulls a link sideways, and turns a hand by its tip', async ({ page }) => {
    let figure = await openHealthyTry(page);
    const stage = figure.locator('[data-part=stage]');
    const [box, link] = [await getBox(stage), await getLinkCentre(figure)];
    await touch(stage, (link.x - box.x - 8) / (box.width - 16), { x: 70, y: 6 });
    await expectOutcome(figure, TOO_LATE);

    figure = await openLabScenario(page, 'clocks');
    await touch(figure.locator('[data-grip]').first(), 0.5, { x: 4, y: -50 });
    await expect(slider(figure, 'A’s clock')).not.toHaveValue('0');
  });

  for (const [slug, node] of [
    ['network-is-reliable', 'kitchen'],
    ['cascading', 'stock'],
  ] as const) {
    test(`swipes over ${slug} only scroll`, async ({ page }) => {
      const figure = await openLabScenario(page, slug);
      const sliders = await figure.getByRole('slider').all();
      expect(sliders.length).toBeGreaterThan(1);
      const targets = [figure.locator('[data-part=stage]'), nodeTarget(figure, node), ...sliders];
      const readState = () => figure.ariaSnapshot();
      const before = await readState();
      for (const target of targets)
        for (const fraction of [0.05, 0.3, 0.5, 0.9])
          expect(await touch(target, fraction, SWIPE_UP), `${target} at ${fraction}`).toBeGreaterThan(50);
      expect(await readState()).toEqual(before);
    });
  }
});

test('a marker moves by mouse and keys, and is removed', { tag: '@firefox' }, async ({ page }) => {
  const figure = await openHealthyTry(page);
  const marker = markers(figure);
  const readMs = async () => Number(/ at (\d+)/.exec((await marker.getAttribute('aria-label')) ?? '')?.[1]);
  await nodeTarget(figure, 'payment').click();
  await expectOutcome(figure, NOT_CHARGED);
  const firstMs = await readMs();
  await marker.press('ArrowRight');
  await expect.poll(readMs).toBeGreaterThan(firstMs);
  await expect(marker).toBeFocused();

  // By then, the service has sent its receipt.
  await drag(page, await getCentre(marker), await getCentre(timeSlider(figure)));
  await expectOutcome(figure, 'Charged once');
  await expect(page.getByRole('menuitem')).toHaveCount(0);
  await expect(stageText(figure)).toContainText('payment: crashed');

  await pointerDriver(page).selectMenuItem(marker, 'Remove');
  await expect(marker).toHaveCount(0);
  await expectOutcome(figure, RECEIPT);
  await nodeTarget(figure, 'payment').click();
  await marker.press('Delete');
  await expect(marker).toHaveCount(0);
  await expect(figure.locator(':focus')).toHaveCount(1);
});

test('the scrubber’s keys move from the playhead while the run plays', async ({ page }) => {
  const figure = await openLabScenario(page, 'causal');
  await timeSlider(figure).press('Home');
  // The messages leave the text as soon as the run plays, before any time has passed.
  const atStart = (await stageText(figure).textContent())?.split('. On the way')[0];
  await button(figure, 'Play').click();
  await expect(stageText(figure)).not.toContainText(atStart ?? '');
  await timeSlider(figure).press('ArrowRight');
  await expect(button(figure, 'Pause')).toHaveCount(0);
  expect(Number(await timeSlider(figure).inputValue())).toBeGreaterThan(1);
});

test('a line recalls the previous try, and plays it again', async ({ page }) => {
  const figure = await openHealthyTry(page);
  await nodeTarget(figure, 'payment').click();
  await expectOutcome(figure, NOT_CHARGED);
  await slider(figure, 'Replies lost').press('End');
  await markers(figure).press('Delete');
  await expectOutcome(figure, 'The card was charged.');
  await expect(previousTry(figure)).toHaveText(`Previous try: ${NOT_CHARGED}`);
  await previousTry(figure).click();
  await expect(slider(figure, 'Replies lost')).toHaveValue('0');
  await expect(stageText(figure)).toContainText('payment: crashed');
  await expectEnded(figure);
  await expect(resultLine(figure)).toContainText(NOT_CHARGED);
  await expect(previousTry(figure)).toHaveText(`Previous try: ${CHARGED}`);
});

test('with reduced motion, nothing starts by itself', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.clock.install();
  const expectStill = async (figure: Locator) => {
    const readFrame = async () => [
      await figure.ariaSnapshot(),
      await figure
        .locator('canvas')
        .evaluateAll((all: HTMLCanvasElement[]) => all.map((canvas) => canvas.toDataURL())),
    ];
    const before = await readFrame();
    await page.clock.runFor(20_000);
    expect(await readFrame()).toEqual(before);
    await expect(button(figure, 'Pause')).toHaveCount(0);
  };
  for (const [slug, setting] of [
    ['network-is-reliable', 'Messages lost'],
    ['cascading', 'Retries'],
  ] as const) {
    const figure = await openLabScenario(page, slug);
    await expectStill(figure);
    await slider(figure, setting).press('ArrowRight');
    await expect(resultLine(figure)).not.toHaveText('Running…');
    await expectStill(figure);
  }
});

for (const [slug, node, setting] of [
  ['network-is-reliable', 'app', 'Messages lost'],
  ['cascading', 'stock', 'Retries'],
] as const) {
  test(`a link and an embed of ${slug} draw the frame that was shared`, async ({ page }) => {
    const readClipboard = await watchClipboard(page);
    const figure = await openLabScenario(page, slug);
    await slider(figure, setting).press('ArrowRight');
    await nodeTarget(figure, node).click();
    await expect(stageText(figure)).toContainText(`${node}: crashed`, { ignoreCase: true });
    await button(figure, 'Step').click();
    await expect(button(figure, 'Pause')).toHaveCount(0);
    const shared = await readFigureState(figure);
    await selectInMenu(figure, 'Copy link');
    await expect.poll(readClipboard).toContain('/lab/#s=');
    const link = await readClipboard();
    await selectInMenu(figure, 'Copy embed code');
    await expect.poll(readClipboard).toContain('<iframe');
    for (const url of [link, /src="([^"]+)"/.exec(await readClipboard())?.[1] ?? '']) {
      await page.goto('about:blank');
      await page.goto(url);
      await waitForPage(page);
      await expect.poll(() => readFigureState(page.getByRole('figure').first()), url).toEqual(shared);
      await expect(page.getByText('This run came out differently here')).toHaveCount(0);
    }
  });
}

test('a run under load has no axe violations', async ({ page, axe }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openLabScenario(page, 'cascading');
  await button(figure, 'Partition').click();
  await axe('a tool picked', '[data-part=figure]');
  await linkTarget(figure, 'web', 'orders').click();
  await nodeTarget(figure, 'stock').click({ button: 'right' });
  await expect(page.getByRole('menuitem', { name: 'Pause Stock' })).toBeVisible();
  await axe('a partition, and a node’s menu', '[data-part=figure]');
});

test('cuts one direction of a link by keyboard, and tells a screen reader which', async ({ page }) => {
  const figure = await openLabScenario(page, 'neither');
  const input = keyboardDriver(page);
  await selectInMenu(figure, 'Other faults', input);
  await input.selectMenuItem(linkTarget(figure, 'browser', 'payment'), 'Cut only from payment to browser');
  await expect(stageText(figure)).toContainText('browser–payment: cut only towards browser');
});
