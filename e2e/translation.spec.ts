// The same actions must produce the same text with and without a translator.

import {
  button,
  expectEnded,
  labFrame,
  openCoursePage,
  openTab,
  playhead,
  waitForPage,
} from './support/actions';
import { expect, test } from './support/fixtures';
import { feedback } from './support/frame';
import { pointerDriver } from './support/input-driver';
import { openArticle, openingFrame, revealPuzzle, solveFirstPuzzle } from './support/lesson-puzzles';
import { answerCorrectly, answerIncorrectly } from './support/quiz';
import { nodeTarget } from './support/stage';
import {
  expectTranslatedJourney,
  installTranslator,
  type PageAction,
  press,
  readText,
  STRATEGIES,
  visit,
} from './support/translator';

const seek =
  (key: 'Home' | 'End'): PageAction =>
  (page) =>
    playhead(page.locator('main')).first().press(key);

const journeys: Record<string, PageAction[]> = {
  lesson: [
    visit('learn/neither/'),
    press('Crash payment'),
    press('Hint'),
    press('Restart payment'),
    (page) => solveFirstPuzzle(page, pointerDriver(page)),
    async (page) => button(await revealPuzzle(page, 'get-a-receipt'), 'Wait 1 s').click(),
    press('Ask again'),
  ],
  embed: [
    visit('embed/network-is-reliable/'),
    press('Play'),
    seek('End'),
    (page) => labFrame(page).getByRole('slider', { name: 'Messages lost' }).press('Home'),
    press('Crash Sam'),
    press('Restart Sam'),
  ],
  quiz: [
    visit('learn/neither/'),
    (page) => answerIncorrectly(page, pointerDriver(page)),
    (page) => answerCorrectly(page, pointerDriver(page)),
    press('Next question'),
  ],
  'lab and navigation': [
    visit('lab/'),
    (page) => page.locator('[href="#scenario=neither"]').click(),
    (page) => openTab(labFrame(page), 'Events'),
    seek('End'),
    seek('Home'),
    async (page) => {
      await page.goto('lab/#scenario=raft-3');
      await nodeTarget(labFrame(page), 'S1').waitFor();
    },
    seek('End'),
    async (page) => {
      await openCoursePage(page);
      await page.waitForURL(/course\/$/);
    },
  ],
};

for (const [name, steps] of Object.entries(journeys)) {
  for (const strategy of STRATEGIES) {
    const tag = strategy === 'wrap' && name === 'lesson' ? '@slow' : [];
    test(`${name}: text stays current under a translator (${strategy})`, { tag }, async ({
      page,
      browser,
    }) => {
      await expectTranslatedJourney(page, browser, strategy, steps);
    });
  }
}

test('translates a new result again and leaves other translations in place', async ({ page }) => {
  await page.addInitScript(installTranslator, 'wrap' as const);
  await visit('learn/neither/')(page);
  const heading = await page.locator('main h1 font').elementHandle();
  await solveFirstPuzzle(page, pointerDriver(page));
  await expect(feedback(openingFrame(page)).locator('[data-part=headline] font').first()).toContainText(
    'You win',
  );
  expect(await heading?.evaluate((node) => node.isConnected)).toBe(true);
});

test('hydrates a translated puzzle whose cards load later', async ({ page }) => {
  // The fixtures fail this test if React reports a mismatch.
  await page.addInitScript(installTranslator, 'wrap' as const);
  await visit('play/charge-once/')(page);
  await expect(page.locator('[data-card] font').first()).toBeVisible();
});

test('hydrates sentences whose text and inline elements were reordered', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expectEnded(await openArticle(page, 'neither'));
  const original = await readText(page);
  await page.addInitScript(() =>
    addEventListener('DOMContentLoaded', () => {
      // A picture is not hydrated: it is replaced as a whole when it nears the window.
      for (const p of document.querySelectorAll('main p:not([data-picture] p)')) {
        const children = [...p.childNodes];
        if (children.some((child) => child instanceof Text)) p.replaceChildren(...children.reverse());
      }
    }),
  );
  await page.reload();
  await waitForPage(page);
  await expect.poll(() => readText(page)).toEqual(original);
});
