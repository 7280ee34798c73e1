// Finds what a figure hides from its reader: parts that scroll, and words that their box cuts off.
// Leaves out words in drawings, which the timeline uncovers as the run goes on.
import type { Locator } from '@playwright/test';

/** Runs in the page. */
function hidden(root: Element): string[] {
  /** A line of text is higher than its letters. */
  const SLACK = 3;
  const found: string[] = [];
  for (const box of [root, ...root.querySelectorAll('*')]) {
    if (!(box instanceof HTMLElement) || box.clientWidth < 2) continue;
    const { overflow } = getComputedStyle(box);
    if (overflow === 'visible') continue;
    const more = Math.max(box.scrollWidth - box.clientWidth, box.scrollHeight - box.clientHeight);
    if (/auto|scroll/.test(overflow) && more > 1) found.push(`scrolls: ${box.innerText.slice(0, 40)}`);
    const { left, top, right, bottom } = box.getBoundingClientRect();
    const texts = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { parentElement: place, data } = texts.currentNode as Text;
      if (!data.trim() || !place?.checkVisibility({ visibilityProperty: true })) continue;
      if (place.closest('svg, .visually-hidden') || place.offsetWidth < 2) continue;
      const range = document.createRange();
      range.selectNodeContents(texts.currentNode);
      const words = range.getBoundingClientRect();
      const aside = Math.max(left - words.left, words.right - right) > 1;
      if (aside || Math.max(top - words.top, words.bottom - bottom) > SLACK) found.push(`cut off: ${data}`);
    }
  }
  return found;
}

export const cutOffIn = (place: Locator): Promise<string[]> => place.evaluate(hidden);
