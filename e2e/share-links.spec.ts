// Share links must open the shared run without first painting a different one.

import {
  button,
  lessonFigure,
  readFigureState,
  result,
  timeSlider,
  waitForPage,
  watchClipboard,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { pointer } from './support/input-driver';

interface FrameLog {
  /** The result text of each frame, without consecutive duplicates. */
  readonly results: string[];
  /** The values of the visible controls in each frame. */
  readonly settings: string[];
}

/** Records the visible result and controls in each frame, once the styles have loaded. Runs in the page. */
function recordFrames(): void {
  const frameLog = { results: [] as string[], settings: [] as string[] };
  Object.assign(window, { frameLog });
  const isVisible = (element: Element) =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true, contentVisibilityAuto: true });
  const record = (all: string[], now: string) => {
    if (now !== '' && now !== all.at(-1)) all.push(now);
  };
  const onFrame = () => {
    requestAnimationFrame(onFrame);
    if (!document.body || getComputedStyle(document.body).getPropertyValue('--paper') === '') return;
    const findVisible = (selector: string) =>
      [...document.querySelectorAll(`main :is(${selector})`)].filter(isVisible);
    const results = findVisible('[data-part=result] p').map(({ textContent }) => textContent);
    record(frameLog.results, results.join(' | '));
    const controls = findVisible('[data-part=front] input, select').map(
      (element) => (element as HTMLInputElement).value,
    );
    record(frameLog.settings, controls.join(' '));
  };
  requestAnimationFrame(onFrame);
}

interface CopiedRun {
  readonly text: string;
  /** The result at the time of copying. */
  readonly resultText: string;
}

/** Moves a lesson's first slider, seeks to the end and copies the link or embed code. */
async function copyRun(
  page: Page,
  slug: string,
  menuItem: 'Copy link' | 'Copy embed code',
): Promise<CopiedRun> {
  const copied = await watchClipboard(page);
  await page.goto(`learn/${slug}/`);
  await waitForPage(page);
  const figure = lessonFigure(page);
  const initialResult = await result(figure).innerText();
  await figure.getByRole('group', { name: 'Make it fail' }).getByRole('slider').first().press('End');
  await timeSlider(figure).press('End');
  await expect(result(figure)).not.toHaveText(initialResult);
  await pointer(page).selectMenuItem(button(figure, 'Share'), menuItem);
  await expect.poll(copied).toContain('#s=v1.');
  return { text: await copied(), resultText: await result(figure).innerText() };
}

/** Opens `url` in a new page and returns what it frameLog until the shared run appeared. */
async function recordPageLoad(page: Page, url: string, resultText: string): Promise<FrameLog> {
  const newPage = await page.context().newPage();
  await newPage.addInitScript(recordFrames);
  await newPage.goto(url);
  await waitForPage(newPage);
  await expect(result(newPage.getByRole('figure').first())).toHaveText(resultText);
  const frameLog = await newPage.evaluate(() => (window as unknown as { frameLog: FrameLog }).frameLog);
  await newPage.close();
  return frameLog;
}

test('a shared run is the first run frameLog in the lab', async ({ page }) => {
  for (const slug of ['neither', 'clocks']) {
    const { text, resultText } = await copyRun(page, slug, 'Copy link');
    const frameLog = await recordPageLoad(page, text, resultText);
    expect(frameLog.results).toEqual([resultText]);
    expect(frameLog.settings).toHaveLength(1);
  }
});

test('an embedded run is the first run frameLog', async ({ page }) => {
  const { text, resultText } = await copyRun(page, 'neither', 'Copy embed code');
  const frameLog = await recordPageLoad(page, /src="([^"]+)"/.exec(text)?.[1] ?? '', resultText);
  expect(frameLog.results).toEqual([resultText]);
  expect(frameLog.settings).toHaveLength(1);
});

test('the frame recorder detects a prerendered run that is frameLog first', async ({ page }) => {
  const { text, resultText } = await copyRun(page, 'neither', 'Copy link');
  // Disable the CSS rule that hides the prerendered run.
  await page.context().route('**/*.css', async (route) => {
    const response = await route.fetch();
    await route.fulfill({
      response,
      body: (await response.text()).replaceAll('[data-pending-run]', '[data-none]'),
    });
  });
  const frameLog = await recordPageLoad(page, text, resultText);
  expect(frameLog.results.length).toBeGreaterThan(1);
  expect(frameLog.results.at(-1)).toBe(resultText);
});

test('a link reproduces the end of a long run', async ({ page }) => {
  const copied = await watchClipboard(page);
  await page.goto('learn/cascading/');
  await waitForPage(page);
  const figure = lessonFigure(page);
  await timeSlider(figure).press('End');
  await expect(timeSlider(figure)).toHaveAttribute('aria-valuetext', /^38 seconds/);
  const snapshot = await readFigureState(figure);
  await pointer(page).selectMenuItem(button(figure, 'Share'), 'Copy link');
  await expect.poll(copied).toContain('/lab/#s=v1.');
  const first = await copied();
  await page.goto(first);
  await waitForPage(page);
  const tiers = page.getByRole('figure', { name: 'Four tiers and a database that slows down' });
  await expect.poll(() => readFigureState(tiers)).toEqual(snapshot);
  await expect(page.getByText('This run came out differently here')).toHaveCount(0);
  await button(page, 'Copy link to this run').click();
  await expect.poll(copied).toBe(first);
});
