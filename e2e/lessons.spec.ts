// Layout, story, puzzle and accessibility checks for every lesson.

import { readFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import {
  button,
  caption,
  getByPart,
  narrateUntil,
  openLesson,
  predictionOptions,
  restartNarration,
  resultLine,
  revealControls,
  revealIntroFigure,
  skipNarration,
  timeSlider,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { feedback, readSolvedPuzzles, skipToResult, solvePuzzle } from './support/frame';
import { pointerDriver } from './support/input-driver';
import { openArticle, revealPuzzle, revealQuiz } from './support/lesson-puzzles';
import { articleSlugs, listArticlePuzzleIds, sampleSlugs, storySlugs } from './support/lesson-slugs';
import { getBox } from './support/stage';
import { findClippedText, findOverlaps, findTruncatedLabels } from './support/text-layout';
import { selectTheme, themes } from './support/themes';

/** Windows with two columns: width, height and the least height of the stage. */
const DESKTOP_VIEWPORTS = [
  [1280, 800, 328],
  [1440, 900, 328],
  [1366, 650, 236],
] as const;

/** Returns sizes in CSS pixels, with the page scrolled to its top. Runs in the page. */
function measurePage() {
  scrollTo(0, 0);
  const getBottom = (selector: string) =>
    document.querySelector(selector)?.getBoundingClientRect().bottom ?? Number.POSITIVE_INFINITY;
  const sumHeights = (selector: string) =>
    [...document.querySelectorAll(selector)].reduce((sum, element) => sum + element.clientHeight, 0);
  return {
    width: document.documentElement.scrollWidth,
    descriptionBottom: getBottom('[data-part=intro] p'),
    figureBottom: getBottom('[data-lesson-figure] figure'),
    stageBottom: getBottom('[data-lesson-figure] [data-part=stage]'),
    stageHeight: sumHeights('[data-lesson-figure] [data-part=stage]'),
  };
}

async function expectFirstScreen(
  page: Page,
  [width, height, stageHeight]: (typeof DESKTOP_VIEWPORTS)[number],
): Promise<void> {
  const sizes = await page.evaluate(measurePage);
  expect(sizes.width, 'page width').toBeLessThanOrEqual(width);
  expect(sizes.descriptionBottom, 'bottom of the description').toBeLessThanOrEqual(height);
  expect(sizes.figureBottom, 'bottom of the figure').toBeLessThanOrEqual(height);
  expect(sizes.stageHeight, 'height of the stage').toBeGreaterThanOrEqual(stageHeight);
  expect(await page.evaluate(findSmallText), 'text smaller than 13 px').toEqual([]);
}

/** Returns all visible text smaller than 13 px. Runs in the page. */
function findSmallText(): string[] {
  const smallTexts: string[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { data, parentElement: parent } = walker.currentNode as Text;
    if (!parent?.checkVisibility({ visibilityProperty: true }) || !data.trim()) continue;
    // Skip visually hidden text, which is 1 px wide.
    if (parent.getBoundingClientRect().width < 2) continue;
    if (Number.parseFloat(getComputedStyle(parent).fontSize) < 13) smallTexts.push(data.trim());
  }
  return smallTexts;
}

const PHONE = { width: 390, height: 844 };

/** Checks the initial phone layout: the stage is on the first screen, and nothing overflows. */
async function expectPhoneLayout(page: Page): Promise<void> {
  const sizes = await page.evaluate(measurePage);
  expect(sizes.width, 'page width').toBeLessThanOrEqual(PHONE.width);
  expect(sizes.stageBottom, 'bottom of the stage').toBeLessThanOrEqual(PHONE.height);
  expect(sizes.figureBottom, 'bottom of the figure').toBeLessThanOrEqual(1.5 * PHONE.height);
  expect(await page.evaluate(findSmallText), 'text smaller than 13 px').toEqual([]);
}

/** Reports all of a lesson's layout problems in one run. */
const softExpect = expect.configure({ soft: true, timeout: 10_000 });

async function expectReadableText(figure: Locator, position: string): Promise<void> {
  const findProblems = async () =>
    (await Promise.all([findOverlaps(figure), findClippedText(figure), findTruncatedLabels(figure)])).flat();
  await softExpect.poll(findProblems, `unreadable text, ${position}`).toEqual([]);
}

/** Seeks to a fraction of the run's length, and waits until the figure shows it. */
async function seekToFraction(figure: Locator, fraction: number): Promise<void> {
  const slider = timeSlider(figure);
  await slider.fill(String(Math.round(fraction * Number(await slider.getAttribute('max')))));
  await expect(figure).not.toContainText('Running…');
}

test('findOverlaps detects overlapping text', async ({ page }) => {
  const figure = await openLesson(page, 'idempotency-keys');
  await skipNarration(figure);
  expect(await findOverlaps(figure)).toEqual([]);
  await figure.evaluate((element) => {
    const title = element.querySelector('[data-part=result] p') as HTMLElement;
    const overlay = document.createElement('p');
    overlay.textContent = 'Laid over it';
    overlay.style.position = 'absolute';
    title.after(overlay);
    const [titleRect, overlayRect] = [title.getBoundingClientRect(), overlay.getBoundingClientRect()];
    overlay.style.translate = `${titleRect.left - overlayRect.left}px ${titleRect.top - overlayRect.top}px`;
  });
  const problems = await findOverlaps(figure);
  expect(problems).toContainEqual(expect.stringMatching(/^“.+” .* and “Laid over it”/));
});

test('findClippedText detects scrolling parts and clipped text', async ({ page }) => {
  const figure = await openLesson(page, 'network-is-reliable');
  await revealControls(figure);
  await figure.locator('[data-part=primary-controls]').evaluate(({ style }) => {
    Object.assign(style, { height: '10px', minHeight: '0', overflow: 'auto' });
  });
  const problems = await findClippedText(figure);
  expect(problems).toContainEqual(expect.stringMatching(/^scrolls: /));
  expect(problems).toContain('cut off: Messages lost');
});

test('findTruncatedLabels detects overflowing labels', async ({ page }) => {
  const figure = await openLesson(page, 'network-is-reliable');
  await figure
    .locator('[data-part=stage] text')
    .first()
    .evaluate((label) => {
      label.textContent = 'Long '.repeat(60);
    });
  expect(await findTruncatedLabels(figure)).toEqual([expect.stringMatching(/^overflows: Long/)]);
});

test('a snippet fits a phone, and Copy copies its code', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.setViewportSize(PHONE);
  await openLesson(page, 'neither');
  const snippet = getByPart(page, 'recap').locator('[data-kind=fix]');
  await snippet.getByRole('button', { name: /^Copy/ }).click();
  await expect(snippet.getByRole('status')).toHaveText('Copied.');
  const code = readFileSync(new URL('../lessons/neither/production/fixed.ts', import.meta.url), 'utf8');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(code);
  expect(await snippet.locator('pre').evaluate((pre) => pre.scrollWidth - pre.clientWidth)).toBe(0);
});

/** Also run in Firefox: the first lesson, and the one with the longest run. */
const FIREFOX_LESSONS = ['neither', 'cascading'];

for (const slug of storySlugs) {
  const tag = FIREFOX_LESSONS.includes(slug) ? '@firefox' : [];
  test(`lesson ${slug}: layout, story and puzzles`, { tag }, async ({ page, axe }) => {
    await page.setViewportSize(PHONE);
    const figure = await openLesson(page, slug);
    await expect(figure.locator('[data-part=primary-controls]')).toBeVisible();
    await expectReadableText(figure, 'at the opening, on a phone');
    // Each size is checked in the middle and at the end of the run. Alternating the order halves the seeks.
    const fractions = [0.5, 1];
    let currentFraction: number | undefined;
    const checkRun = async (size: string) => {
      for (const fraction of fractions) {
        if (fraction !== currentFraction) await seekToFraction(figure, fraction);
        currentFraction = fraction;
        await expectReadableText(figure, `${100 * fraction} % into the run, ${size}`);
      }
      fractions.reverse();
    };
    await softExpect(() => expectPhoneLayout(page), 'on a phone').toPass({ timeout: 10_000 });
    await revealControls(figure);
    await checkRun('on a phone');
    for (const viewport of DESKTOP_VIEWPORTS) {
      const [width, height] = viewport;
      const size = `${width} × ${height}`;
      await page.setViewportSize({ width, height });
      await softExpect(() => expectFirstScreen(page, viewport), size).toPass({ timeout: 10_000 });
      await checkRun(size);
    }

    await test.step('the story holds at each step, in order', async () => {
      // With reduced motion, the story jumps from stop to stop.
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const storyFigure = await revealIntroFigure(page);
      const stepCount = await getByPart(page, 'narration-text').locator('ol > li').count();
      const getTime = async () => Number(await timeSlider(storyFigure).inputValue());
      const times: number[] = [];
      const input = pointerDriver(page);
      // The options take the place of their step's counter.
      await narrateUntil(storyFigure, predictionOptions(storyFigure), input);
      await predictionOptions(storyFigure).getByRole('button').first().click();
      await restartNarration(storyFigure, input);
      for (let step = 1; step <= stepCount; step++) {
        const counter = button(storyFigure, new RegExp(` ${step} of ${stepCount}$`));
        await narrateUntil(storyFigure, counter, input);
        expect(await getTime(), `step ${step} is later`).toBeGreaterThanOrEqual(times.at(-1) ?? 0);
        times.push(await getTime());
        await expect
          .poll(
            () => findOverlaps(storyFigure.locator('[data-part=stage]')),
            `overlapping text at step ${step}`,
          )
          .toEqual([]);
      }
      expect(new Set(times).size, 'distinct times in the story').toBeGreaterThan(1);
    });
    await test.step('the puzzles load', () => revealQuiz(page));
    await expect(resultLine(figure).or(caption(figure)).first()).not.toBeEmpty();

    // The dark theme only changes colours, which all lessons share.
    for (const theme of themes.filter((name) => name !== 'Dark' || sampleSlugs.includes(slug))) {
      await selectTheme(page, theme);
      await axe(`${slug}, after its story and puzzles, ${theme}`);
    }
  });
}

const LOW_PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 650 };

