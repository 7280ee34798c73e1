/**
 * Scrolls to where the lesson's figure can be seen whole. A comparison passes over the figure. If you ask for a run from
 * the text just above or below it, you would see only a part of that run.
 */

/** How far the text must move, in pixels, for `covers` to leave the figure to a part above or below them. */
export function wayOff(
  figure: { readonly top: number; readonly bottom: number },
  covers: readonly { readonly top: number; readonly bottom: number; readonly before: boolean }[],
): number {
  for (const { top, bottom, before } of covers) {
    if (bottom <= figure.top || top >= figure.bottom) continue;
    return before ? bottom - figure.top : top - figure.bottom;
  }
  return 0;
}

export function uncover(part: Element | null): void {
  const figure = document.querySelector('[data-lesson-figure] figure');
  if (!part || !figure) return;
  const covers = [...document.querySelectorAll('[data-wide]')].map((section) => {
    const { top, bottom } = section.getBoundingClientRect();
    const before = Boolean(section.compareDocumentPosition(part) & Node.DOCUMENT_POSITION_FOLLOWING);
    return { top, bottom, before };
  });
  const way = wayOff(figure.getBoundingClientRect(), covers);
  if (way !== 0) window.scrollBy({ top: way });
}
