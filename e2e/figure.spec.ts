// Behaviour that all figures share: animation frames, seeking, undo, branches, reduced motion and layout.
import type { Locator } from '@playwright/test';
import {
  button,
  forEachPanel,
  goTo,
  lessonFigure,
  openLabScenario,
  openLesson,
  openPanel,
  readFigureState,
  resultLine,
  seekToEnd,
  selectInMenu,
  skipNarration,
  timeSlider,
  waitForPage,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { pointerDriver } from './support/input-driver';

type FrameCounter = { frames: number; realFrame: typeof requestAnimationFrame };

/** Counts the page's calls to `requestAnimationFrame`. */
async function countFrames(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const realFrame = window.requestAnimationFrame.bind(window);
    const counter = Object.assign(window, { frames: 0, realFrame });
    window.requestAnimationFrame = (callback) => {
      counter.frames++;
      return realFrame(callback);
    };
  });
}

/** Returns how many animation frames the page requests during 30 browser frames. */
const countRequestedFrames = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const counter = window as unknown as FrameCounter;
    const before = counter.frames;
    for (let i = 0; i < 30; i++) await new Promise((resolve) => counter.realFrame(resolve));
    return counter.frames - before;
  });

/** A lesson on the stage, and one with cards. */
const LESSONS = ['neither', 'outbox'];

/** In the lab, cards have controls that lessons omit: Redo, Go to and Run until. */
const openLab = (page: Page): Promise<Locator> => openLabScenario(page, 'call');

for (const slug of LESSONS) {
  test(`${slug}: requests no animation frames while paused or off screen`, { tag: '@firefox' }, async ({
    page,
  }) => {
    await countFrames(page);
    const figure = await openLesson(page, slug);
    await expect.poll(() => countRequestedFrames(page), 'at rest').toBe(0);
    // The run must not end during the test.
    await skipNarration(figure);
    await selectInMenu(figure, 'Very slow 0.25×');
    await button(figure, 'Play').click();
    await expect.poll(() => countRequestedFrames(page), 'playing').toBeGreaterThan(15);
    await page.getByRole('contentinfo').scrollIntoViewIfNeeded();
    await expect.poll(() => countRequestedFrames(page), 'off screen').toBe(0);
    await figure.scrollIntoViewIfNeeded();
    await expect.poll(() => countRequestedFrames(page), 'on screen again').toBeGreaterThan(15);
    await button(figure, 'Pause').click();
    await expect.poll(() => countRequestedFrames(page), 'paused').toBe(0);
  });
}

test('arrow keys and the time field seek to the same position', async ({ page }) => {
  const figure = await openLab(page);
  await seekToEnd(figure, pointerDriver(page));
  await timeSlider(figure).press('Home');
  await timeSlider(figure).press('ArrowRight');
  const stateAfterArrowKeys = await readFigureState(figure);
  await goTo(figure, 0);
  expect(await readFigureState(figure)).not.toEqual(stateAfterArrowKeys);
  await goTo(figure, 10_000);
  expect(await readFigureState(figure)).toEqual(stateAfterArrowKeys);
});

test('undoes and redoes a fault by button and by keyboard', async ({ page }) => {
  const figure = await openLab(page);
  const before = await readFigureState(figure);
  await button(figure, 'Cut the link').click();
  await seekToEnd(figure, pointerDriver(page));
  const after = await readFigureState(figure);
  expect(after.result).toContain('Nothing was charged. The browser doesn’t know.');
  await button(figure, 'Undo').click();
  await expect(resultLine(figure)).not.toHaveText(after.result);
  await page.keyboard.press('Control+y');
  await seekToEnd(figure, pointerDriver(page));
  expect(await readFigureState(figure)).toEqual(after);
  await page.keyboard.press('Control+z');
  await seekToEnd(figure, pointerDriver(page));
  await expect(resultLine(figure)).toHaveText('Charged once, and the browser has the receipt.');
  await selectInMenu(figure, 'Start over');
  expect(await readFigureState(figure)).toEqual(before);
});

test('keeps the replaced branch and compares it with the current one', async ({ page }) => {
  const figure = await openLab(page);
  await seekToEnd(figure, pointerDriver(page));
  const faultFreeState = await readFigureState(figure);
  await goTo(figure, 25_000);
  await button(figure, 'Cut the link').click();
  await seekToEnd(figure, pointerDriver(page));
  await openPanel(figure, 'Branches');
  const branches = figure.locator('[data-branch]');
  await expect(branches).toHaveCount(2);
  await branches
    .first()
    .getByRole('button', { name: /^Compare/ })
    .click();
  await expect(figure.locator('[data-part=branch-comparison] [data-diverged=yes]')).toContainText(
    'First difference',
  );
  await branches.first().getByRole('button', { name: /^Show/ }).click();
  await seekToEnd(figure, pointerDriver(page));
  expect(await readFigureState(figure)).toEqual(faultFreeState);
});

