// Locators and actions shared by the browser tests. Frequent waits use `waitFor`, because `expect` takes a snapshot
// of the page's accessibility tree after each attempt that fails.
import { expect, type FrameLocator, type Locator, type Page, type Route } from '@playwright/test';
import { type InputDriver, pointerDriver } from './input-driver';

/** The Lab loads every scenario, which is slow on a busy machine. */
const STARTUP_TIMEOUT = { timeout: 60_000 };

/** Waits until the app shell has hydrated. Frames may still be loading. */
export async function waitForShell(page: Page): Promise<void> {
  await page.locator('html[data-ready]').waitFor({ state: 'attached', ...STARTUP_TIMEOUT });
}

/** Waits until the frames have hydrated too. */
export async function waitForPage(page: Page): Promise<void> {
  await waitForShell(page);
  await page.locator('html[data-hydrated]').waitFor({ state: 'attached', ...STARTUP_TIMEOUT });
}

/** Intercepts every script other than those that the page at `path` loads first, for its shell. */
export async function routeFrameScripts(
  page: Page,
  path: string,
  handle: (route: Route) => Promise<void>,
): Promise<void> {
  const html = await (await page.request.get(path)).text();
  await page.route(
    ({ pathname }) => pathname.endsWith('.js') && !html.includes(pathname.slice(pathname.lastIndexOf('/'))),
    handle,
  );
}

/** Finds an element by its `data-part` attribute, which the app uses as a test ID. */
export const getByPart = (scope: Locator | Page, name: string): Locator =>
  scope.locator(`[data-part=${name}]`);
export const labFrame = (scope: Page | FrameLocator): Locator => scope.locator('[data-part=lab]');

export const button = (scope: Locator | Page, name: string | RegExp): Locator =>
  scope.getByRole('button', { name, exact: true });
export const playhead = (frame: Locator): Locator =>
  frame.getByRole('slider', { name: 'Playhead', exact: true });
/** Finds the sentence that says how a Lab's run has ended: its first failure, or else the one below the band. */
export const resultLine = (lab: Locator): Locator =>
  lab.locator('[data-state=broken], [data-state="given up"], [data-part=ending]').first();
export const faultBars = (frame: Locator): Locator => getByPart(frame, 'fault-bar');

/** Selects an item of a frame's menu. */
export const selectInMenu = (frame: Locator, label: string, input = pointerDriver(frame.page())) =>
  input.selectMenuItem(button(frame, 'More'), label);

/** Waits until a run stands at its end. */
export const expectEnded = (frame: Locator): Promise<void> => button(frame, 'Play again').waitFor();

export async function openTab(lab: Locator, name: string): Promise<Locator> {
  await lab.getByRole('tab', { name }).click();
  return lab.getByRole('tabpanel', { name });
}

export async function forEachTab(lab: Locator, visit: (name: string) => Promise<void>): Promise<void> {
  for (const name of await lab.getByRole('tab').allInnerTexts()) {
    await openTab(lab, name);
    await visit(name);
  }
}

/** Returns the time that the playhead announces, in milliseconds. Moves the focus there. */
export async function readTimeMs(frame: Locator): Promise<number> {
  // It follows the run only when it gets a key.
  await playhead(frame).press('Shift');
  const [text = ''] = ((await playhead(frame).getAttribute('aria-valuetext')) ?? '').split(':');
  return Number(text.replace(/[^\d.]/g, '')) * (text.endsWith('ms') ? 1 : 1000);
}

/** Reads the time, faults, the stage's text and, at the end, the result, for comparing two displays of a run. */
export async function readLabState(lab: Locator) {
  return {
    timeMs: await readTimeMs(lab),
    result: (await button(lab, 'Play again').isVisible()) ? await resultLine(lab).textContent() : null,
    faults: await faultBars(lab).allTextContents(),
    faultTimes: await faultBars(lab)
      .locator('input')
      .evaluateAll((inputs) => inputs.map((input) => input.ariaValueText)),
    stage: await getByPart(lab, 'stage-text').textContent(),
  };
}

/** Intercepts clipboard writes, because browsers don't allow reading them back. */
export async function watchClipboard(page: Page): Promise<() => Promise<string>> {
  // Chromium's headless shell would refuse the write, and the page would then show the text until it is dismissed.
  if (page.context().browser()?.browserType().name() === 'chromium')
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.addInitScript(() => {
    const { clipboard } = navigator;
    // The initial blank page has no clipboard.
    if (!clipboard) return;
    const write = clipboard.writeText.bind(clipboard);
    clipboard.writeText = async (text: string) => {
      Object.assign(window, { copied: text });
      await write(text);
    };
  });
  return () => page.evaluate(() => (window as unknown as { copied?: string }).copied ?? '');
}

export async function cutLinkOnHomePage(page: Page, input: InputDriver): Promise<void> {
  const frame = page.getByRole('figure', { name: 'Are you there?' });
  await input.press(button(frame, 'Cut the link'));
  // A sees only silence, so it can't tell what happened to B.
  await expect(getByPart(frame, 'status')).toHaveText('Server A hears nothing. Is B down?');
  await expect(button(frame, 'Repair the link')).toBeVisible();
}

export async function seekToEnd(frame: Locator, input = pointerDriver(frame.page())): Promise<void> {
  await input.seekToEnd(playhead(frame));
  await expectEnded(frame);
}

export async function openLesson(page: Page, slug: string): Promise<void> {
  await page.goto(`learn/${slug}/`);
  await waitForPage(page);
}

/** Opens a scenario's page for embedding, which has a prerendered frame and nothing else. */
export async function openEmbed(page: Page, scenario: string): Promise<Locator> {
  await page.goto(`embed/${scenario}/`);
  await waitForPage(page);
  return labFrame(page);
}

/** Opens a scenario in the Lab, and returns its frame. */
export async function openLabScenario(page: Page, scenario: string): Promise<Locator> {
  await page.goto(`lab/#scenario=${scenario}`);
  const frame = labFrame(page);
  await frame.waitFor(STARTUP_TIMEOUT);
  return frame;
}

export async function openCoursePage(page: Page): Promise<void> {
  await page.getByRole('banner').getByRole('link', { name: 'Learn', exact: true }).click();
}
