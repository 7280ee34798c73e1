// The stage: faults by mouse, keyboard and touch, markers, the previous try, the story, and the layout of every scene.

import type { Locator } from '@playwright/test';
import {
  button,
  caption,
  expectEnded,
  getByPart,
  narrateUntil,
  openLabScenario,
  openLesson,
  openLessonWithControls,
  openPanel,
  predict,
  predictionOptions,
  readFigureState,
  restartNarration,
  resultLine,
  selectInMenu,
  startButton,
  taskButton,
  timeSlider,
  waitForPage,
  watchClipboard,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { keyboardDriver, pointerDriver } from './support/input-driver';
import { storySlugs } from './support/lesson-slugs';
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
import { findClippedText, findOverlaps, findTruncatedLabels } from './support/text-layout';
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

/** Opens the first lesson's scenario in the lab, at the end of a try without faults. */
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
  const figure = await openLesson(page, 'network-is-reliable');
  const input = keyboardDriver(page);
  await startButton(figure).press('ArrowRight');
  await expect(button(figure, 'Play')).toBeFocused();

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
  const figure = await openLessonWithControls(page, 'cascading');
  const openingUs = await readTimeUs(figure);
  await nodeTarget(figure, 'stock').click();
  await expect(stageText(figure)).toContainText('Stock: crashed');
  await expect(stageText(figure)).toContainText(/\b0\s% served/);
  const link = await getLinkCentre(figure, 'web', 'orders');
  await drag(page, move(link, 0, -60), move(link, 0, 60));
  await expect(stageText(figure)).toContainText('Web–Orders: cut');
  await button(figure, 'Repair the partition').click();
  await button(figure, 'Restart Stock').click();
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

  test('the last task shows only its tool, ends in its answer and leads to the article', async ({ page }) => {
    const figure = await openLesson(page, 'idempotency-keys');
    await taskButton(page, 3).tap();
    await expect(button(figure, 'Delay')).toHaveAttribute('aria-pressed', 'true');
    await expect(button(figure, 'Crash')).toBeHidden();
    await expect(figure.getByRole('radio')).toHaveCount(0);

    await touch(linkTarget(figure, 'phone', 'till'), 0.5, { x: -90, y: 0 });
    await expectOutcome(figure, 'Nora paid $10');
    await expect(getByPart(page, 'task-answer')).toContainText('Only one: all tries carry the same key');
    await expect(button(figure, 'Delay')).toHaveAttribute('aria-pressed', 'false');
    await expect(button(figure, 'Crash')).toBeVisible();
    expect((await getBox(figure.locator('[data-part=stage]'))).height).toBeGreaterThan(343);
    await button(figure, 'Read why').tap();
    await expect(page.locator('#the-article h2').first()).toBeFocused();
    await expect(page.locator('#the-article h2').first()).toBeInViewport();

    await openLesson(page, 'neither');
    await openLesson(page, 'idempotency-keys');
    await expect(taskButton(page, 3)).toHaveAccessibleName('Task 3, done');
  });

  test('without a tool, a finger pulls a link sideways, and turns a hand by its tip', async ({ page }) => {
    let figure = await openHealthyTry(page);
    const stage = figure.locator('[data-part=stage]');
    const [box, link] = [await getBox(stage), await getLinkCentre(figure)];
    await touch(stage, (link.x - box.x - 8) / (box.width - 16), { x: 70, y: 6 });
    await expectOutcome(figure, TOO_LATE);

    figure = await openLessonWithControls(page, 'clocks');
    await touch(figure.locator('[data-grip]').first(), 0.5, { x: 4, y: -50 });
    await expect(slider(figure, 'A’s clock')).not.toHaveValue('0');
  });

  for (const [slug, node, sliderCount] of [
    ['network-is-reliable', 'kitchen', 2],
    ['cascading', 'stock', 3],
  ] as const) {
    test(`twenty swipes over ${slug} only scroll`, async ({ page }) => {
      const figure = await openLessonWithControls(page, slug);
      const sliders = await figure.getByRole('slider').all();
      expect(sliders).toHaveLength(sliderCount);
      const targets = [figure.locator('[data-part=stage]'), nodeTarget(figure, node), ...sliders];
      const readState = async () => [
        await figure.ariaSnapshot(),
        await getByPart(page, 'tasks').textContent(),
      ];
      const before = await readState();
      for (const target of targets)
        for (const fraction of [0.05, 0.3, 0.5, 0.9])
          expect(await touch(target, fraction, SWIPE_UP), `${target} at ${fraction}`).toBeGreaterThan(50);
      expect(await readState()).toEqual(before);
      await expect(figure).toContainText('Watch what happens');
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
  const figure = await openLessonWithControls(page, 'causal');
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

test('a cell of the failure table plays as a try', async ({ page }) => {
  const figure = await openHealthyTry(page);
  const panel = await openPanel(figure, 'Failures');
  await panel.locator('[data-node=browser][data-fault=crash]').getByRole('button').click();
  await expectOutcome(figure, 'Charged once. The browser crashed before it found out.');
  await expect(figure.locator('[data-part=result]')).not.toHaveAttribute('data-status', 'ok');
  await expect(markers(figure).first()).toHaveAccessibleName(/^Crash browser/);
});

test('the story asks its prediction, answers it and leads to the next task', { tag: '@slow' }, async ({
  page,
  axe,
}) => {
  const figure = await openLesson(page, 'network-is-reliable');
  await startButton(figure).click();
  await button(figure, 'Continue 1 of 5').click();
  await expect(caption(figure)).toContainText('How many pizzas will six orders make?');
  await expect(stageText(figure)).not.toContainText('#1 ×2');
  await axe('the prediction', '[data-lesson-figure]');
  await button(predictionOptions(figure), '7 to 11').click();
  await button(figure, 'Continue 3 of 5').click();
  await expect(button(figure, 'Continue 4 of 5')).toBeVisible();
  await button(figure, 'Step').click();
  await expect(getByPart(page, 'prediction-feedback')).toContainText('Right. The answer: 7 to 11');
  await expect(stageText(figure)).toContainText('#1 ×2');
  await button(figure, 'Your turn 5 of 5').click();
  await expect(resultLine(figure)).toContainText('The run waits here for your move.');
  await expect(previousTry(figure)).toHaveCount(0);
  await expect(taskButton(page, 1)).toHaveAccessibleName('Task 1, done');
  await expect(taskButton(page, 2)).toHaveAttribute('aria-current', 'step');
});

test('the story corrects a wrong prediction, and stays ticked after a reload', async ({ page }) => {
  const figure = await openLesson(page, 'network-is-reliable');
  const input = keyboardDriver(page);
  await predict(page, 'Exactly 6', input);
  await restartNarration(figure, input);
  await narrateUntil(figure, button(figure, /^Your turn/), input);
  await expect(getByPart(page, 'prediction-feedback')).toContainText('Not quite. The answer: 7 to 11');
  await page.reload();
  await expect(taskButton(page, 1)).toHaveAccessibleName('Task 1, done');
});

test('with reduced motion, the story goes by stills and nothing starts by itself', async ({ page }) => {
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
    const figure = await openLesson(page, slug);
    await expectStill(figure);
    await startButton(figure).click();
    const captions = new Set<string>();
    // Play has the focus, and each press shows the next still.
    while (await caption(figure).isVisible()) {
      captions.add(await caption(figure).innerText());
      await expectStill(figure);
      await page.keyboard.press('Enter');
    }
    expect(captions.size).toBe(await getByPart(page, 'narration-text').locator('ol > li').count());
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
    const figure = await openLessonWithControls(page, slug);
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
      await page.goto(url);
      await waitForPage(page);
      await expect.poll(() => readFigureState(page.getByRole('figure').first()), url).toEqual(shared);
      await expect(page.getByText('This run came out differently here')).toHaveCount(0);
    }
  });
}

test('a steady run has no axe violations', async ({ page, axe }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openLesson(page, 'cascading');
  await button(figure, 'Partition').click();
  await axe('a tool picked', '[data-lesson-figure]');
  await linkTarget(figure, 'web', 'orders').click();
  await nodeTarget(figure, 'stock').click({ button: 'right' });
  await expect(page.getByRole('menuitem', { name: 'Pause Stock' })).toBeVisible();
  await axe('a partition, and a node’s menu', '[data-lesson-figure]');
});

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 664 };
const PHONE_ON_ITS_SIDE = { width: 844, height: 390 };

for (const size of [LAPTOP, PHONE]) {
  test(`the first screen has few controls, and the rest moves nothing (${size.width} px)`, {
    tag: size === PHONE ? '@slow' : [],
  }, async ({ page }) => {
    await page.setViewportSize(size);
    const figure = await openLesson(page, 'network-is-reliable');
    await expect(startButton(figure)).toBeInViewport({ ratio: 1 });
    const controls = figure.locator('button:not([data-target])').filter({ visible: true });
    await expect(controls).toHaveText(['Crash', 'Partition', 'Delay', 'Drop', 'Play']);
    await expect(figure.getByRole('slider')).toHaveAccessibleName('Messages lost');
    // Playing scrolls the figure into view.
    const measureStage = () =>
      figure.locator('[data-part=stage]').evaluate((stage) => {
        const { x, y, width, height } = stage.getBoundingClientRect();
        return [x, y + scrollY, width, height].map(Math.round);
      });
    const before = await measureStage();
    await startButton(figure).click();
    await expect(figure.getByRole('slider')).toHaveCount(2);
    await expect(figure.getByRole('radio')).toHaveCount(0);
    for (const name of ['Undo', 'Reset', 'More', 'Step']) await expect(button(figure, name)).toBeVisible();
    await expect(startButton(figure)).toHaveCount(0);
    expect(await measureStage()).toEqual(before);
    // A seek ends the story, which brings the other settings.
    await timeSlider(figure).press('End');
    await expect(figure.getByRole('radio')).toHaveCount(4);
    expect(await measureStage()).toEqual(before);
  });
}

/** Reports all of a lesson's layout problems in one run. */
const softExpect = expect.configure({ soft: true, timeout: 10_000 });

/** Opens a lesson as a new learner, and visits its opening, each stop of its story, and a try with a fault. */
async function forEachState(
  page: Page,
  slug: string,
  visit: (figure: Locator, state: string) => Promise<void>,
) {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(() => {
    if (location.protocol === 'http:') for (const storage of [localStorage, sessionStorage]) storage.clear();
  });
  const figure = await openLesson(page, slug);
  const label = (state: string) => `${state}, ${Object.values(page.viewportSize() ?? {}).join(' × ')}`;
  await visit(figure, label('the opening'));
  await startButton(figure).click();
  await expect(caption(figure)).toBeVisible();
  for (let stop = 1; await caption(figure).isVisible(); stop++) {
    await visit(figure, label(`stop ${stop}`));
    await figure.locator('[data-part=narration] button').first().click();
  }
  await visit(figure, label('after the story'));
  await figure.locator('[data-target][aria-label^="Crash "]').first().press('Enter');
  await expect(stageText(figure)).toContainText('crashed');
  await visit(figure, label('with a fault'));
}

async function expectReadable(figure: Locator, state: string): Promise<void> {
  const findProblems = async () => {
    // The options are opaque, and may cover the controls below them.
    const isAsking = await predictionOptions(figure).isVisible();
    const parts = isAsking ? [figure.locator('[data-part=stage]'), predictionOptions(figure)] : [figure];
    const scans = [...parts.map(findOverlaps), findClippedText(figure), findTruncatedLabels(figure)];
    return (await Promise.all(scans)).flat();
  };
  // Only a problem starts the time limit, in which the layout may settle. A scan can be slow on a busy machine.
  if ((await findProblems()).length > 0) await softExpect.poll(findProblems, state).toEqual([]);
}

for (const slug of storySlugs) {
  const tag = slug === 'network-is-reliable' ? '@firefox' : [];
  test(`lesson ${slug}: the stage fits a low window and a phone`, { tag }, async ({ page }) => {
    for (const size of [LAPTOP, PHONE, PHONE_ON_ITS_SIDE]) {
      await page.setViewportSize(size);
      await forEachState(page, slug, async (figure, state) => {
        const { width, height } = await getBox(figure);
        // In a task, an upright phone gives the play row's place to the answer.
        const isInTask = size === PHONE && (await taskButton(page, 1).getAttribute('aria-current')) === null;
        const spare = isInTask ? (await getBox(figure.locator('[data-part=play]'))).height : 0;
        // The figure's border is transparent.
        softExpect(height - spare, `height at ${state}`).toBeLessThanOrEqual(size.height + 2);
        softExpect(width, `width at ${state}`).toBeLessThanOrEqual(size.width);
        await expectReadable(figure, state);
      });
    }
  });

  test(`lesson ${slug}: all settings fit a phone in free play`, { tag }, async ({ page }) => {
    await page.setViewportSize(PHONE);
    const figure = await openLesson(page, slug);
    await startButton(figure).click();
    // A seek to the start doesn't end a story that has not reached its first step.
    await timeSlider(figure).press('End');
    await timeSlider(figure).press('Home');
    await expect(button(figure, 'Next task')).toBeVisible();
    expect((await getBox(figure)).height).toBeLessThanOrEqual(PHONE.height + 2);
  });

  test(`lesson ${slug}: the stage is readable with a 24 px default font`, async ({ page }) => {
    const cdp = await page.context().newCDPSession(page);
    await cdp.send('Page.setFontSizes', { fontSizes: { standard: 24 } });
    for (const size of [LAPTOP, PHONE]) {
      await page.setViewportSize(size);
      await forEachState(page, slug, expectReadable);
      await expect(page.locator('html')).toHaveCSS('font-size', '24px');
    }
  });

  test(`lesson ${slug}: the stage is readable from right to left`, async ({ page }) => {
    await page.addInitScript(() => addEventListener('DOMContentLoaded', () => (document.dir = 'rtl')));
    for (const size of [LAPTOP, PHONE]) {
      await page.setViewportSize(size);
      await forEachState(page, slug, expectReadable);
      await expect(resultLine(page.locator('main'))).toHaveCSS('direction', 'rtl');
    }
  });

  test(`lesson ${slug}: a presented prediction covers no part of the stage`, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    const figure = await openLesson(page, slug);
    await restartNarration(figure, pointerDriver(page));
    await selectInMenu(figure, 'Present');
    await expect(button(figure, 'Leave full screen')).toBeVisible();
    await narrateUntil(figure, predictionOptions(figure), pointerDriver(page));
    const stage = await getBox(figure.locator('[data-part=stage]'));
    expect(stage.height).toBeGreaterThan(300);
    for (const part of [caption(figure), predictionOptions(figure)]) {
      await expect(part).toBeInViewport({ ratio: 0.99 });
      expect((await getBox(part)).y).toBeGreaterThanOrEqual(stage.y + stage.height - 1);
    }
  });
}

test('cuts one direction of a link by keyboard, and tells a screen reader which', async ({ page }) => {
  const figure = await openLabScenario(page, 'neither');
  const input = keyboardDriver(page);
  await selectInMenu(figure, 'Other faults', input);
  await input.selectMenuItem(linkTarget(figure, 'browser', 'payment'), 'Cut only from payment to browser');
  await expect(stageText(figure)).toContainText('browser–payment: cut only towards browser');
});
