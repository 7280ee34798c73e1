// Layout, puzzle and accessibility checks for every lesson.

import { readFileSync } from 'node:fs';
import type { Locator, ViewportSize } from '@playwright/test';
import { sample } from '../src/engine/sim/testing/sample.fixture';
import { button, getByPart, openEmbed, openLesson } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { feedback, readSolvedPuzzles, skipToResult, solvePuzzle } from './support/frame';
import { findCoveredControls, measureOverflow, watchControls } from './support/frame-layout';
import { pointerDriver } from './support/input-driver';
import { openArticle, openFolds, revealPuzzle, revealQuiz } from './support/lesson-puzzles';
import { lessonSlugs, listArticlePuzzleIds, sampleLessonVariants, sampleSlugs } from './support/lesson-slugs';
import { getBox } from './support/stage';
import { findClippedText, findOverlaps, findTruncatedLabels } from './support/text-layout';
import { selectTheme, themes } from './support/themes';

/** Returns all visible text smaller than 13 px. Runs in the page. */
function findSmallText(): string[] {
  const smallTexts: string[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { data, parentElement: parent } = walker.currentNode as Text;
    if (!parent?.checkVisibility({ visibilityProperty: true }) || !data.trim()) continue;
    // Skip visually hidden text, which is 1 px wide.
    if (parent.getBoundingClientRect().width < 2) continue;
    // A large stage gives its labels a smaller font, because it enlarges them.
    const scale = Math.max(1, (parent instanceof SVGGraphicsElement && parent.getScreenCTM()?.a) || 1);
    if (scale * Number.parseFloat(getComputedStyle(parent).fontSize) < 13) smallTexts.push(data.trim());
  }
  return smallTexts;
}

const PHONE = { width: 390, height: 844 };

/** Reports all of a lesson's layout problems in one run. */
const softExpect = expect.configure({ soft: true, timeout: 10_000 });

async function expectReadableText(frame: Locator, position: string): Promise<void> {
  const findProblems = async () =>
    (await Promise.all([findOverlaps(frame), findClippedText(frame), findTruncatedLabels(frame)])).flat();
  await softExpect.poll(findProblems, `unreadable text, ${position}`).toEqual([]);
}

test('findOverlaps detects overlapping text', async ({ page }) => {
  const frame = await openEmbed(page, 'idempotency-keys');
  expect(await findOverlaps(frame)).toEqual([]);
  await frame.evaluate((element) => {
    const title = element.querySelector('[data-part=headline]') as HTMLElement;
    const overlay = document.createElement('p');
    overlay.textContent = 'Laid over it';
    overlay.style.position = 'absolute';
    title.after(overlay);
    const [titleRect, overlayRect] = [title.getBoundingClientRect(), overlay.getBoundingClientRect()];
    overlay.style.translate = `${titleRect.left - overlayRect.left}px ${titleRect.top - overlayRect.top}px`;
  });
  const problems = await findOverlaps(frame);
  expect(problems).toContainEqual(expect.stringMatching(/^“.+” .* and “Laid over it”/));
});

test('findClippedText detects scrolling parts and clipped text', async ({ page }) => {
  const frame = await openEmbed(page, 'network-is-reliable');
  await frame.locator('[data-part=controls]').evaluate(({ style }) => {
    Object.assign(style, { height: '10px', minHeight: '0', overflow: 'auto' });
  });
  const problems = await findClippedText(frame);
  expect(problems).toContainEqual(expect.stringMatching(/^scrolls: /));
  expect(problems).toContain('cut off: Messages lost');
});

test('findTruncatedLabels detects overflowing labels', async ({ page }) => {
  const frame = await openEmbed(page, 'network-is-reliable');
  await frame
    .locator('[data-part=stage] text')
    .first()
    .evaluate((label) => {
      label.textContent = 'Long '.repeat(60);
    });
  expect(await findTruncatedLabels(frame)).toEqual([expect.stringMatching(/^overflows: Long/)]);
});

test('a snippet fits a phone, and Copy copies its code', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.setViewportSize(PHONE);
  await openLesson(page, 'neither');
  const snippet = getByPart(page, 'recap').locator('[data-kind=fix]');
  await snippet.getByRole('button', { name: /^Copy/ }).click();
  await expect(getByPart(snippet, 'status')).toHaveText('Copied.');
  const code = readFileSync(new URL('../lessons/neither/production/fixed.ts', import.meta.url), 'utf8');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(code);
  expect(await snippet.locator('pre').evaluate((pre) => pre.scrollWidth - pre.clientWidth)).toBe(0);
});

/** Also run in Firefox: the first lesson, and the one with the longest run. */
const FIREFOX_LESSONS = ['neither', 'cascading'];

const LOW_PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 650 };
const SIZES = [LOW_PHONE, LAPTOP, { width: 1440, height: 900 }, { width: 844, height: 390 }];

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

