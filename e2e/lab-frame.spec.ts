import {
  button,
  faultBars,
  forEachTab,
  getByPart,
  openEmbed,
  openLabScenario,
  openTab,
  playhead,
  readTimeMs,
  resultLine,
  seekToEnd,
  selectInMenu,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { listHiddenFaults } from './support/frame-layout';
import { openArticle } from './support/lesson-puzzles';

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

/** A run with single messages, and one under load. */
const LESSONS = ['network-is-reliable', 'cascading'];

for (const slug of LESSONS) {
  test(`${slug}: requests no animation frames while paused or off screen`, { tag: '@firefox' }, async ({
    page,
  }) => {
    await countFrames(page);
    const lab = await openLabScenario(page, slug);
    await seekToEnd(lab);
    await expect.poll(() => countRequestedFrames(page), 'at rest').toBe(0);
    // The run must not end during the test.
    await playhead(lab).press('Home');
    await selectInMenu(lab, 'Very slow 0.25×');
    await button(lab, 'Play').click();
    await expect.poll(() => countRequestedFrames(page), 'playing').toBeGreaterThan(15);
    await page.getByRole('contentinfo').evaluate(({ style }) => style.setProperty('margin-top', '200vh'));
    await page.getByRole('contentinfo').scrollIntoViewIfNeeded();
    await expect.poll(() => countRequestedFrames(page), 'off screen').toBe(0);
    await lab.scrollIntoViewIfNeeded();
    await expect.poll(() => countRequestedFrames(page), 'on screen again').toBeGreaterThan(15);
    await button(lab, 'Pause').click();
    await expect.poll(() => countRequestedFrames(page), 'paused').toBe(0);
  });
}

test('a Live puzzle requests no animation frames while paused or off screen', { tag: '@firefox' }, async ({
  page,
}) => {
  await countFrames(page);
  const frame = await openArticle(page, 'neither');
  await expect.poll(() => countRequestedFrames(page), 'playing').toBeGreaterThan(15);
  await page.getByRole('contentinfo').scrollIntoViewIfNeeded();
  await expect.poll(() => countRequestedFrames(page), 'off screen').toBe(0);
  await frame.scrollIntoViewIfNeeded();
  await expect.poll(() => countRequestedFrames(page), 'on screen again').toBeGreaterThan(15);
  await button(frame, 'Pause').click();
  await expect.poll(() => countRequestedFrames(page), 'paused').toBe(0);
});

for (const slug of LESSONS) {
  test(`${slug}: causes no horizontal scrolling at 320 px`, { tag: '@firefox' }, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    const lab = await openLabScenario(page, slug);
    await forEachTab(lab, async (name) => {
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(width, `with ${name} open`).toBeLessThanOrEqual(320);
    });
  });
}

test('steps move the playhead, and Events and State follow it, but the verdict does not', async ({
  page,
}) => {
  const lab = await openLabScenario(page, 'neither');
  await seekToEnd(lab);
  const result = await resultLine(lab).innerText();
  const events = (await openTab(lab, 'Events')).getByRole('listitem');
  const eventCount = await events.count();
  await playhead(lab).press('Home');
  await expect.poll(() => events.count()).toBeLessThan(eventCount);
  await expect(getByPart(lab, 'headline')).toHaveText('Degraded');
  await expect(resultLine(lab)).toHaveText(result);

  const step = async (name: string) => {
    await button(lab, name).click();
    return readTimeMs(lab);
  };
  const firstMs = await step('Step forward');
  expect(await step('Step forward')).toBeGreaterThan(firstMs);
  expect(await step('Step back')).toBe(firstMs);
  await step('Skip to the result');
  await expect(events).toHaveCount(eventCount);
  await events
    .getByRole('button', { name: /^60\sms/ })
    .first()
    .click();
  expect(await readTimeMs(lab)).toBe(60);

  const state = await openTab(lab, 'State');
  await state.getByLabel('State of').selectOption('browser');
  await expect(state).toContainText('working on');
  await seekToEnd(lab);
  await expect(state).not.toContainText('working on');
});

test('plays at the chosen speed, also after a change and a reload', async ({ page }) => {
  await page.clock.install({ time: 0 });
  const lab = await openLabScenario(page, 'timeouts');
  await seekToEnd(lab);
  await page.clock.pauseAt(3_600_000);
  const playHalfASecond = async () => {
    await seekToEnd(lab);
    await button(lab, 'Play again').press('Enter');
    await page.clock.runFor(500);
    return readTimeMs(lab);
  };
  const normalMs = await playHalfASecond();
  await selectInMenu(lab, 'Fast 2×');
  await lab.getByRole('slider', { name: 'Database slower' }).press('ArrowRight');
  expect((await playHalfASecond()) / normalMs).toBeCloseTo(2, 0);
  await page.clock.resume();
  await page.reload();
  await button(lab, 'More').click();
  await expect(page.getByRole('menuitemcheckbox', { name: 'Fast 2×' })).toBeChecked();
});

test('the Lab shows stage, settings and timeline together on a laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const lab = await openLabScenario(page, 'raft-log');
  await expect(getByPart(page, 'site-header')).toBeHidden();
  for (const part of ['stage', 'controls', 'timeline', 'toolbar'])
    await expect(lab.locator(`[data-part=${part}]`)).toBeInViewport({ ratio: 0.99 });
});

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
])
  test(`shows the bars of three crashes and six requests (${viewport.width} px)`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const crashes = ['S1', 'S2', 'S3'].map((node) => `&move=crash+${node}`).join('');
    const lab = await openLabScenario(page, `raft-5${crashes}`);
    for (let count = 4; count <= 9; count++) {
      await lab.getByRole('form', { name: 'Send a request' }).getByRole('button').first().click();
      await expect(faultBars(lab)).toHaveCount(count);
      expect(await listHiddenFaults(lab)).toEqual([]);
    }
    if (viewport.width < 400) await button(lab, 'Diagram').click();
    await expect(getByPart(lab, 'lane-targets')).toBeVisible();
    expect(await listHiddenFaults(lab)).toEqual([]);
  });

test('on a phone, the result moves no stage, and the description and all promises open', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const lab = await openEmbed(page, 'correct');
  const readStage = () => getByPart(lab, 'stage-area').boundingBox();
  await expect(getByPart(lab, 'headline')).toHaveText('No result yet');
  const stage = await readStage();
  await seekToEnd(lab);
  await expect(getByPart(lab, 'headline')).toHaveText('Broken');
  expect(await readStage()).toEqual(stage);
  await button(lab, /^8 more/).click();
  await expect(lab.getByRole('group', { name: 'more promises' }).getByRole('listitem')).toHaveCount(10);
  await button(lab, 'About this system').click();
  await expect(lab.getByRole('group', { name: 'About this system' })).toContainText('shop');
});

test('a setting is hidden until the switch that it needs is on', async ({ page }) => {
  const lab = await openLabScenario(page, 'circuit-breaker');
  await openTab(lab, 'Settings');
  const threshold = lab.getByRole('slider', { name: 'Failures to open' });
  await expect(threshold).toBeHidden();
  await lab.getByRole('switch', { name: 'Circuit breaker' }).click();
  await expect(threshold).toBeEnabled();
});
