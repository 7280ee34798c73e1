// Load charts and the circuit breaker's statechart.
import type { Locator, Page } from '@playwright/test';
import { button, getByPart, openLabScenario, openPanel } from './support/actions';
import { expect, test } from './support/fixtures';
import { keyboardDriver } from './support/input-driver';
import { openArticle } from './support/lesson-puzzles';
import { scrubTo } from './support/stage';
import { selectTheme, themes } from './support/themes';

async function openServiceScenario(page: Page): Promise<Locator> {
  const figure = await openLabScenario(page, 'service');
  await openPanel(figure, 'Charts');
  await expect(getByPart(page, 'charts')).toBeVisible();
  return figure;
}

const getChart = (page: Page, name: string): Locator => page.locator(`[data-chart=${name}]`);

async function enableBreaker(figure: Locator): Promise<void> {
  if (!(await figure.getByRole('switch', { name: 'Circuit breaker' }).isVisible()))
    await openPanel(figure, 'More settings');
  const knob = figure.getByRole('switch', { name: 'Circuit breaker' });
  await knob.focus();
  await knob.press('Space');
  await expect(knob).toBeChecked();
}

/** Returns a cursor's x coordinate on the screen. */
const getScreenX = async (line: Locator): Promise<number> =>
  line.evaluate((element) => (element as SVGGElement).getScreenCTM()?.e ?? Number.NaN);

test('charts share one cursor, and clicking a chart seeks', async ({ page, axe }) => {
  const figure = await openServiceScenario(page);
  await scrubTo(figure, 5_900_000);
  const lines = page.locator('[data-chart] [data-cursor]');
  await expect(lines).toHaveCount(4);
  const [firstCursor] = await lines.all();
  if (!firstCursor) throw new Error('There is no chart.');
  for (const line of await lines.all())
    expect(await getScreenX(line)).toBeCloseTo(await getScreenX(firstCursor), 0);
  await expect(getChart(page, 'queue').locator('[data-label=service]')).toContainText('service');
  await expect(getChart(page, 'queue')).toContainText('Queue in the 200 ms up to 5,800 ms: service');
  await expect(page.locator('[data-trigger]').first()).toContainText('The service slows down');
  for (const theme of themes) {
    await selectTheme(page, theme);
    await axe(`charts, ${theme}`, '[data-part=charts]');
  }

  const plot = getChart(page, 'rate').locator('svg');
  await plot.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  const box = await plot.boundingBox();
  if (!box) throw new Error('The chart is not on the screen.');
  const [x, y] = [box.x + box.width / 3, box.y + box.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.up();
  expect(await getScreenX(lines.first())).toBeCloseTo(x, -1);
  for (const line of await lines.all())
    expect(await getScreenX(line)).toBeCloseTo(await getScreenX(firstCursor), 0);
});

test('selects charts and shows them as tables by keyboard', async ({ page, axe }) => {
  const figure = await openServiceScenario(page);
  await scrubTo(figure, 9_000_000);
  const input = keyboardDriver(page);
  await input.press(button(getByPart(page, 'charts'), 'Wasted work'));
  await expect(getChart(page, 'wasted')).toBeVisible();
  await input.press(button(getByPart(page, 'charts'), 'Calls made and answered'));
  await expect(getChart(page, 'rate')).toHaveCount(0);
  await input.press(button(getChart(page, 'latency'), 'Latency as a table'));
  const table = getChart(page, 'latency').getByRole('table');
  await expect(table).toBeVisible();
  await expect(table.getByRole('columnheader')).toHaveText(['From, to', 'p50', 'p99', 'p99.9']);
  expect(await table.getByRole('row').count()).toBeLessThanOrEqual(61);
  await axe('a chart as a table', '[data-part=charts]');
});

test("draws the breaker's current state, and links each transition to its time", async ({ page, axe }) => {
  const figure = await openServiceScenario(page);
  await expect(await openPanel(figure, 'State')).toContainText('no node runs a state machine');
  await enableBreaker(figure);
  await figure.getByRole('slider', { name: 'Calls per second', exact: true }).fill('45');
  await scrubTo(figure, 7_300_000);
  await openPanel(figure, 'State');
  const statechart = getByPart(page, 'statechart');
  const currentState = statechart.locator('[data-now=true]');
  await expect(currentState).toHaveCount(1);
  await expect(currentState.locator('text').filter({ hasText: 'now' })).toHaveCount(1);
  const state = await currentState.getAttribute('data-state');
  await expect(statechart.getByRole('listitem').filter({ hasText: '(now)' })).toHaveText(
    new RegExp(`^${state} \\(now\\)`),
  );
  await expect(statechart.locator('[data-taken=true]')).toHaveCount(1);
  for (const theme of themes) {
    await selectTheme(page, theme);
    await axe(`a statechart, ${theme}`, '[data-part=statechart]');
  }
  const transition = statechart.getByRole('list', { name: 'State changes' }).getByRole('button').nth(1);
  const [, to] = (await transition.innerText()).split('→');
  await keyboardDriver(page).press(transition);
  await expect(currentState).toHaveAttribute('data-state', to?.trim() ?? '');
  await expect(transition).toBeVisible();
});

test('charts and statechart fit a phone with readable text', async ({ page, axe }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const figure = await openServiceScenario(page);
  await enableBreaker(figure);
  await scrubTo(figure, 6_500_000);
  for (const [section, name] of [
    ['Charts', 'charts'],
    ['State', 'statechart'],
  ] as const) {
    await openPanel(figure, section);
    const rightEdge = await getByPart(page, name).evaluate((element) => {
      const elements = [element, ...element.querySelectorAll('svg, button, p')];
      return Math.max(...elements.map((element) => element.getBoundingClientRect().right));
    });
    expect(rightEdge, name).toBeLessThanOrEqual(360);
    const fontSizes = await getByPart(page, name)
      .locator('svg text')
      .evaluateAll((elements) =>
        elements.map((text) => {
          const svg = text.closest('svg') as SVGSVGElement;
          const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width;
          return Number.parseFloat(getComputedStyle(text).fontSize) * scale;
        }),
      );
    expect(Math.min(...fontSizes), name).toBeGreaterThanOrEqual(12.9);
    await axe(`${name} on a phone`, `[data-part=${name}]`);
  }
});

test('distinguishes lines by dash pattern in forced-colours mode', async ({ page }) => {
  // Debian's Firefox ignores emulated forced colours. The dash patterns apply either way.
  await page.emulateMedia({ forcedColors: 'active' });
  const figure = await openServiceScenario(page);
  await scrubTo(figure, 9_000_000);
  const lines = getChart(page, 'latency').locator('[data-line]');
  const strokes = await lines.evaluateAll((elements) =>
    elements.map((line) => getComputedStyle(line).stroke),
  );
  const hasForcedColours = await page.evaluate(() => matchMedia('(forced-colors: active)').matches);
  expect(new Set(strokes).size).toBe(hasForcedColours ? 1 : 3);
  const dashes = await lines.evaluateAll((elements) =>
    elements.map((line) => line.getAttribute('stroke-dasharray')),
  );
  expect(new Set(dashes).size).toBe(3);
});

test('does not download chart code for a lesson without load metrics', async ({ page }) => {
  const requestedUrls: string[] = [];
  page.on('request', (request) => requestedUrls.push(request.url()));
  await openArticle(page, 'neither');
  await expect(getByPart(page, 'charts')).toHaveCount(0);
  expect(requestedUrls.filter((url) => /\/(Charts|Statechart|load-chart)-/.test(url))).toEqual([]);
});
