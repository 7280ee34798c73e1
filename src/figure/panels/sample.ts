/** A small piece of a figure's own drawing, around one of its marks. */

import type { DrawnMark } from './marks';

const WIDTH = 56;
const HEIGHT = 26;
/** Larger marks are cropped, smaller ones shown whole. */
const WHOLE = 70;
const SVG = 'http://www.w3.org/2000/svg';

interface Sight {
  readonly x: number;
  readonly y: number;
  readonly scale: number;
}

/** What is looked at: the middle of a small mark; of a large one where it begins. */
function sightOf(mark: SVGGraphicsElement): Sight {
  const matrix = mark.getCTM() ?? new DOMMatrix();
  const { x, y, width, height } = mark.getBBox();
  const middle = new DOMPoint(x + width / 2, y + height / 2).matrixTransform(matrix);
  if (width <= WHOLE && height <= WHOLE) {
    return { x: middle.x, y: middle.y, scale: Math.max(1, (width + 8) / WIDTH, (height + 8) / HEIGHT) };
  }
  if (mark instanceof SVGPathElement) {
    const start = mark.getPointAtLength(Math.min(12, mark.getTotalLength() / 2));
    const at = new DOMPoint(start.x, start.y).matrixTransform(matrix);
    return { x: at.x + WIDTH / 4, y: at.y, scale: 1 };
  }
  const left = new DOMPoint(x, y).matrixTransform(matrix).x;
  return { x: width < WIDTH ? middle.x : left + WIDTH / 2 - 8, y: middle.y, scale: 1 };
}

function pieceOf(mark: SVGGraphicsElement, whole: SVGGraphicsElement): Element {
  const { x, y, scale } = sightOf(mark);
  const [width, height] = [WIDTH * scale, HEIGHT * scale];
  const picture = document.createElementNS(SVG, 'svg');
  picture.setAttribute('viewBox', `${x - width / 2} ${y - height / 2} ${width} ${height}`);
  const place = document.createElementNS(SVG, 'g');
  const { a, b, c, d, e, f } = (whole.parentNode as SVGGraphicsElement).getCTM() ?? new DOMMatrix();
  place.setAttribute('transform', `matrix(${[a, b, c, d, e, f].join(' ')})`);
  const copy = whole.cloneNode(true) as Element;
  for (const text of copy.querySelectorAll('text, title')) text.remove();
  place.append(copy);
  picture.append(place);
  return picture;
}

/** The last cell of a row, without its words: its sign comes from its style. */
function cellOf(row: Element): Element {
  const table = row.closest('table')?.cloneNode(false) as Element;
  const body = document.createElement('tbody');
  const line = row.cloneNode(false) as Element;
  const cell = row.lastElementChild?.cloneNode(false) as Element;
  cell.removeAttribute('colspan');
  line.append(cell);
  body.append(line);
  table.append(body);
  return table;
}

export function sampleOf({ element, of }: DrawnMark): Element | null {
  if (element instanceof HTMLTableRowElement) return cellOf(element);
  const whole = (of && element.closest(of)) || element;
  // A drawing that isn't on the page has no size.
  if (!(element instanceof SVGGraphicsElement && whole instanceof SVGGraphicsElement)) return null;
  return pieceOf(element, whole);
}