/** Each view of a brief has its own moves, and its board may scroll. So its rail must be in sight, and uncovered. */
async function expectUsableCards(frame: Locator, state: string): Promise<void> {
  softExpect(await findCoveredControls(frame), `controls of ${state}`).toEqual([]);
  softExpect(await findOverlaps(frame), `overlaps of ${state}`).toEqual([]);
  const { width, height } = frame.page().viewportSize() as ViewportSize;
  if (height < 500) return;
  if (width > LOW_PHONE.width) softExpect(await measureOverflow(frame), `overflow of ${state}`).toBe(0);
  const parts = frame.locator(
    '[data-part=prompt] > :not(:empty), [data-part=action], [data-part=controls] > *',
  );
  for (const part of await parts.all())
    await softExpect(part, `rail of ${state}`).toBeInViewport({ ratio: 0.99 });
}

/** Checks the opening before a fault and after one, on a phone and on a laptop. Returns its frame. */
async function expectReadableOpening(page: Page, slug: string): Promise<Locator> {
  await page.setViewportSize(LOW_PHONE);
  const frame = await openArticle(page, slug);
  async function checkAt(sizes: readonly ViewportSize[], state: string): Promise<void> {
    for (const size of sizes) {
      await page.setViewportSize(size);
      // A stage is drawn again in the frame after the one in which its size changed.
      await page.evaluate(
        () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
      );
      await expectReadableText(frame, `${state} at ${size.width} px`);
    }
  }
  await button(frame, 'Pause').click();
  await checkAt([LOW_PHONE, LAPTOP], 'while healthy');
  await frame.locator('[data-target][aria-label^="Crash "]').first().press('Enter');
  await skipToResult(frame);
  await checkAt([LAPTOP, LOW_PHONE], 'with a fault');
  return frame;
}

// Every run wins every puzzle in its article, at one size at least.
for (const [slug, size] of sampleLessonVariants(SIZES, SIZES.length)) {
  test(`lesson ${slug}: its puzzles fit the window, stay in place and are readable (${size.width} px)`, async ({
    page,
    axe,
  }) => {
    await page.setViewportSize(size);
    let startHeight = 0;
    let findMovedControls = async (): Promise<string[]> => [];
    await solveArticle(page, slug, async (frame, state) => {
      softExpect(
        await page.evaluate(() => document.documentElement.scrollWidth),
        `page width of ${state}`,
      ).toBeLessThanOrEqual(size.width);
      if ((await frame.getAttribute('data-kind')) === 'brief') return expectUsableCards(frame, state);
      const { height } = await getBox(getByPart(frame, 'stage-area'));
      if (/at its start|after the first attack/.test(state)) {
        startHeight = 0;
        findMovedControls = await watchControls(frame);
      }
      softExpect(await findMovedControls(), `controls of ${state}`).toEqual([]);
      // The lanes may have replaced the stage, even at the start.
      if (
        size.height > 500 &&
        (await frame.locator('[data-part=timeline]:not([data-expanded])').count()) > 0
      ) {
        startHeight ||= height;
        softExpect(Math.abs(height - startHeight), `resizing of the stage of ${state}`).toBeLessThan(2);
      }
      softExpect(await measureOverflow(frame), `overflow of ${state}`).toBe(0);
      await expectReadableText(frame, state);
    });
    await openFolds(page);
    softExpect(await page.evaluate(findSmallText), 'text smaller than 13 px').toEqual([]);
    if (size !== LAPTOP) return;
    await revealQuiz(page);
    // The dark theme only changes colours, which all lessons share.
    for (const theme of themes.filter((name) => name !== 'Dark' || sampleSlugs.includes(slug))) {
      await selectTheme(page, theme);
      await axe(`${slug}, after its puzzles, ${theme}`);
    }
  });
}

for (const slug of sample(lessonSlugs, 9))
  test(`lesson ${slug}: its opening is readable with a 24 px default font`, async ({ page }) => {
    const cdp = await page.context().newCDPSession(page);
    await cdp.send('Page.setFontSizes', { fontSizes: { standard: 24 } });
    await expectReadableOpening(page, slug);
    await expect(page.locator('html')).toHaveCSS('font-size', '24px');
  });

for (const slug of new Set([...FIREFOX_LESSONS, ...sample(lessonSlugs, 9)])) {
  const tag = FIREFOX_LESSONS.includes(slug) ? '@firefox' : [];
  test(`lesson ${slug}: its opening is readable from right to left`, { tag }, async ({ page }) => {
    await page.addInitScript(() => addEventListener('DOMContentLoaded', () => (document.dir = 'rtl')));
    await expect(feedback(await expectReadableOpening(page, slug))).toHaveCSS('direction', 'rtl');
  });
}
