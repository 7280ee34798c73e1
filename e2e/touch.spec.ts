// A finger that lands on a slider may be about to scroll.

import type { Locator } from '@playwright/test';
import {
  labFrame,
  openLabScenario,
  openLesson,
  playhead,
  readTimeMs,
  routeFrameScripts,
  seekToEnd,
  waitForPage,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { SWIPE_UP, touch } from './support/touch';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

const knobSlider = (page: Page) => labFrame(page).locator('[data-part=controls] input[type=range]').first();

/** Records the `input` and `change` events that reach a slider's handlers. */
const recordEvents = (slider: Locator) =>
  slider.evaluateHandle((input) => {
    const types: string[] = [];
    for (const type of ['input', 'change']) input.addEventListener(type, () => types.push(type));
    return types;
  });

test('a vertical swipe from a slider’s track or thumb only scrolls', async ({ page }) => {
  await openLabScenario(page, 'timeouts');
  const slider = knobSlider(page);
  const value = await slider.inputValue();
  const events = await recordEvents(slider);
  const thumb = await slider.evaluate(
    ({ value, min, max }: HTMLInputElement) => (+value - +min) / (+max - +min),
  );
  for (const fraction of [0.7, thumb]) {
    expect(await touch(slider, fraction, SWIPE_UP)).toBeGreaterThan(50);
    await expect(slider).toHaveValue(value);
  }
  expect(await events.jsonValue()).toEqual([]);
  await slider.press('ArrowRight');
  await expect(slider).not.toHaveValue(value);
});

test('a tap and a horizontal drag move a slider, and each commits once', async ({ page }) => {
  await openLabScenario(page, 'timeouts');
  const slider = knobSlider(page);
  const events = await recordEvents(slider);
  await touch(slider, 1);
  await expect(slider).toHaveValue((await slider.getAttribute('max')) ?? '');
  expect(await events.jsonValue()).toEqual(['input', 'change']);
  const width = await slider.evaluate((input) => input.clientWidth);
  expect(await touch(slider, 1, { x: 8 - width, y: 6 })).toBe(0);
  await expect(slider).toHaveValue((await slider.getAttribute('min')) ?? '');
  expect((await events.jsonValue()).filter((type) => type === 'change')).toHaveLength(2);
});

test('before hydration, a swipe from a slider only scrolls, and a tap is replayed', async ({ page }) => {
  for (const distance of [SWIPE_UP, undefined]) {
    let unblock = () => {};
    const unblocked = new Promise<void>((resolve) => {
      unblock = resolve;
    });
    await routeFrameScripts(page, 'embed/timeouts/', (route) => unblocked.then(() => route.continue()));
    await page.goto('embed/timeouts/');
    const slider = knobSlider(page);
    const expected = (await slider.getAttribute(distance ? 'value' : 'max')) ?? '';
    await touch(slider, 1, distance);
    await expect(slider).toHaveValue(expected);
    unblock();
    await waitForPage(page);
    await expect(slider).toHaveAttribute('aria-valuetext', new RegExp(`^${expected}\\b`));
    await page.unrouteAll();
  }
});

test('the playhead follows a horizontal drag, but not a vertical swipe', async ({ page }) => {
  const lab = await openLabScenario(page, 'outbox');
  await seekToEnd(lab);
  const endMs = await readTimeMs(lab);
  expect(await touch(playhead(lab), 0.5, SWIPE_UP)).toBeGreaterThan(50);
  expect(await readTimeMs(lab)).toBe(endMs);
  await touch(playhead(lab), 0.3, { x: 120, y: 0 });
  expect(await readTimeMs(lab)).toBeLessThan(endMs);
});

test('a picture’s handle follows a horizontal drag, but not a vertical swipe', async ({ page }) => {
  await openLesson(page, 'latency-is-zero');
  const handle = page.locator('[role=slider][aria-orientation=horizontal]').first();
  const value = (await handle.getAttribute('aria-valuenow')) ?? '';
  expect(await touch(handle, 1, SWIPE_UP)).toBeGreaterThan(50);
  await expect(handle).toHaveAttribute('aria-valuenow', value);
  await touch(handle, 0.5, { x: value === '0' ? 120 : -120, y: 0 });
  await expect(handle).not.toHaveAttribute('aria-valuenow', value);
});