test('cards do not animate messages with reduced motion', { tag: '@firefox' }, async ({ page }) => {
  // Debian's Firefox ignores the emulated preference, so stub `matchMedia`.
  await page.addInitScript(() => {
    const matchMedia = window.matchMedia.bind(window);
    window.matchMedia = (query) => matchMedia(/reduced-motion/.test(query) ? 'all' : query);
  });
  const countPositions = async (): Promise<number> => {
    const figure = await openLab(page);
    await selectInMenu(figure, 'Very slow 0.25×');
    await button(figure, 'Play').click();
    return page.evaluate(async () => {
      const seen = new Set<string>();
      const figure = document.querySelector('[data-part=figure]');
      for (let i = 0; i < 15; i++) {
        await new Promise(requestAnimationFrame);
        seen.add(figure?.querySelector('[data-messages]')?.innerHTML || `no message in frame ${i}`);
      }
      return seen.size;
    });
  };
  expect(await countPositions()).toBe(1);
});

for (const slug of LESSONS) {
  test(`${slug}: causes no horizontal scrolling at 320 px`, { tag: '@firefox' }, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    const figure = await openLesson(page, slug);
    await forEachPanel(figure, async (name) => {
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(width, `with ${name} open`).toBeLessThanOrEqual(320);
    });
  });
}

test('fits a short viewport while showing the previous result and a long new one', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('learn/bulkheads/');
  await waitForPage(page);
  const figure = lessonFigure(page);
  const getFigureBottom = () => figure.evaluate((element) => element.getBoundingClientRect().bottom);
  await timeSlider(figure).press('End');
  await figure.getByRole('slider', { name: 'Workers' }).press('Home');
  await expect(figure.getByText(/^Before: /)).toBeVisible();
  await expect.poll(getFigureBottom).toBeLessThanOrEqual(650);
  await resultLine(figure).evaluate((text) =>
    text.append(' And so on, for more than a line of words in all.'),
  );
  await expect.poll(getFigureBottom).toBeLessThanOrEqual(650);
});

for (const [slug, width, height] of [
  ['neither', 1280, 800],
  ['idempotency-keys', 1024, 768],
] as const) {
  test(`fits in full screen (${width} × ${height}) and steps with PageUp and PageDown`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`learn/${slug}/`);
    await waitForPage(page);
    const figure = lessonFigure(page);
    await skipNarration(figure);
    await selectInMenu(figure, 'Present');
    await expect(figure).toBeFocused();
    for (const element of [button(figure, 'Leave full screen'), button(figure, 'Play'), resultLine(figure)]) {
      await expect(element).toBeInViewport({ ratio: 1 });
    }
    const nodes = await figure.locator('[data-hit-target=node], [data-target]').all();
    expect(nodes.length).toBeGreaterThan(1);
    for (const node of nodes) await expect(node).toBeInViewport({ ratio: 1 });
    await expect(timeSlider(figure)).toBeInViewport();
    const getTimeText = () => timeSlider(figure).getAttribute('aria-valuetext');
    const times = [await getTimeText()];
    await page.keyboard.press('PageDown');
    times.push(await getTimeText());
    // A focused slider must not consume the key.
    const slider = figure.getByRole('group', { name: 'Settings', exact: true }).getByRole('slider').first();
    const initialValue = await slider.inputValue();
    await slider.focus();
    await page.keyboard.press('PageDown');
    times.push(await getTimeText());
    expect(new Set(times).size).toBe(3);
    await expect(slider).toHaveValue(initialValue);
    await page.keyboard.press('PageUp');
    expect(await getTimeText()).toBe(times[1]);
    await button(figure, 'Leave full screen').click();
    await expect(button(figure, 'More')).toBeFocused();
  });
}

test('animates up to the opening moment, which does not count as playing', async ({ page }) => {
  await page.addInitScript(() => {
    const times: string[] = [];
    Object.assign(window, { times });
    new MutationObserver(() => {
      const time = document.querySelector('[data-lesson-figure] [data-clock]')?.textContent;
      if (time && time !== times.at(-1)) times.push(time);
    }).observe(document, { childList: true, characterData: true, subtree: true });
  });
  const getTimes = () => page.evaluate(() => (window as unknown as { times: string[] }).times);
  await page.goto('learn/idempotency-keys/');
  await expect.poll(async () => (await getTimes()).length, { timeout: 60_000 }).toBeGreaterThan(2);
  await expect(page.locator('[data-part=result][aria-busy]')).toHaveCount(0);
  const times = await getTimes();
  expect(times.at(-1)).toBe(times[0]);
  await expect(page.locator('[data-lesson-figure] [data-part=announcer]')).toBeEmpty();
  expect(await page.evaluate(() => JSON.stringify({ ...localStorage }))).not.toContain('isIntroTouched');
});

for (const slug of LESSONS) {
  test(`${slug}: Details leaves the stage in place, and expands for the failure table`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 650 });
    const figure = await openLesson(page, slug);
    const stage = figure.locator('[data-part=stage]');
    const getHeight = () => stage.evaluate((element) => element.clientHeight);
    const height = await getHeight();
    await openPanel(figure, 'Events');
    expect(Math.abs((await getHeight()) - height)).toBeLessThanOrEqual(1);
    await expect(timeSlider(figure)).toBeInViewport();
    const panel = await openPanel(figure, 'Failures');
    const lastCell = panel.getByRole('button').nth(7);
    await expect(lastCell).toBeInViewport({ ratio: 1 });
    await lastCell.click();
    await expect(stage).toBeVisible();
  });
}
