// The stage: the Lab’s faults by mouse, keyboard and touch.

import type { Locator } from '@playwright/test';
import {
  button,
  expectEnded,
  faultBars,
  getByPart,
  labFrame,
  openLabScenario,
  openTab,
  playhead,
  readLabState,
  resultLine,
  seekToEnd,
  selectInMenu,
  waitForPage,
  watchClipboard,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { feedback } from './support/frame';
import { keyboardDriver } from './support/input-driver';
import {
  arrowHead,
  drag,
  dragAndHold,
  dropRequest,
  getBox,
  getCentre,
  getLinkCentre,
  linkTarget,
  move,
  nodeTarget,
  scrubTo,
  stageText,
} from './support/stage';
import { SWIPE_UP, touch } from './support/touch';

const CHARGED = 'The card was charged. The browser doesn’t know.';
const NOT_CHARGED = 'Nothing was charged. The browser doesn’t know.';
const RECEIPT = 'Charged once, and the browser has the receipt.';
const TOO_LATE = 'The reply came after the timeout.';
/** The first lesson's request is halfway along its link. */
const HALFWAY_MS = 35;

const slider = (lab: Locator, name: string) => lab.getByRole('slider', { name });

async function expectOutcome(lab: Locator, text: string): Promise<void> {
  await seekToEnd(lab);
  await expect(feedback(lab)).toContainText(text);
}

/** Opens the first lesson's scenario in the Lab, at the end of a try without faults. */
async function openHealthyTry(page: Page): Promise<Locator> {
  const lab = await openLabScenario(page, 'neither');
  await slider(lab, 'Replies lost').press('Home');
  await expectOutcome(lab, RECEIPT);
  return lab;
}

async function undoFault(lab: Locator): Promise<void> {
  await button(lab, 'Undo').click();
  await seekToEnd(lab);
  await expect(resultLine(lab)).toHaveText(RECEIPT);
  await expect(faultBars(lab)).toHaveCount(0);
}

test('a mouse crashes, partitions, delays and drops', { tag: ['@slow', '@firefox'] }, async ({ page }) => {
  const lab = await openHealthyTry(page);
  await nodeTarget(lab, 'payment').hover();
  await expect(getByPart(page, 'stage-hint')).toHaveText('Crash payment');
  await nodeTarget(lab, 'payment').click();
  await expectOutcome(lab, NOT_CHARGED);
  await expect(stageText(lab)).toContainText('payment: crashed');
  await undoFault(lab);

  const link = await getLinkCentre(lab);
  await drag(page, move(link, 0, -70), move(link, 10, 70));
  await expectOutcome(lab, NOT_CHARGED);
  await expect(stageText(lab)).toContainText('browser–payment: cut');
  await undoFault(lab);

  // Pressing a button may have scrolled the page.
  const clickLink = async () => {
    const { x, y } = await getLinkCentre(lab);
    await page.mouse.click(x, y);
  };
  await button(lab, 'Delay').click();
  await clickLink();
  await page.keyboard.press('Escape');
  await expectOutcome(lab, TOO_LATE);
  await expect(stageText(lab)).toContainText(/browser–payment: \+\d/);
  await undoFault(lab);

  await scrubTo(lab, HALFWAY_MS);
  await clickLink();
  await expectOutcome(lab, NOT_CHARGED);
  await expect(faultBars(lab)).toHaveText(/ dropped$/);
});

test('the keyboard alone crashes, partitions, delays and drops', { tag: '@firefox' }, async ({ page }) => {
  const lab = await openLabScenario(page, 'neither');
  const input = keyboardDriver(page);
  const useTool = async (tool: string, target: Locator) => {
    await input.press(button(lab, tool));
    await input.press(target);
  };
  const link = linkTarget(lab, 'browser', 'payment');
  const faults = [
    ['Crash', () => useTool('Crash', nodeTarget(lab, 'payment')), NOT_CHARGED],
    ['Partition', () => useTool('Partition', link), NOT_CHARGED],
    ['Delay', () => useTool('Delay', link), TOO_LATE],
    ['Drop', () => dropRequest(lab, input), NOT_CHARGED],
  ] as const;
  await input.pressKey(slider(lab, 'Replies lost'), 'Home');
  for (const [tool, apply, outcome] of faults) {
    await seekToEnd(lab, input);
    await expect(resultLine(lab)).toHaveText(RECEIPT);
    await apply();
    await expect(lab.locator(':focus'), tool).toHaveCount(1);
    await expect(button(lab, tool)).toHaveAttribute('aria-pressed', 'true');
    await input.seekToEnd(playhead(lab));
    await expect(feedback(lab), tool).toContainText(outcome);
    await input.press(button(lab, 'Undo'));
  }
  await input.press(button(lab, 'Partition'));
  await expect(link).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(link).toHaveCount(0);
});

test('keeps the focus in the Lab when a key removes the focused button', async ({ page }) => {
  const lab = await openLabScenario(page, 'network-is-reliable');
  const input = keyboardDriver(page);
  await input.press(button(lab, 'Partition'));
  await input.press(linkTarget(lab, 'app', 'kitchen'));
  await input.seekToEnd(playhead(lab));
  await input.press(button(lab, 'Repair the partition'));
  await expect(button(lab, 'Repair the partition')).toHaveCount(0);
  await expect(lab.locator(':focus')).toHaveCount(1);
});

test('shows the result while a slider or an arrow is held, and keeps it on release', {
  tag: '@firefox',
}, async ({ page }) => {
  const lab = await openLabScenario(page, 'neither');
  const box = await getBox(slider(lab, 'Replies lost'));
  const min = { x: box.x + 2, y: box.y + box.height / 2 };
  const max = move(min, box.width - 12, 0);
  const release = async () => {
    await page.mouse.up();
    expect(await button(lab, 'Pause').count()).toBe(0);
    await expectEnded(lab);
  };
  await dragAndHold(page, max, min);
  await expect(resultLine(lab)).toHaveText(RECEIPT);
  // A slider that is let go where it was picked up fires no `change` event.
  await page.mouse.move(max.x, max.y, { steps: 4 });
  await expect(resultLine(lab)).toContainText(CHARGED);
  await release();

  await dragAndHold(page, max, min);
  await release();
  await button(lab, 'Delay').click();
  const head = await getCentre(arrowHead(lab, 'receipt'));
  await dragAndHold(page, head, move(head, 400, 0));
  await expect(getByPart(lab, 'lane-hint')).toHaveText(/\d\sms late$/);
  await release();
});

test('a fault and its repair act at the playhead', { tag: '@firefox' }, async ({ page }) => {
  const lab = await openLabScenario(page, 'raft-5');
  for (const [action, edge, timeMs] of [
    ['Crash S1', 'start', 300],
    ['Restart S1', 'end', 600],
  ] as const) {
    await scrubTo(lab, timeMs);
    await button(lab, action).click();
    await expect(slider(lab, `S1 down: ${edge}`)).toHaveAttribute('aria-valuetext', `${timeMs / 1000} s`);
    await expect(button(lab, 'Play')).toBeVisible();
  }
  await expect(stageText(lab)).not.toContainText('crashed');
});

test.describe('on a touch screen', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a finger crashes, partitions, delays and drops with a picked tool', async ({ page }) => {
    const lab = await openHealthyTry(page);
    const link = linkTarget(lab, 'browser', 'payment');
    await button(lab, 'Crash').tap();
    await nodeTarget(lab, 'payment').tap();
    await expectOutcome(lab, NOT_CHARGED);
    await undoFault(lab);

    await button(lab, 'Partition').tap();
    expect(await touch(link, -1.5, { x: 140, y: -40 }), 'scrolled').toBe(0);
    await expectOutcome(lab, NOT_CHARGED);
    await expect(stageText(lab)).toContainText('browser–payment: cut');
    await undoFault(lab);

    await button(lab, 'Delay').tap();
    await link.tap();
    await expectOutcome(lab, TOO_LATE);
    await undoFault(lab);

    await scrubTo(lab, HALFWAY_MS);
    await button(lab, 'Drop').tap();
    await link.tap();
    await expectOutcome(lab, NOT_CHARGED);
    await expect(faultBars(lab)).toHaveText(/ dropped$/);
  });

  test('without a tool, a finger turns a hand by its tip', async ({ page }) => {
    const lab = await openLabScenario(page, 'clocks');
    await expect(slider(lab, 'B’s clock')).toBeVisible();
    await seekToEnd(lab);
    await touch(lab.locator('[data-grip]').first(), 0.5, { x: 4, y: -50 });
    await openTab(lab, 'Settings');
    await expect(slider(lab, 'A’s clock')).not.toHaveValue('0');
  });

  for (const [slug, node] of [
    ['network-is-reliable', 'kitchen'],
    ['cascading', 'stock'],
  ] as const) {
    test(`swipes over ${slug} only scroll`, async ({ page }) => {
      const lab = await openLabScenario(page, slug);
      await seekToEnd(lab);
      // Leaves room to scroll below the last slider.
      await page.locator('main').evaluate(({ style }) => style.setProperty('padding-bottom', '100vh'));
      const sliders = await lab.getByRole('slider').all();
      expect(sliders.length).toBeGreaterThan(1);
      const targets = [lab.locator('[data-part=stage]'), nodeTarget(lab, node), ...sliders];
      const readState = () => lab.ariaSnapshot();
      const before = await readState();
      for (const target of targets)
        for (const fraction of [0.05, 0.3, 0.5, 0.9])
          expect(await touch(target, fraction, SWIPE_UP), `${target} at ${fraction}`).toBeGreaterThan(50);
      expect(await readState()).toEqual(before);
    });
  }
});

