// Share links must open the shared run without first painting a different one.

import {
  button,
  labFrame,
  openLabScenario,
  readLabState,
  resultLine,
  seekToEnd,
  selectInMenu,
  waitForPage,
  watchClipboard,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { pointerDriver } from './support/input-driver';
import { solveFirstPuzzle } from './support/lesson-puzzles';

interface FrameLog {
  /** The result text of each frame, without consecutive duplicates. */
  readonly descriptions: string[];
  /** The values of the visible controls in each frame. */
  readonly settings: string[];
}

/** Records the visible description and controls in each frame, once the styles have loaded. Runs in the page. */
function recordFrames(): void {
  const frameLog = { descriptions: [] as string[], settings: [] as string[] };
  Object.assign(window, { frameLog });
  const isVisible = (element: Element) =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true, contentVisibilityAuto: true });
  const record = (values: string[], value: string) => {
    if (value !== '' && value !== values.at(-1)) values.push(value);
  };
  const onFrame = () => {
    requestAnimationFrame(onFrame);
    if (!document.body || getComputedStyle(document.body).getPropertyValue('--paper') === '') return;
    const findVisible = (selector: string) =>
      [...document.querySelectorAll(`main :is(${selector})`)].filter(isVisible);
    const descriptions = findVisible('[data-part=rules]').map(({ textContent }) => textContent);
    record(frameLog.descriptions, descriptions.join(' | '));
    const controls = findVisible('[data-part=controls] :is(input, select)').map(
      (element) => (element as HTMLInputElement).value,
    );
    record(frameLog.settings, controls.join(' '));
  };
  requestAnimationFrame(onFrame);
}

const CHANGED = /^This run has changes/;

interface CopiedRun {
  readonly text: string;
  /** The result at the time of copying. */
  readonly resultText: string;
}

/** Moves a scenario's slider, seeks to the end and copies the link or embed code. */
async function copyRun(page: Page, slug: string, action: 'Share' | 'Copy embed code'): Promise<CopiedRun> {
  const readClipboard = await watchClipboard(page);
  const lab = await openLabScenario(page, slug);
  await seekToEnd(lab);
  const initialResult = await resultLine(lab).innerText();
  await lab.getByRole('tabpanel').getByRole('slider').press('End');
  await seekToEnd(lab);
  await expect(resultLine(lab)).not.toHaveText(initialResult);
  await (action === 'Share' ? button(lab, action).click() : selectInMenu(lab, action));
  await expect.poll(readClipboard).toContain('#s=v2.');
  const copied = { text: await readClipboard(), resultText: await resultLine(lab).innerText() };
  // Otherwise the run would still be on the page when its link opens.
  await page.goto('about:blank');
  return copied;
}

/** Opens `url` in a new page and returns what it showed until the shared run appeared. */
async function recordPageLoad(page: Page, url: string, resultText: string): Promise<FrameLog> {
  const newPage = await page.context().newPage();
  await newPage.addInitScript(recordFrames);
  await newPage.goto(url);
  await waitForPage(newPage);
  await seekToEnd(labFrame(newPage));
  await expect(resultLine(labFrame(newPage))).toHaveText(resultText);
  const frameLog = await newPage.evaluate(() => (window as unknown as { frameLog: FrameLog }).frameLog);
  await newPage.close();
  return frameLog;
}

test('a shared run is the first run shown in the Lab', async ({ page }) => {
  for (const slug of ['network-is-reliable', 'clocks']) {
    const { text, resultText } = await copyRun(page, slug, 'Share');
    const frameLog = await recordPageLoad(page, text, resultText);
    expect(frameLog.descriptions).toEqual([expect.stringMatching(CHANGED)]);
    expect(frameLog.settings).toHaveLength(1);
  }
});

test('an embedded run is the first run shown', async ({ page }) => {
  const { text, resultText } = await copyRun(page, 'network-is-reliable', 'Copy embed code');
  const frameLog = await recordPageLoad(page, /src="([^"]+)"/.exec(text)?.[1] ?? '', resultText);
  expect(frameLog.descriptions).toEqual([expect.stringMatching(CHANGED)]);
  expect(frameLog.settings).toHaveLength(1);
});

