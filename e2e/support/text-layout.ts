// Finds unreadable text in a frame: overlapping glyphs and clipped text. Use it while playback is paused.
import type { Locator } from '@playwright/test';

/** Returns each overlapping pair with its text and position. Runs in the page. */
function scanOverlaps(root: Element): string[] {
  interface Box {
    readonly left: number;
    readonly top: number;
    readonly right: number;
    readonly bottom: number;
  }
  interface Fragment {
    readonly text: string;
    readonly box: Box;
    /** The popover or sticky ancestor, which may legitimately cover other text. */
    readonly layer: Element | null;
  }
  /** Glyph boxes may overlap by this much, since glyphs have rounded edges. */
  const TOLERANCE_PX = 1.5;
  const EMPTY_BOX: Box = { left: 0, top: 0, right: 0, bottom: 0 };
  const context = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;

  const intersect = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const hasArea = ({ left, top, right, bottom }: Box) =>
    right - left > TOLERANCE_PX && bottom - top > TOLERANCE_PX;

  /** Returns the screen rectangle of an SVG clip path. Drawings only use axis-aligned rectangles. */
  function getClipPathBox(element: SVGGraphicsElement, id: string): Box | null {
    const clip = document.getElementById(id)?.querySelector('rect');
    const matrix = element.getScreenCTM();
    if (!clip || !matrix) return null;
    const [x = 0, y = 0, width = 0, height = 0] = ['x', 'y', 'width', 'height'].map((name) =>
      Number(clip.getAttribute(name)),
    );
    const from = new DOMPoint(x, y).matrixTransform(matrix);
    const to = new DOMPoint(x + width, y + height).matrixTransform(matrix);
    return { left: from.x, top: from.y, right: to.x, bottom: to.y };
  }

  /** Returns the rectangle to which an element clips its content, or null if it doesn't. */
  function getClipBox(element: Element, { display, clipPath, overflow }: CSSStyleDeclaration): Box | null {
    if (display === 'none' || clipPath.startsWith('inset(50%')) return EMPTY_BOX;
    const [, id] = /url\("?#(.+?)"?\)/.exec(clipPath) ?? [];
    if (id && element instanceof SVGGraphicsElement) return getClipPathBox(element, id);
    const isClipping =
      overflow !== 'visible' && (element instanceof HTMLElement || element instanceof SVGSVGElement);
    return isClipping ? element.getBoundingClientRect() : null;
  }

  /** Returns the glyph bounds of a line, from the highest ascender to the lowest descender. */
  function getGlyphBox(
    text: string,
    line: DOMRect,
    { fontWeight, fontSize, fontFamily }: CSSStyleDeclaration,
  ): Box {
    context.font = `${fontWeight} ${fontSize} ${fontFamily}`;
    const metrics = context.measureText(text);
    const scale = line.height / (metrics.fontBoundingBoxAscent + metrics.fontBoundingBoxDescent);
    const baseline = line.top + metrics.fontBoundingBoxAscent * scale;
    const top = baseline - metrics.actualBoundingBoxAscent * scale;
    return {
      left: line.left,
      top,
      right: line.right,
      bottom: baseline + metrics.actualBoundingBoxDescent * scale,
    };
  }

  type Viewport = { readonly visibleBox: Box; readonly layer: Element | null };
  const viewports = new Map<Element | null, Viewport>();
  viewports.set(root.parentElement, {
    visibleBox: { left: -1e9, top: -1e9, right: 1e9, bottom: 1e9 },
    layer: null,
  });

  /** Returns the region left visible by an element and its ancestors. Memoized. */
  function getViewport(element: Element): Viewport {
    const cached = viewports.get(element);
    if (cached) return cached;
    const { visibleBox, layer } = getViewport(element.parentElement as Element);
    const style = getComputedStyle(element);
    const isLayer = /fixed|sticky/.test(style.position) || element.matches('[popover], dialog');
    const view = {
      visibleBox: intersect(visibleBox, getClipBox(element, style) ?? visibleBox),
      layer: isLayer ? element : layer,
    };
    viewports.set(element, view);
    return view;
  }

  function getFragments(node: Text): Fragment[] {
    const element = node.parentElement as Element;
    const isVisible = element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    if (!node.data.trim() || !isVisible) return [];
    const { visibleBox, layer } = getViewport(element);
    if (!hasArea(visibleBox)) return [];
    const range = document.createRange();
    range.selectNodeContents(node);
    return [...range.getClientRects()]
      .map((line) => intersect(visibleBox, getGlyphBox(node.data, line, getComputedStyle(element))))
      .filter(hasArea)
      .map((box) => ({ text: `“${node.data.trim()}”`, box, layer }));
  }

  const fragments: Fragment[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) fragments.push(...getFragments(walker.currentNode as Text));
  const formatFragment = ({ text, box: { left, top, right, bottom } }: Fragment) =>
    `${text} (${Math.round(right - left)} × ${Math.round(bottom - top)} at ${Math.round(left)}, ${Math.round(top)})`;
  /** The same text drawn twice at one position, in two colours, is not an overlap. */
  const isDuplicate = (a: Fragment, b: Fragment) =>
    a.text === b.text && Math.abs(a.box.left - b.box.left) < 1 && Math.abs(a.box.top - b.box.top) < 1;
  return fragments.flatMap((a, i) =>
    fragments
      .slice(i + 1)
      .filter((b) => a.layer === b.layer && hasArea(intersect(a.box, b.box)) && !isDuplicate(a, b))
      .map((b) => `${formatFragment(a)} and ${formatFragment(b)}`),
  );
}

