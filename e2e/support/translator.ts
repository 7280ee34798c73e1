import type { Browser } from '@playwright/test';
import { button, waitForPage } from './actions';
import { expect, type Page } from './fixtures';

export const STRATEGIES = ['wrap', 'merge', 'edit'] as const;
type Strategy = (typeof STRATEGIES)[number];

/**
 * Runs in the page, from before hydration on. Changes text nodes as translators do, and marks what it has translated
 * with a zero-width space, so that the text differs for React but locators still match.
 */
export function installTranslator(strategy: Strategy): void {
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

export type PageAction = (page: Page) => Promise<unknown>;

export const visit =
  (path: string): PageAction =>
  async (page) => {
    await page.goto(path);
    await waitForPage(page);
  };
export const press =
  (name: string): PageAction =>
  (page) =>
    button(page, name).first().click();

export const readText = async (page: Page) =>
  (await page.locator('main').innerText())
    .replaceAll('\u200b', '')
    .replace(/\s+/g, ' ')
    .split(/(?<=\.) /);

/** Takes the steps with and without a translator, and compares the text after each. */
export async function expectTranslatedJourney(
  page: Page,
  browser: Browser,
  strategy: Strategy,
  steps: readonly PageAction[],
): Promise<void> {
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
}
