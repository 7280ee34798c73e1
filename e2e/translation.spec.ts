// The same actions must produce the same text with and without a translator.

import { modelButton, waitForCheck } from '../src/side-tools/history-checker/e2e/history-lab';
import {
  button,
  expectEnded,
  firstFigure,
  openCoursePage,
  openPanel,
  timeSlider,
  waitForPage,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { feedback } from './support/frame';
import { pointerDriver } from './support/input-driver';
import { openArticle, openingFrame, revealPuzzle, solveFirstPuzzle } from './support/lesson-puzzles';
import { answerCorrectly, answerIncorrectly } from './support/quiz';

type Strategy = 'wrap' | 'merge' | 'edit';

/**
 * Runs in the page, from before hydration on. Changes text nodes as translators do, and marks what it has translated
 * with a zero-width space, so that the text differs for React but locators still match.
 */
function installTranslator(strategy: Strategy): void {
  const MARK = '\u200b';
  const createFontElement = (text: string) =>
    Object.assign(document.createElement('font'), { textContent: text + MARK });
  const translate = {
    wrap: (text: Text) => text.replaceWith(createFontElement(text.data)),
    // Joins adjacent text nodes and splits them elsewhere, with the same DOM methods that React uses.
    merge(text: Text) {
      const parent = text.parentElement as Element;
      const wrapper = parent.insertBefore(createFontElement(''), text);
      let sentence = '';
      while (wrapper.nextSibling instanceof Text) sentence += parent.removeChild(wrapper.nextSibling).data;
      wrapper.append(...sentence.split(/(?= )/).map(createFontElement));
    },
    edit(text: Text) {
      text.data += MARK;
      text.parentNode?.normalize();
    },
  }[strategy];
  function translatePage(): void {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts: Text[] = [];
    while (walker.nextNode()) texts.push(walker.currentNode as Text);
    for (const text of texts) {
      if (!text.isConnected || !text.data.trim() || text.data.includes(MARK)) continue;
      if (!text.parentElement?.closest('font, script, noscript, svg, code, textarea, option, [translate=no]'))
        translate(text);
    }
  }
  addEventListener('DOMContentLoaded', () => {
    translatePage();
    setInterval(translatePage, 50);
  });
}

type Step = (page: Page) => Promise<unknown>;

const visit =
  (path: string): Step =>
  async (page) => {
    await page.goto(path);
    await waitForPage(page);
  };
const press =
  (name: string): Step =>
  (page) =>
    button(page, name).first().click();
const seek =
  (key: 'Home' | 'End'): Step =>
  (page) =>
    timeSlider(page.locator('main')).first().press(key);

const journeys: Record<string, Step[]> = {
  lesson: [
    visit('learn/neither/'),
    press('Crash payment'),
    press('Hint'),
    press('Restart payment'),
    (page) => solveFirstPuzzle(page, pointerDriver(page)),
    async (page) => button(await revealPuzzle(page, 'get-a-receipt'), 'Wait 1 s').click(),
    press('Ask again'),
  ],
  figure: [
    visit('embed/network-is-reliable/'),
    press('Play'),
    seek('End'),
    (page) => firstFigure(page).getByRole('slider', { name: 'Messages lost' }).press('Home'),
    press('Crash Sam'),
    press('Restart Sam'),
  ],
  quiz: [
    visit('learn/neither/'),
    (page) => answerIncorrectly(page, pointerDriver(page)),
    (page) => answerCorrectly(page, pointerDriver(page)),
    press('Next question'),
  ],
  history: [
    visit('history/'),
    (page) => modelButton(page, 'sequential').click(),
    (page) => press('Add operation')(page).then(() => waitForCheck(page)),
    (page) => press('Undo')(page).then(() => waitForCheck(page)),
  ],
  'lab and navigation': [
    visit('lab/'),
    (page) => page.locator('[href="#scenario=neither"]').click(),
    (page) => openPanel(page.getByRole('figure').first(), 'Events'),
    seek('End'),
    seek('Home'),
    async (page) => {
      await page.goto('lab/#scenario=raft-three');
      await page.getByRole('figure', { name: 'Raft on three servers' }).waitFor();
    },
    seek('End'),
    async (page) => {
      await openCoursePage(page);
      await page.waitForURL(/course\/$/);
    },
  ],
  fuzz: [
    visit('chaos/'),
    press('Search for a run that breaks it'),
    press('See the moment it breaks'),
    (page) => page.getByLabel('Bug', { exact: true }).selectOption('none'),
  ],
};

const readText = async (page: Page) =>
  (await page.locator('main').innerText())
    .replaceAll('\u200b', '')
    .replace(/\s+/g, ' ')
    .split(/(?<=\.) /);

for (const [name, steps] of Object.entries(journeys)) {
  for (const strategy of ['wrap', 'merge', 'edit'] as const) {
    const tag = strategy === 'wrap' && name === 'lesson' ? '@slow' : [];
    test(`${name}: text stays current under a translator (${strategy})`, { tag }, async ({
      page,
      browser,
    }) => {
      // A separate context, so that the two pages don't share progress.
      const untranslatedPage = await browser.newPage({ reducedMotion: 'reduce', serviceWorkers: 'block' });
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.addInitScript(installTranslator, strategy);
      // Both pages must shuffle the options of questions in the same way.
      for (const target of [page, untranslatedPage])
        await target.addInitScript(() => {
          if (location.protocol === 'http:') localStorage.setItem('faultline.shuffle-seed', 'learner');
        });
      try {
        for (const [index, step] of steps.entries()) {
          await Promise.all([step(untranslatedPage), step(page)]);
          await expect.poll(() => page.locator('main h1').textContent()).toContain('\u200b');
          await expect(async () => {
            expect(await readText(page), `after step ${index + 1}`).toEqual(await readText(untranslatedPage));
          }).toPass({ timeout: 60_000 });
        }
      } finally {
        await untranslatedPage.close();
      }
    });
  }
}

test('translates a new result again and leaves other translations in place', async ({ page }) => {
  await page.addInitScript(installTranslator, 'wrap' as const);
  await visit('learn/neither/')(page);
  const heading = await page.locator('main h1 font').elementHandle();
  await solveFirstPuzzle(page, pointerDriver(page));
  await expect(feedback(openingFrame(page)).locator('font').first()).toContainText('You win');
  expect(await heading?.evaluate((node) => node.isConnected)).toBe(true);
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