/** Wins each puzzle of an article as a new learner, and visits its frame at each step. */
async function solveArticle(
  page: Page,
  slug: string,
  visit: (frame: Locator, state: string) => Promise<void>,
): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openArticle(page, slug);
  for (const solved of await readSolvedPuzzles(slug)) {
    if (!listArticlePuzzleIds(slug).includes(solved.puzzle.id)) continue;
    const frame = await revealPuzzle(page, solved.puzzle.id);
    await solvePuzzle(frame, solved, pointerDriver(page), (state) => visit(frame, state));
  }
}

for (const slug of articleSlugs) {
  for (const size of [LOW_PHONE, LAPTOP, { width: 844, height: 390 }]) {
    test(`lesson ${slug}: its puzzles fit the window and are readable (${size.width} px)`, async ({
      page,
      axe,
    }) => {
      await page.setViewportSize(size);
      await solveArticle(page, slug, async (frame, state) => {
        softExpect((await getBox(frame)).height, `height of ${state}`).toBeLessThanOrEqual(size.height);
        softExpect(
          await page.evaluate(() => document.documentElement.scrollWidth),
          `page width of ${state}`,
        ).toBeLessThanOrEqual(size.width);
        await expectReadableText(frame, state);
      });
      softExpect(await page.evaluate(findSmallText), 'text smaller than 13 px').toEqual([]);
      if (size !== LAPTOP) return;
      await revealQuiz(page);
      for (const theme of themes) {
        await selectTheme(page, theme);
        await axe(`${slug}, after its puzzles, ${theme}`);
      }
    });
  }

  for (const size of [LOW_PHONE, LAPTOP]) {
    /** Checks the opening before a fault and after one. */
    const expectReadableOpening = async (page: Page) => {
      await page.setViewportSize(size);
      const frame = await openArticle(page, slug);
      await button(frame, 'Pause').click();
      await expectReadableText(frame, 'while healthy');
      await frame.locator('[data-target][aria-label^="Crash "]').first().press('Enter');
      await skipToResult(frame);
      await expectReadableText(frame, 'with a fault');
      return frame;
    };

    test(`lesson ${slug}: its opening is readable with a 24 px default font (${size.width} px)`, async ({
      page,
    }) => {
      const cdp = await page.context().newCDPSession(page);
      await cdp.send('Page.setFontSizes', { fontSizes: { standard: 24 } });
      await expectReadableOpening(page);
      await expect(page.locator('html')).toHaveCSS('font-size', '24px');
    });

    const tag = FIREFOX_LESSONS.includes(slug) ? '@firefox' : [];
    test(`lesson ${slug}: its opening is readable from right to left (${size.width} px)`, { tag }, async ({
      page,
    }) => {
      await page.addInitScript(() => addEventListener('DOMContentLoaded', () => (document.dir = 'rtl')));
      await expect(feedback(await expectReadableOpening(page))).toHaveCSS('direction', 'rtl');
    });
  }
}
