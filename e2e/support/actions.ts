// Locators and actions shared by the browser tests.
import { expect, type Locator, type Page, type Route } from '@playwright/test';
import { type InputDriver, pointerDriver } from './input-driver';

/** The Lab loads every scenario, which is slow on a busy machine. */
const STARTUP_TIMEOUT = { timeout: 60_000 };

/** Waits until the app shell has hydrated. Figures may still be loading. */
export async function waitForShell(page: Page): Promise<void> {
  await expect(page.locator('html')).toHaveAttribute('data-ready', '', STARTUP_TIMEOUT);
}

/** Waits until the figures have hydrated too. */
export async function waitForPage(page: Page): Promise<void> {
  await waitForShell(page);
  await expect(page.locator('html')).toHaveAttribute('data-hydrated', '', STARTUP_TIMEOUT);
}

/** Intercepts every script other than those that the page at `path` loads first, for its shell. */
export async function routeFigureScripts(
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
export const firstFigure = (page: Page): Locator => getByPart(page, 'figure').first();

export const button = (scope: Locator | Page, name: string | RegExp): Locator =>
  scope.getByRole('button', { name, exact: true });
export const timeSlider = (figure: Locator): Locator =>
  figure.getByRole('slider', { name: 'Time', exact: true });
/** Finds the sentence that summarizes the run's result. */
export const resultLine = (figure: Locator): Locator => figure.locator('[data-part=result] p').first();

/** Selects an item of a figure's menu. */
export const selectInMenu = (figure: Locator, label: string, input = pointerDriver(figure.page())) =>
  input.selectMenuItem(button(figure, 'More'), label);

/** Waits until a finite run stands at its end. */
export const expectEnded = (figure: Locator): Promise<void> =>
  expect(button(figure, 'Play again')).toBeVisible();

/** Opens a section of the Details drawer. */
export async function openPanel(figure: Locator, name: string): Promise<Locator> {
  if (!(await button(figure, 'Close details').isVisible())) await selectInMenu(figure, 'Details');
  await figure.getByRole('tab', { name }).click();
  return figure.getByRole('tabpanel');
}

export async function closeDetails(figure: Locator): Promise<void> {
  await button(figure, 'Close details').click();
  await expect(figure.getByRole('tabpanel')).toHaveCount(0);
}

/** Opens every section of the Details drawer in turn. */
export async function forEachPanel(figure: Locator, visit: (name: string) => Promise<void>): Promise<void> {
  await openPanel(figure, 'Events');
  for (const section of await figure.getByRole('tab').allInnerTexts()) {
    await openPanel(figure, section);
    await visit(section);
  }
}

/** Reads the time, result and the stage's text, for comparing two displays of a run. */
export async function readFigureState(figure: Locator) {
  return {
    timeText: await timeSlider(figure).getAttribute('aria-valuetext'),
    result: await resultLine(figure).innerText(),
    stage: await figure.locator('[data-part=stage-text]').textContent(),
  };
}

/** Intercepts clipboard writes, because browsers don't allow reading them back. */
export async function watchClipboard(page: Page): Promise<() => Promise<string>> {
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
  const figure = page.getByRole('figure', { name: 'Are you there?' });
  await input.press(button(figure, 'Cut the link'));
  // A sees only silence, so it can't tell what happened to B.
  await expect(figure.getByRole('status')).toHaveText('A hears nothing. Is B down?');
  await expect(button(figure, 'Repair the link')).toBeVisible();
}

export async function seekToEnd(figure: Locator, input: InputDriver): Promise<void> {
  await input.seekToEnd(timeSlider(figure));
}

export async function openLesson(page: Page, slug: string): Promise<void> {
  await page.goto(`learn/${slug}/`);
  await waitForPage(page);
}

/** Opens a scenario's page for embedding, which has a prerendered figure and nothing else. */
export async function openEmbed(page: Page, scenario: string): Promise<Locator> {
  await page.goto(`embed/${scenario}/`);
  await waitForPage(page);
  return firstFigure(page);
}

/** Opens a scenario in the Lab, and returns its figure. */
export async function openLabScenario(page: Page, scenario: string): Promise<Locator> {
  await page.goto(`lab/#scenario=${scenario}`);
  const figure = page.getByRole('figure').first();
  await figure.waitFor(STARTUP_TIMEOUT);
  return figure;
}

export async function openCoursePage(page: Page): Promise<void> {
  await page.getByRole('banner').getByRole('link', { name: 'Course', exact: true }).click();
}
