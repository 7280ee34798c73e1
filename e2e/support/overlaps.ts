// Finds words in a figure that lie over other words, by where their letters are drawn: lines of text may touch, letters may
// not. Ask it while time stands still: a moving message may pass over words.
import type { Locator } from '@playwright/test';

/** Runs in the page. Each pair by its texts, and where they are. */
function wordsOverWords(root: Element): string[] {
  interface Box {
    readonly left: number;
    readonly top: number;
    readonly right: number;
    readonly bottom: number;
  }
  interface Piece {
    readonly text: string;
    readonly box: Box;
    /** What opens over the figure, or stays in sight while it scrolls, hides what is below it. */
    readonly layer: Element | null;
    readonly isLine: boolean;
  }
  /** Letters have round edges. */
  const TOUCH = 1.5;
  const NOWHERE: Box = { left: 0, top: 0, right: 0, bottom: 0 };
  const canvas = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;

  const common = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const isSeen = ({ left, top, right, bottom }: Box) => right - left > TOUCH && bottom - top > TOUCH;

  /** The part of a drawing that a clip lets be seen: those of figures are upright rectangles. */
  function clipOf(element: SVGGraphicsElement, id: string): Box | null {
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

  /** What an element lets be seen of what is in it; null for everything. */
  function windowOf(element: Element, { display, clipPath, overflow }: CSSStyleDeclaration): Box | null {
    if (display === 'none' || clipPath.startsWith('inset(50%')) return NOWHERE;
    const [, id] = /url\("?#(.+?)"?\)/.exec(clipPath) ?? [];
    if (id && element instanceof SVGGraphicsElement) return clipOf(element, id);
    const cuts =
      overflow !== 'visible' && (element instanceof HTMLElement || element instanceof SVGSVGElement);
    return cuts ? element.getBoundingClientRect() : null;
  }

  /** From the top of the tallest letter to the foot of the lowest. */
  function inkOf(
    text: string,
    line: DOMRect,
    { fontWeight, fontSize, fontFamily }: CSSStyleDeclaration,
  ): Box {
    canvas.font = `${fontWeight} ${fontSize} ${fontFamily}`;
    const ink = canvas.measureText(text);
    const scale = line.height / (ink.fontBoundingBoxAscent + ink.fontBoundingBoxDescent);
    const foot = line.top + ink.fontBoundingBoxAscent * scale;
    const top = foot - ink.actualBoundingBoxAscent * scale;
    return { left: line.left, top, right: line.right, bottom: foot + ink.actualBoundingBoxDescent * scale };
  }

  type View = { readonly seen: Box; readonly layer: Element | null };
  const views = new Map<Element | null, View>();
  views.set(root.parentElement, { seen: { left: -1e9, top: -1e9, right: 1e9, bottom: 1e9 }, layer: null });

  /** What an element and all around it let be seen. Many words share these elements, so each is measured once. */
  function viewOf(element: Element): View {
    const known = views.get(element);
    if (known) return known;
    const { seen, layer } = viewOf(element.parentElement as Element);
    const style = getComputedStyle(element);
    const isLayer = /fixed|sticky/.test(style.position) || element.matches('[popover], dialog');
    const view = { seen: common(seen, windowOf(element, style) ?? seen), layer: isLayer ? element : layer };
    views.set(element, view);
    return view;
  }

  function piecesOf(node: Text): Piece[] {
    const place = node.parentElement as Element;
    const isThere = place.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    if (!node.data.trim() || !isThere) return [];
    const { seen, layer } = viewOf(place);
    if (!isSeen(seen)) return [];
    const range = document.createRange();
    range.selectNodeContents(node);
    return [...range.getClientRects()]
      .map((line) => common(seen, inkOf(node.data, line, getComputedStyle(place))))
      .filter(isSeen)
      .map((box) => ({ text: `“${node.data.trim()}”`, box, layer, isLine: false }));
  }

  const pieces: Piece[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    if (node instanceof Text) pieces.push(...piecesOf(node));
    else if (node instanceof SVGElement && node.matches('[data-now]')) {
      const { left, top, bottom } = node.getBoundingClientRect();
      const box = { left: left - 1, top, right: left + 1, bottom };
      pieces.push({ text: 'the line of now', box, layer: null, isLine: true });
    }
  }
  const told = ({ text, box: { left, top, right, bottom } }: Piece) =>
    `${text} (${Math.round(right - left)} × ${Math.round(bottom - top)} at ${Math.round(left)}, ${Math.round(top)})`;
  /** Drawn twice at one place, in two colours, words are read as one. */
  const isSame = (a: Piece, b: Piece) =>
    a.text === b.text && Math.abs(a.box.left - b.box.left) < 1 && Math.abs(a.box.top - b.box.top) < 1;
  return pieces.flatMap((a, i) =>
    pieces
      .slice(i + 1)
      // What is drawn after a line has an edge that keeps it off.
      .filter((b) => !a.isLine && a.layer === b.layer && isSeen(common(a.box, b.box)) && !isSame(a, b))
      .map((b) => `${told(a)} and ${told(b)}`),
  );
}

export const overlapsIn = (place: Locator): Promise<string[]> => place.evaluate(wordsOverWords);