test('a fault moves by mouse and keys, and is removed', { tag: '@firefox' }, async ({ page }) => {
  const lab = await openHealthyTry(page);
  const start = slider(lab, 'Payment down: start');
  await nodeTarget(lab, 'payment').click();
  await expectOutcome(lab, NOT_CHARGED);
  await expect(start).toHaveAttribute('aria-valuetext', '0 ms');
  await start.press('ArrowRight');
  await expect(start).not.toHaveAttribute('aria-valuetext', '0 ms');
  await expect(start).toBeFocused();

  // By then, the service has sent its receipt.
  await drag(page, await getCentre(start), await getCentre(playhead(lab)));
  await expectOutcome(lab, 'Charged once');
  await expect(stageText(lab)).toContainText('payment: crashed');

  await button(lab, 'Remove: Payment down').press('Enter');
  await expect(faultBars(lab)).toHaveCount(0);
  await expect(lab.locator(':focus')).toHaveCount(1);
  await expectOutcome(lab, RECEIPT);
});

test('the playhead’s keys move from where it is while the run plays', async ({ page }) => {
  const lab = await openLabScenario(page, 'causal');
  await playhead(lab).press('Home');
  // The messages leave the text as soon as the run plays, before any time has passed.
  const atStart = (await stageText(lab).textContent())?.split('. On the way')[0];
  await button(lab, 'Play').click();
  await expect(stageText(lab)).not.toContainText(atStart ?? '');
  await playhead(lab).press('ArrowRight');
  await expect(button(lab, 'Pause')).toHaveCount(0);
  expect(Number(await playhead(lab).inputValue())).toBeGreaterThan(1);
});

