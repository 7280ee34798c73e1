// What a figure promises wherever it stands: no frames at rest, one position by every way of scrubbing, every deed
// undone, every future kept, discrete pictures for those who want no motion, and room on a narrow screen.
import type { Locator } from '@playwright/test';
import { expect, type Page, test } from './support/fixtures';
import { pointer } from './support/hands';
import {
  button,
  goTo,
  lessonFigure,
  open,
  part,
  ready,
  result,
  time,
  toldBy,
  toTheEnd,
} from './support/steps';

type Counting = { frames: number; realFrame: typeof requestAnimationFrame };

/** Counts the frames that the page asks for. */
async function countFrames(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const realFrame = window.requestAnimationFrame.bind(window);
    const counting = Object.assign(window, { frames: 0, realFrame });
    window.requestAnimationFrame = (callback) => {
      counting.frames++;
      return realFrame(callback);
    };
  });
}

/** How many frames the page asks for while the browser draws thirty of its own. */
const framesAskedFor = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const counting = window as unknown as Counting;
    const before = counting.frames;
    for (let i = 0; i < 30; i++) await new Promise((drawn) => counting.realFrame(drawn));
    return counting.frames - before;
  });

async function openLesson(page: Page): Promise<Locator> {
  await page.goto('learn/neither/');
  await ready(page);
  return lessonFigure(page);
}

/** The lab's figure has what a lesson leaves out: Undo, Go to, Run until. */
async function openLab(page: Page): Promise<Locator> {
  await page.goto('lab/');
  await ready(page);
  return page.getByRole('figure').first();
}

test('paused or out of sight it uses no frames', { tag: '@firefox' }, async ({ page }) => {
  await countFrames(page);
  const figure = await openLesson(page);
  await expect.poll(() => framesAskedFor(page), 'at rest').toBe(0);
  await button(figure, 'Play').click();
  await expect.poll(() => framesAskedFor(page), 'playing').toBeGreaterThan(15);
  // Beside the text a figure stays in sight; above it, on a narrow page, it does not.
  await page.setViewportSize({ width: 1280, height: 300 });
  await page.evaluate(() => {
    const place = document.querySelector('[data-lesson-figure]') as HTMLElement;
    place.hidden = true;
  });
  await expect.poll(() => framesAskedFor(page), 'out of sight').toBe(0);
  await page.evaluate(() => {
    const place = document.querySelector('[data-lesson-figure]') as HTMLElement;
    place.hidden = false;
  });
  await expect.poll(() => framesAskedFor(page), 'back in sight').toBeGreaterThan(15);
  await button(figure, 'Pause').click();
  await expect.poll(() => framesAskedFor(page), 'paused').toBe(0);
});

test('arrows and the number field come to the same positions', async ({ page }) => {
  const figure = await openLab(page);
  await toTheEnd(figure, pointer(page));
  await time(figure).press('Home');
  await time(figure).press('ArrowRight');
  await time(figure).press('ArrowRight');
  const byArrows = await toldBy(figure);
  await goTo(figure, 0);
  expect(await toldBy(figure)).not.toEqual(byArrows);
  await goTo(figure, 60_000);
  expect(await toldBy(figure)).toEqual(byArrows);
});

test('what was done is undone and redone, by button and by key', async ({ page }) => {
  const figure = await openLab(page);
  const before = await toldBy(figure);
  await button(figure, 'Cut the link').click();
  await toTheEnd(figure, pointer(page));
  const after = await toldBy(figure);
  expect(after.result).toBe('Nothing was charged. The browser doesn’t know.');
  await button(figure, 'Undo').click();
  await expect(result(figure)).not.toHaveText(after.result);
  await page.keyboard.press('Control+y');
  await toTheEnd(figure, pointer(page));
  expect(await toldBy(figure)).toEqual(after);
  await page.keyboard.press('Control+z');
  await toTheEnd(figure, pointer(page));
  await expect(result(figure)).toHaveText('Charged once, and the browser has the receipt.');
  await button(figure, 'Start over').click();
  expect(await toldBy(figure)).toEqual(before);
});

test('an old future is kept, named by what replaced it, and compared', async ({ page }) => {
  const figure = await openLab(page);
  await toTheEnd(figure, pointer(page));
  const calm = await toldBy(figure);
  await goTo(figure, 34_000);
  await button(figure, 'Cut the link').click();
  await toTheEnd(figure, pointer(page));
  await open(figure, 'Branches');
  const branches = figure.locator('[data-branch]');
  await expect(branches).toHaveCount(2);
  await branches
    .first()
    .getByRole('button', { name: /^Compare/ })
    .click();
  await expect(figure.locator('[data-part=compare] [data-parted=yes]')).toContainText('First difference');
  await branches.first().getByRole('button', { name: /^Show/ }).click();
  await toTheEnd(figure, pointer(page));
  expect(await toldBy(figure)).toEqual(calm);
});

test('for those who want no motion a message does not glide', { tag: '@firefox' }, async ({ page }) => {
  // Debian's Firefox takes no notice of an emulated preference, so the page is told by its own question.
  await page.addInitScript(() => {
    const ask = window.matchMedia.bind(window);
    window.matchMedia = (query) => ask(/reduced-motion/.test(query) ? 'all' : query);
  });
  const places = async (): Promise<number> => {
    const figure = await openLesson(page);
    await button(figure, 'Play').click();
    return page.evaluate(async () => {
      const seen = new Set<string>();
      const figure = document.querySelector('[data-lesson-figure] figure');
      for (let i = 0; i < 15; i++) {
        await new Promise(requestAnimationFrame);
        const moving = figure?.querySelectorAll('[data-token]') ?? [];
        seen.add([...moving].map((token) => token.getAttribute('transform')).join());
      }
      return seen.size;
    });
  };
  expect(await places()).toBe(1);
});

