// What every lesson promises, asked of every lesson there is: the first screen holds its point, its figure and the result;
// each slider in front changes what the run comes to; the story moves text and run together; nothing sticks out, and no words
// lie over others.

import type { Locator } from '@playwright/test';
import { cutOffIn } from './support/cut-off';
import { expect, type Page, test } from './support/fixtures';
import { lessonSlugs } from './support/lesson-slugs';
import { overlapsIn } from './support/overlaps';
import { button, openLesson, part, result, time } from './support/steps';
import { choose, themes } from './support/themes';

const bottom = async (one: Locator): Promise<number> => {
  const box = await one.boundingBox();
  return box ? box.y + box.height : Number.POSITIVE_INFINITY;
};

/** The smallest screens that a laptop has today, and a phone. */
const screens = [
  [1280, 800],
  [1366, 650],
] as const;

async function hasEverything(page: Page, figure: Locator, height: number): Promise<void> {
  await page.evaluate(() => scrollTo(0, 0));
  expect(await bottom(page.locator('main h1'))).toBeLessThan(height);
  await expect(page.locator('main .dek'), 'the main idea').toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(tooSmall), 'letters under 13 pixels').toEqual([]);
  expect(await bottom(figure), 'the whole figure').toBeLessThanOrEqual(height);
  await expect(button(figure, 'Play')).toBeInViewport({ ratio: 1 });
  await expect(result(figure)).toBeInViewport({ ratio: 1 });
  const front = figure.getByRole('group', { name: 'Make it fail' });
  const controls = front.getByRole('slider').or(front.getByRole('combobox')).or(front.getByRole('switch'));
  const all = controls
    .or(front.getByRole('radiogroup'))
    .or(front.getByRole('group'))
    .or(front.getByRole('button'));
  expect(await all.count(), 'things that make it fail').toBeGreaterThanOrEqual(2);
}

const wide = (page: Page): Promise<number> => page.evaluate(() => document.documentElement.scrollWidth);

/** Words in letters that are too small to read, anywhere on the page. Runs in the page. */
function tooSmall(): string[] {
  const words: string[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { data, parentElement: place } = walker.currentNode as Text;
    if (!place?.checkVisibility({ visibilityProperty: true }) || !data.trim()) continue;
    // What only a screen reader gets is a pixel wide.
    if (place.getBoundingClientRect().width < 2) continue;
    if (Number.parseFloat(getComputedStyle(place).fontSize) < 13) words.push(data.trim());
  }
  return words;
}

const PHONE = { width: 390, height: 844 };

/** Before anything is answered: the figure is near, Play stays in sight, and the page has an end. */
async function fitsAPhone(page: Page, figure: Locator): Promise<void> {
  await expect(button(figure, 'Play')).toBeInViewport({ ratio: 1 });
  expect(await bottom(figure), 'a screen and a half').toBeLessThanOrEqual(1.5 * PHONE.height);
  expect(await wide(page)).toBeLessThanOrEqual(PHONE.width);
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(9000);
  expect(await page.evaluate(tooSmall), 'letters under 13 pixels').toEqual([]);
}

/** At the opening, in the middle of the run and at its end. Nothing in `whole` may scroll or be cut off. */
async function keepsWordsApart(figure: Locator, whole = figure): Promise<void> {
  const slider = time(figure);
  for (const share of [0, 0.5, 1]) {
    const end = Number(await slider.getAttribute('max'));
    await slider.fill(String(Math.round(share * end)));
    await expect
      .poll(
        async () => [...(await overlapsIn(figure)), ...(await cutOffIn(whole))],
        `words that can’t be read, ${100 * share} % into the run`,
      )
      .toEqual([]);
  }
  await slider.fill('0');
}

test('words over other words are found, and so is a line through them', async ({ page }) => {
  const figure = await openLesson(page, 'neither');
  expect(await overlapsIn(figure)).toEqual([]);
  await figure.evaluate((element) => {
    const title = element.querySelector('[data-part=result] p') as HTMLElement;
    const over = document.createElement('p');
    over.textContent = 'Laid over it';
    over.style.position = 'absolute';
    title.after(over);
    const [below, above] = [title.getBoundingClientRect(), over.getBoundingClientRect()];
    over.style.translate = `${below.left - above.left}px ${below.top - above.top}px`;
    const name = element.querySelector('[data-part=lanes] text') as SVGTextElement;
    const line = element.querySelector('[data-now]') as SVGPathElement;
    line.setAttribute('transform', 'translate(20 0)');
    name.parentElement?.append(line);
  });
  const found = await overlapsIn(figure);
  expect(found).toContainEqual(expect.stringMatching(/^“.+” .* and “Laid over it”/));
  expect(found).toContainEqual(expect.stringMatching(/^“Browser”.* and the line of now/));
});