test('with reduced motion, nothing starts by itself', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.clock.install();
  const expectStill = async (lab: Locator) => {
    const readFrame = async () => [
      await lab.ariaSnapshot(),
      await lab
        .locator('canvas')
        .evaluateAll((all: HTMLCanvasElement[]) => all.map((canvas) => canvas.toDataURL())),
    ];
    const before = await readFrame();
    await page.clock.runFor(20_000);
    expect(await readFrame()).toEqual(before);
    await expect(button(lab, 'Pause')).toHaveCount(0);
  };
  for (const [slug, setting] of [
    ['network-is-reliable', 'Messages lost'],
    ['cascading', 'Database slower'],
  ] as const) {
    const lab = await openLabScenario(page, slug);
    await expect(slider(lab, setting)).toBeVisible();
    await expectEnded(lab);
    await expectStill(lab);
    await slider(lab, setting).press('ArrowRight');
    await expectEnded(lab);
    await expectStill(lab);
  }
});

for (const [slug, node, setting] of [
  ['network-is-reliable', 'app', 'Messages lost'],
  ['cascading', 'stock', 'Database slower'],
] as const) {
  test(`a link and an embed of ${slug} draw the frame that was shared`, async ({ page }) => {
    const readClipboard = await watchClipboard(page);
    const lab = await openLabScenario(page, slug);
    await slider(lab, setting).press('ArrowRight');
    await playhead(lab).press('Home');
    await playhead(lab).press('ArrowRight');
    await nodeTarget(lab, node).press('Enter');
    await expect(stageText(lab)).toContainText(`${node}: crashed`, { ignoreCase: true });
    await button(lab, 'Step forward').click();
    await expect(button(lab, 'Pause')).toHaveCount(0);
    const shared = await readLabState(lab);
    await button(lab, 'Share').click();
    await expect.poll(readClipboard).toContain('/lab/#s=');
    const link = await readClipboard();
    await selectInMenu(lab, 'Copy embed code');
    await expect.poll(readClipboard).toContain('<iframe');
    for (const url of [link, /src="([^"]+)"/.exec(await readClipboard())?.[1] ?? '']) {
      await page.goto('about:blank');
      await page.goto(url);
      await waitForPage(page);
      await expect.poll(() => readLabState(labFrame(page)), url).toEqual(shared);
      await expect(page.getByText('can’t be repeated exactly')).toHaveCount(0);
    }
  });
}