test('at 320 pixels nothing in a figure scrolls the page sideways', { tag: '@firefox' }, async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  const figure = await openLesson(page);
  const parts = figure.getByRole('group', { name: 'More about this run' }).getByRole('button');
  for (const name of await parts.allInnerTexts()) {
    await open(figure, name);
    const width = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(width, `with ${name} open`).toBeLessThanOrEqual(320);
  }
});

test('with its former result under the new one, and with a long one, it still fits a low window', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('learn/bulkheads/');
  await ready(page);
  const figure = lessonFigure(page);
  const bottom = () => figure.evaluate((element) => element.getBoundingClientRect().bottom);
  await time(figure).press('End');
  await figure.getByRole('slider', { name: 'Workers' }).press('Home');
  await expect(figure.getByText(/^Before: /)).toBeVisible();
  await expect.poll(bottom).toBeLessThanOrEqual(650);
  await result(figure).evaluate((words) => words.append(' And so on, for more than a line of words in all.'));
  await expect.poll(bottom).toBeLessThanOrEqual(650);
});

for (const [slug, width, height] of [
  ['neither', 1280, 800],
  ['cap', 1024, 768],
] as const) {
  test(`on the whole screen (${width} × ${height}) all of it is there, large, and moved by a clicker`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`learn/${slug}/`);
    await ready(page);
    const figure = lessonFigure(page);
    await button(figure, 'Full screen').click();
    await expect(figure).toBeFocused();
    for (const one of [button(figure, 'Leave full screen'), button(figure, 'Play'), result(figure)]) {
      await expect(one).toBeInViewport({ ratio: 1 });
    }
    for (const node of await figure.locator('[data-spot=node]').all()) {
      await expect(node).toBeInViewport({ ratio: 1 });
    }
    await expect(time(figure)).toBeInViewport();
    const now = () => time(figure).getAttribute('aria-valuetext');
    const places = [await now()];
    await page.keyboard.press('PageDown');
    places.push(await now());
    // A slider that was dragged keeps the focus, and would take the key.
    const slider = figure.getByRole('group', { name: 'Make it fail' }).getByRole('slider').first();
    const stands = await slider.inputValue();
    await slider.focus();
    await page.keyboard.press('PageDown');
    places.push(await now());
    expect(new Set(places).size).toBe(3);
    await expect(slider).toHaveValue(stands);
    await page.keyboard.press('PageUp');
    expect(await now()).toBe(places[1]);
    await button(figure, 'Leave full screen').click();
    await expect(button(figure, 'Full screen')).toBeFocused();
    await expect(button(figure, 'Log')).toBeVisible();
  });
}

test('its legend opens by key, explains what is drawn without covering it, and goes with Escape', async ({
  page,
}) => {
  const figure = await openLesson(page);
  await time(figure).press('End');
  const legend = figure.getByRole('group', { name: 'What the lines mean' });
  for (const [width, height] of [
    [1366, 650],
    [1000, 800],
    [390, 844],
  ] as const) {
    await page.setViewportSize({ width, height });
    await button(figure, 'What the lines mean').press('Enter');
    await expect(legend).toContainText('What the server has done so far.');
    await expect(legend).toContainText('Charge. The tip is where');
    await expect(legend).not.toContainText('A lost message.');
    const lanes = figure.locator('[data-part="lanes"]');
    const [a, b] = [await legend.boundingBox(), await lanes.boundingBox()];
    const apart = a && b && (a.x + a.width <= b.x || a.y + a.height <= b.y || a.y >= b.y + b.height);
    expect(apart, `the legend beside the lanes at ${width} px`).toBe(true);
    await page.keyboard.press('Escape');
    await expect(legend).toBeHidden();
    await expect(button(figure, 'What the lines mean')).toBeFocused();
  }
});

test.describe('a link that is damaged or hostile', () => {
  const links = [
    '#s=v1.x',
    '#s=v9.HYy9CsMwDAbf5Zs9qMT5qV6ldDCxiLUoxXJLIeTdY7Ld3XAHfuBHgNimJjf6Kpaq7mCYaCtSEVCSlx7maZyWJ829eJOPg1',
    '#s=v1.<script>document.title="taken"</script>',
    `#s=v1.${'A'.repeat(100_000)}`,
  ];
  for (const [i, link] of links.entries()) {
    test(`gets a sentence and leaves progress alone, ${i + 1} of ${links.length}`, async ({ page }) => {
      await page.goto('learn/neither/');
      await ready(page);
      const bet = part(page, 'bet');
      await bet.getByRole('radio', { name: 'Once' }).check({ force: true });
      await button(bet, 'Guessing').click();
      await expect(bet.getByText(/^Your prediction is locked/)).toBeVisible();
      const stored = () => page.evaluate(() => JSON.stringify(localStorage));
      const before = await stored();
      expect(before).toContain('once');
      await page.goto(`lab/${link}`);
      await ready(page);
      await expect(page.getByText('That run cannot be shown')).toBeVisible();
      await expect(page.getByRole('figure').first()).toBeVisible();
      await expect(page).toHaveTitle(/^Lab/);
      expect(await stored()).toBe(before);
    });
  }
});