test('the frame recorder detects a prerendered run that is shown first', async ({ page }) => {
  const { text, resultText } = await copyRun(page, 'network-is-reliable', 'Copy embed code');
  // Disable the CSS rule that hides the prerendered run.
  await page.context().route('**/*.css', async (route) => {
    const response = await route.fetch();
    await route.fulfill({
      response,
      body: (await response.text()).replaceAll('[data-pending-run]', '[data-none]'),
    });
  });
  const frameLog = await recordPageLoad(page, /src="([^"]+)"/.exec(text)?.[1] ?? '', resultText);
  expect(frameLog.descriptions.length).toBeGreaterThan(1);
  expect(frameLog.descriptions.at(-1)).toMatch(CHANGED);
});

test('a link opens a long run where it was paused', async ({ page }) => {
  const readClipboard = await watchClipboard(page);
  const lab = await openLabScenario(page, 'timeouts');
  await seekToEnd(lab);
  await button(lab, 'Step back').click();
  const snapshot = await readLabState(lab);
  await button(lab, 'Share').click();
  await expect.poll(readClipboard).toContain('/lab/#s=v2.');
  const link = await readClipboard();
  await page.goto('about:blank');
  await page.goto(link);
  await waitForPage(page);
  await expect.poll(() => readLabState(lab)).toEqual(snapshot);
  await expect(page.getByText('can’t be repeated exactly')).toHaveCount(0);
  await button(lab, 'Share').click();
  await expect.poll(readClipboard).toBe(link);
  await expect(page.getByText(/^Link copied|^Copy this/)).toBeVisible();
});

test('a link that no longer replays opens its scenario and says so, and an unknown one leads to search', async ({
  page,
}) => {
  await page.goto(
    'lab/#s=v2.dc1BCoMwEAXQu_x1FtWo2FyldJGYQYOYSJKWguTunVBacNHZ_WHm_QNPqFaA_Ow8QXUCaSKvowtQmPQOgUWnhcNI1l4HsrxJmfYEdTvgvKUXVNML6AzVX-oITGHbtLdQ7FM0lYpVEfDBcg1MMBysSyuHlfaMUsSPk82Ha7q_XqSUdcxnsZQ73z5iCrGefjV50krtnfmdn4bWNLIdJcob',
  );
  await expect(page.getByText('can’t be repeated exactly')).toBeVisible();
  await expect(labFrame(page)).toBeVisible();
  await expect(page.getByRole('link', { name: 'Open its lesson' })).toHaveAttribute('href', '../learn/cap/');
  await page.goto('lab/#scenario=old-quorum');
  await page.getByRole('button', { name: 'Search for “old quorum”' }).click();
  await expect(page.getByRole('searchbox')).toHaveValue('old quorum');
});

test.describe('a corrupt or malicious link', () => {
  const links = [
    '#s=v2.x',
    '#s=v9.HYy9CsMwDAbf5Zs9qMT5qV6ldDCxiLUoxXJLIeTdY7Ld3XAHfuBHgNimJjf6Kpaq7mCYaCtSEVCSlx7maZyWJ829eJOPg1',
    '#s=v2.<script>document.title="taken"</script>',
    `#s=v2.${'A'.repeat(100_000)}`,
  ];
  for (const [i, link] of links.entries()) {
    test(`shows an error and leaves progress unchanged (${i + 1} of ${links.length})`, async ({ page }) => {
      await page.goto('learn/neither/');
      await waitForPage(page);
      await solveFirstPuzzle(page, pointerDriver(page));
      const readStorage = () => page.evaluate(() => localStorage.getItem('faultline.progress.11'));
      await expect.poll(readStorage).toMatch(/best\W+slider/);
      const before = await readStorage();
      await page.goto(`lab/${link}`);
      await waitForPage(page);
      await expect(page.getByText('That run cannot be shown')).toBeVisible();
      await expect(page.getByRole('main').getByRole('link', { name: 'Lab', exact: true })).toBeVisible();
      await expect(page).toHaveTitle(/^Lab/);
      expect(await readStorage()).toBe(before);
    });
  }
});