test('a run under load has no axe violations', async ({ page, axe }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const lab = await openLabScenario(page, 'cascading');
  await button(lab, 'Partition').click();
  await axe('a tool picked', '[data-part=lab]');
  await linkTarget(lab, 'web', 'orders').click();
  await nodeTarget(lab, 'stock').click({ button: 'right' });
  await expect(page.getByRole('menuitem', { name: 'Pause Stock' })).toBeVisible();
  await axe('a partition, and a node’s menu', '[data-part=lab]');
});

test('cuts one direction of a link by keyboard, and tells a screen reader which', async ({ page }) => {
  const lab = await openLabScenario(page, 'neither');
  const input = keyboardDriver(page);
  await seekToEnd(lab, input);
  await input.press(button(lab, 'Other'));
  await input.selectMenuItem(linkTarget(lab, 'browser', 'payment'), 'Cut only from payment to browser');
  await expect(stageText(lab)).toContainText('browser–payment: cut only towards browser');
});

test('sets a clock by keyboard, undoes it, and shows its readings', async ({ page, axe }) => {
  const lab = await openLabScenario(page, 'ntp');
  const input = keyboardDriver(page);
  await input.press(button(lab, 'Other'));
  await input.selectMenuItem(nodeTarget(lab, 'B'), 'Set its clock .* back');
  await expect(faultBars(lab)).toHaveCount(1);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(faultBars(lab)).toHaveCount(0);
  await seekToEnd(lab);
  const state = await openTab(lab, 'State');
  await state.getByLabel('State of').selectOption('B');
  await expect(state).toContainText('monotonic clock');
  await axe('the readings of a clock', '[data-part=lab]');
});

test('a Break among many servers gives its stage the room of the lanes, until they are opened', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('play/pizza-or-sushi/');
  const getHeight = async () => (await getByPart(page, 'stage-area').boundingBox())?.height ?? 0;
  await expect.poll(getHeight).toBeGreaterThan(380);
  await button(page, 'Diagram').click();
  await expect.poll(getHeight).toBeLessThan(300);
});
