import { unfold } from '#/web/router/scroll-restoration';
import { findMatchingWords, findWords } from './search-words';

const BLOCKS = 'h2, h3, p, li, dl, dd, pre, tr, figcaption';

/**
 * Scrolls to a passage of the page, and highlights its matching words. Does nothing if the passage is not on the
 * screen, as a later quiz question is not: the router has then scrolled to its section.
 */
export function revealPassage({
  text,
  words,
}: {
  readonly text: string;
  readonly words: readonly string[];
}): void {
  globalThis.CSS?.highlights?.delete('search');
  const wanted = findWords(text).map(({ word }) => word);
  const candidates = [...document.querySelectorAll<HTMLElement>(`main :is(${BLOCKS})`)].filter((element) => {
    // Text in neighbouring elements may run together.
    const content = element.textContent.toLowerCase().replace(/['’ -]/g, '');
    return wanted.length > 0 && wanted.every((word) => content.includes(word));
  });
  const [block] = candidates.toSorted((a, b) => a.textContent.length - b.textContent.length);
  if (!block) return;
  unfold(block);
  if (block.getBoundingClientRect().bottom > innerHeight) block.scrollIntoView({ block: 'center' });

  const ranges: Range[] = [];
  const walker = document.createTreeWalker(block, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode())
    for (const { start, end } of findMatchingWords(node.textContent ?? '', words)) {
      const range = new Range();
      range.setStart(node, start);
      range.setEnd(node, end);
      ranges.push(range);
    }
  globalThis.CSS?.highlights?.set('search', new Highlight(...ranges));
}