export const findOverlaps = (element: Locator): Promise<string[]> => element.evaluate(scanOverlaps);

/**
 * Finds scrolling containers and clipped HTML text. `findTruncatedLabels` checks SVG text.
 * Runs in the page.
 */
function scanClippedText(root: Element): string[] {
  /** A line box is taller than its glyphs. */
  const TOLERANCE_PX = 3;
  const problems: string[] = [];
  for (const container of [root, ...root.querySelectorAll('*')]) {
    if (!(container instanceof HTMLElement) || container.clientWidth < 2) continue;
    const { overflow } = getComputedStyle(container);
    if (overflow === 'visible') continue;
    const overflowPx = Math.max(
      container.scrollWidth - container.clientWidth,
      container.scrollHeight - container.clientHeight,
    );
    if (/auto|scroll/.test(overflow) && overflowPx > 1)
      problems.push(`scrolls: ${container.innerText.slice(0, 40)}`);
    const { left, top, right, bottom } = container.getBoundingClientRect();
    const walker = document.createTreeWalker(container, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { parentElement: parent, data } = walker.currentNode as Text;
      if (!data.trim() || !parent?.checkVisibility({ visibilityProperty: true })) continue;
      if (parent.closest('svg, .visually-hidden') || parent.offsetWidth < 2) continue;
      const range = document.createRange();
      range.selectNodeContents(walker.currentNode);
      const textRect = range.getBoundingClientRect();
      const isClippedSideways = Math.max(left - textRect.left, textRect.right - right) > 1;
      if (isClippedSideways || Math.max(top - textRect.top, textRect.bottom - bottom) > TOLERANCE_PX)
        problems.push(`cut off: ${data}`);
    }
  }
  return problems;
}

export const findClippedText = (parent: Locator): Promise<string[]> => parent.evaluate(scanClippedText);

/** Finds SVG labels that leave their drawing, and selects that are too narrow. */
function scanTruncatedLabels(root: Element): string[] {
  const TOLERANCE_PX = 1.5;
  const problems: string[] = [];
  for (const label of root.querySelectorAll('text')) {
    const text = label.textContent;
    // Firefox's client rectangle would include the halo around the glyphs.
    const box = label.getBBox();
    const { width } = label.getBoundingClientRect();
    const [left = 0, right = 0] = [box.x, box.x + box.width].map(
      (x) => new DOMPoint(x, box.y).matrixTransform(label.getScreenCTM() ?? undefined).x,
    );
    // A speech and the tag of a waiting message may use the room around their drawing.
    const frame = label.closest('[data-part=speech], [data-move]')?.closest('[data-part=panel]');
    // A run's chart has the numbers of its axis in the timeline's gutter.
    const timeline = label.closest('[data-part=run-chart] text[x^="-"]')?.closest('[data-part=timeline]');
    const bounds = (frame ?? timeline ?? (label.ownerSVGElement as Element)).getBoundingClientRect();
    if (width === 0) continue;
    if (Math.max(bounds.left - left, right - bounds.right) > TOLERANCE_PX)
      problems.push(`overflows: ${text}`);
  }
  const context = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;
  for (const select of root.querySelectorAll('select')) {
    if (!select.checkVisibility()) continue;
    const { fontWeight, fontSize, fontFamily, paddingLeft, paddingRight } = getComputedStyle(select);
    context.font = `${fontWeight} ${fontSize} ${fontFamily}`;
    const room = select.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight);
    for (const { text } of select.options)
      if (context.measureText(text).width > room + TOLERANCE_PX) problems.push(`overflows: ${text}`);
  }
  return problems;
}

export const findTruncatedLabels = (parent: Locator): Promise<string[]> =>
  parent.evaluate(scanTruncatedLabels);
