// Every kind of puzzle and picture, with forced colours and at 200 % zoom.

import type { Locator } from '@playwright/test';
import { button, getByPart, openLesson, waitForPage } from './support/actions';
import { findBlanks } from './support/find-blanks';
import { expect, type Page, test } from './support/fixtures';
import { puzzleSlider, readSolvedPuzzles, solvePuzzle } from './support/frame';
import { openArticle, openFolds, revealPuzzle, revealQuiz } from './support/lesson-puzzles';
import { pictureSlugByKind } from './support/lesson-slugs';
import { findLayoutProblems } from './support/picture-layout';

/** What 200 % zoom leaves of a laptop's window, or a small phone on its side. */
const ZOOMED = { width: 667, height: 320 };
/** The same for a window of 1024 × 768, where a frame has one column and can't fit. */
const ZOOMED_NARROW = { width: 512, height: 384 };

const softExpect = expect.configure({ soft: true, timeout: 10_000 });

async function openPanel(page: Page, path: string): Promise<Locator> {
  await page.goto(path);
  await waitForPage(page);
  return getByPart(page, 'panel');
}

async function maximizeOpening(page: Page, slug: string): Promise<Locator> {
  const frame = await openArticle(page, slug);
  await puzzleSlider(frame).press('End');
  return frame;
}

/** Each plays up to a verdict, and returns its panel. */
const PLAYS: Record<string, (page: Page) => Promise<Locator>> = {
  'a Live puzzle with a timeline': (page) => maximizeOpening(page, 'neither'),
  'a Live puzzle with a chart': (page) => maximizeOpening(page, 'retries'),
  'a Defend': async (page) => {
    await openLesson(page, 'cap');
    const frame = await revealPuzzle(page, 'answer-bob');
    await button(frame, 'Pay Bob').click();
    return frame;
  },
  'a Break': async (page) => {
    await openLesson(page, 'cap');
    const frame = await revealPuzzle(page, 'majority');
    for (const solved of await readSolvedPuzzles('cap'))
      if (solved.puzzle.id === 'majority') await solvePuzzle(frame, solved);
    return frame;
  },
  'a question': async (page) => {
    await openLesson(page, 'neither');
    const panel = await revealQuiz(page);
    await panel.locator('[data-option=zero]').click();
    return panel;
  },
  'a brief': async (page) => {
    const frame = await openPanel(page, 'play/ship-every-order/');
    await button(frame, 'Attack').click();
    return frame;
  },
  'a dare': async (page) => {
    const panel = await openPanel(page, 'dare/gym-membership/');
    for (const name of ['Broken', /^Nora: send/, /^Gym: read/, /^Gym: send/, 'Fail: Gym']) {
      await expect(panel.locator('[aria-busy=true]')).toHaveCount(0);
      await button(panel, name).press('Enter');
    }
    await page.getByRole('menuitem', { name: 'Crash before this step' }).press('Enter');
    await expect(panel.locator('[aria-busy=true]')).toHaveCount(0);
    await button(panel, 'Let the rest run').press('Enter');
    return panel;
  },
};

async function expectNoSideScroll(page: Page): Promise<void> {
  softExpect(
    await page.evaluate(() => document.documentElement.scrollWidth - innerWidth),
  ).toBeLessThanOrEqual(0);
}

async function expectNoBlanks(scope: Locator): Promise<void> {
  await scope.page().setViewportSize({ width: 1000, height: 1000 });
  for (const colorScheme of ['light', 'dark'] as const) {
    await scope.page().emulateMedia({ forcedColors: 'active', colorScheme });
    await softExpect.poll(() => findBlanks(scope), `blank in ${colorScheme} forced colours`).toEqual([]);
  }
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

for (const [kind, play] of Object.entries(PLAYS))
  for (const viewport of [ZOOMED, ZOOMED_NARROW])
    test(`${kind} shows its verdict at ${viewport.width} × ${viewport.height}, and keeps the focus`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      const panel = await play(page);
      await expect(panel).toHaveAttribute('data-tone');
      await softExpect(getByPart(panel, kind === 'a question' ? 'feedback' : 'headline')).toBeInViewport({
        ratio: 0.95,
      });
      await softExpect(panel.locator(':focus')).toHaveCount(1);
      await expectNoSideScroll(page);
      if (viewport === ZOOMED) await expectNoBlanks(panel);
    });

for (const [kind, slug] of pictureSlugByKind)
  test(`a ${kind} picture is readable at 200 % zoom, and with forced colours`, async ({ page }) => {
    await page.setViewportSize(ZOOMED);
    await openLesson(page, slug);
    await openFolds(page);
    const picture = page.locator(`[data-picture]:has(> * > [data-kind=${kind}])`).first();
    await picture.evaluate((element) => element.scrollIntoView());
    await expect(picture).toHaveAttribute('data-awake');
    softExpect(await picture.evaluate(findLayoutProblems)).toEqual([]);
    await expectNoSideScroll(page);
    const panel = getByPart(picture, 'panel');
    for (const control of await panel
      .locator('[role=slider], input, button:enabled')
      .filter({ visible: true })
      .first()
      .all()) {
      await control.press('ArrowRight');
      await softExpect(getByPart(picture, 'verdict')).toBeInViewport({ ratio: 0.95 });
    }
    await expectNoBlanks(panel);
  });

test('findBlanks detects what the browser’s own forced colours would blank', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  const frame = await openArticle(page, 'cap');
  expect(await findBlanks(frame)).toEqual([]);
  await frame.evaluate((element) => {
    const bar = Object.assign(document.createElement('div'), { className: 'bar' });
    Object.assign(element.appendChild(bar).style, { height: '5px', background: 'teal' });
    for (const { style } of element.querySelectorAll<HTMLElement>('*'))
      style.setProperty('forced-color-adjust', 'auto');
  });
  expect(await findBlanks(frame)).toEqual(expect.arrayContaining(['text: Goal', 'shape: bar']));
});

test('the timeline’s canvas follows forced colours', async ({ page }) => {
  const frame = await maximizeOpening(page, 'retries');
  const readStroke = () =>
    frame
      .locator('canvas')
      .last()
      .evaluate((canvas: HTMLCanvasElement) => canvas.getContext('2d')?.strokeStyle);
  // The last line drawn is the playhead, in the colour of text.
  for (const [colorScheme, ink] of [
    ['light', '#000000'],
    ['dark', '#ffffff'],
  ] as const) {
    await page.emulateMedia({ forcedColors: 'active', colorScheme });
    await softExpect.poll(readStroke).toBe(ink);
  }
});

test('a verdict does not pull back a reader who has scrolled on', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openLesson(page, 'cap');
  const frame = await revealPuzzle(page, 'answer-bob');
  await button(frame, 'Pay Bob').click();
  await revealQuiz(page);
  await expect(frame).toHaveAttribute('data-tone');
  await expect(frame).not.toBeInViewport();
});

for (const fate of ['removed', 'hidden', 'disabled', 'inert'])
  test(`a control that becomes ${fate} leaves the focus with its parent`, { tag: '@firefox' }, async ({
    page,
  }) => {
    await openPanel(page, 'about/');
    const parent = page.locator('main p').first();
    await parent.evaluate((element, fate) => {
      const control = element.appendChild(document.createElement('button'));
      control.focus();
      if (fate === 'removed') control.remove();
      else control.toggleAttribute(fate);
    }, fate);
    await expect(parent).toBeFocused();
    await page.keyboard.press('Tab');
    await expect(parent).not.toHaveAttribute('tabindex');
  });
