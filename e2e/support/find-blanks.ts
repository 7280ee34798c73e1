import type { Locator } from '@playwright/test';

/**
 * Lists the texts that a screenshot shows without contrast, and the bars and dots that have only the page's colour.
 * Styles can't tell the former, because forced colours paint plates behind text. It can't see into a canvas.
 */
export async function findBlanks(scope: Locator): Promise<string[]> {
  const png = (await scope.screenshot({ animations: 'disabled', scale: 'css' })).toString('base64');
  return scope.evaluate(async (root, png) => {
    const MIN_BRIGHTNESS_RANGE = 80;
    const image = await createImageBitmap(
      new Blob([Uint8Array.from(atob(png), (char) => char.charCodeAt(0))]),
    );
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
    if (!context) throw new Error('No canvas.');
    context.drawImage(image, 0, 0);
    const origin = root.getBoundingClientRect();

    /** Looks at the middle of a box, clear of any border around it. */
    const isFlat = (box: DOMRect): boolean => {
      const [left, top] = [box.left - origin.left + 2, box.top - origin.top + box.height / 4];
      const { data } = context.getImageData(left, top, box.width - 3, box.height / 2);
      const greens = data.filter((_, i) => i % 4 === 1).sort();
      return (greens.at(-1) ?? 0) - (greens[0] ?? 0) < MIN_BRIGHTNESS_RANGE;
    };

    const isBlankText = (node: Node): boolean => {
      if (!(node instanceof Text) || !/\w\w|\d/.test(node.data)) return false;
      const range = document.createRange();
      range.selectNodeContents(node);
      const line = [...range.getClientRects()].find(({ width }) => width > 6);
      return line !== undefined && isFlat(line);
    };

    const isBlankShape = (element: Element): boolean => {
      const { backgroundColor, borderStyle, boxShadow } = getComputedStyle(element);
      const isPlain =
        element.matches(':is(div, span, i):empty') && borderStyle === 'none' && boxShadow === 'none';
      return isPlain && backgroundColor === getComputedStyle(document.body).backgroundColor;
    };

    return [...root.querySelectorAll('*')]
      .filter((element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
      .filter((element) => !element.closest('.visually-hidden, [aria-disabled=true], :disabled'))
      .flatMap((element) =>
        isBlankShape(element)
          ? `shape: ${element.className}`
          : [...element.childNodes].filter(isBlankText).map(({ textContent }) => `text: ${textContent}`),
      );
  }, png);
}