test('a part that scrolls is found, and so are words that are cut off', async ({ page }) => {
  const figure = await openLesson(page, 'neither');
  await figure.locator('[data-part=front]').evaluate(({ style }) => {
    Object.assign(style, { height: '20px', minHeight: '0', overflow: 'auto' });
  });
  const found = await cutOffIn(figure);
  expect(found).toContainEqual(expect.stringMatching(/^scrolls: Make it fail/));
  expect(found).toContain('cut off: Timeout');
});

test('End goes to the end of the time axis, and not to what happens after it', async ({ page }) => {
  const figure = await openLesson(page, 'linearizability');
  await time(figure).press('End');
  await expect(figure).toContainText('60 ms, the end');
});

test('a world that the text places comes into the figure, and leaves the opening run alone', async ({
  page,
}) => {
  const figure = await openLesson(page, 'neither');
  const delay = figure.getByRole('slider', { name: 'Network delay' });
  await part(page, 'world').evaluate((text) => text.scrollIntoView({ block: 'center' }));
  await expect(delay).toHaveValue('150');
  await page.evaluate(() => scrollTo(0, 0));
  await expect(delay).toHaveValue('50');
});

/** Two of them are asked of both browsers: the first one, and the one with the longest run. */
const inBoth = ['neither', 'cascading'];

for (const slug of lessonSlugs) {
  const tag = inBoth.includes(slug) ? '@firefox' : [];
  test(`lesson ${slug}: on a phone, its first screen, its story`, { tag }, async ({ page, axe }) => {
    await page.setViewportSize(PHONE);
    const figure = await openLesson(page, slug);
    await test.step('on a phone', async () => {
      await expect(async () => fitsAPhone(page, figure)).toPass({ timeout: 10_000 });
      // The row of tabs is swiped on a phone.
      await keepsWordsApart(figure, figure.locator('[data-part=front]'));
    });
    for (const [width, height] of screens) {
      await test.step(`${width} × ${height}`, async () => {
        await page.setViewportSize({ width, height });
        await expect(async () => hasEverything(page, figure, height)).toPass({ timeout: 10_000 });
        expect(await wide(page)).toBeLessThanOrEqual(width);
        await keepsWordsApart(figure);
      });
    }

    await test.step('Next moves text and run', async () => {
      // With motion turned off, it is at the next step at once.
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const story = part(page, 'beats').getByRole('region', { name: 'The run, step by step' });
      const steps = story.getByRole('listitem');
      const now = async () => Number(await time(figure).inputValue());
      const moments: number[] = [];
      for (let step = 0; step < (await steps.count()); step++) {
        await button(story, 'Next').click();
        await expect(story).toContainText(`Step ${step + 1} of ${await steps.count()}`);
        await expect(steps.nth(step).getByRole('paragraph')).toBeVisible();
        // A long run is not there in one frame.
        await expect.poll(now, `step ${step + 1} is later`).toBeGreaterThanOrEqual(moments.at(-1) ?? 0);
        moments.push(await now());
        await expect.poll(() => overlapsIn(figure), `words at step ${step + 1}`).toEqual([]);
      }
      expect(new Set(moments).size, 'moments that the story shows').toBeGreaterThan(1);
    });
    await test.step('a comparison opens with both results', async () => {
      for (const runs of await page.locator('[data-part=twin]').all()) {
        await runs.scrollIntoViewIfNeeded();
        const results = runs.locator('[data-part=result]');
        await expect(results).toHaveCount(2);
        expect((await runs.boundingBox())?.height, 'on one screen').toBeLessThanOrEqual(800);
        for (const one of await results.all()) await expect(result(one.locator('..'))).toHaveText(/[^…]$/);
        for (const size of [PHONE, { width: 1366, height: 650 }]) {
          await page.setViewportSize(size);
          await expect.poll(() => overlapsIn(runs), `words in a comparison, ${size.width} wide`).toEqual([]);
        }
      }
    });
    await test.step('the run of the challenge', async () => {
      await part(page, 'puzzle').getByRole('button', { name: 'Go to the figure' }).press('Enter');
      await expect(figure.locator('[data-part=play] button').first()).toBeFocused();
      await time(figure).press('End');
      await expect(figure).toContainText('the end');
      await expect.poll(() => overlapsIn(figure)).toEqual([]);
    });
    await expect(result(figure)).not.toBeEmpty();

    for (const theme of themes) {
      await choose(page, theme);
      await axe(`${slug}, after its story and challenge, ${theme}`);
    }
  });
}
