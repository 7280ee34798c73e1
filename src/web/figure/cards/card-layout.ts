/** Lays out the body of a card at one of four densities. */

import type { Field, Panel, StateView } from '#/engine/contracts';
import { CardCanvas, type Shape } from './card-canvas';
import { minBy } from './geometry';
import { addShelfRow, addView, COMPACT_FIELD_COUNT, measureField } from './state-views';

/** From the largest to the smallest. `essential` has no optional views, and `minimal` only the first view. */
export const DENSITIES = ['full', 'essential', 'compact', 'minimal'] as const;
export type Density = (typeof DENSITIES)[number];

export const CARD_PADDING = 8;

const isCompact = (density: Density): boolean => density === 'compact' || density === 'minimal';

export const getHeaderHeight = (density: Density): number => (isCompact(density) ? 24 : 29);

export interface CardBody {
  /** The height of the whole card, with its header. */
  readonly height: number;
  /** How much of the header's width is left to the title and the caption. */
  readonly titleWidth: number;
  /** Relative to the card's top left corner. */
  readonly shapes: readonly Shape[];
  readonly truncated: readonly string[];
}

/** Returns the value of a card that has only a shelf and one small value. It fits into a wide card's header. */
function findHeaderField([first, second, ...rest]: readonly StateView[]): Field | undefined {
  if (first?.type !== 'shelf' || second?.type !== 'fields' || rest.length > 0) return undefined;
  return second.items.length === 1 ? second.items.find(({ isLarge }) => !isLarge) : undefined;
}

/** A card that gets twice its own width is wide: it has two columns, and each view goes into the shorter one. */
export function layOutCard(panel: Panel, width: number, density: Density): CardBody {
  const views = [...panel.views.entries()].filter(
    ([i, { isOptional }]) => i === 0 || (density !== 'minimal' && (!isOptional || density === 'full')),
  );
  const isWide = width > panel.width && width >= 2 * (panel.narrowWidth ?? panel.width);
  const headerField = isWide && findHeaderField(views.map(([, view]) => view));
  const isSplit = isWide && !headerField && views.length > 1;
  const createColumn = (left: number, right: number, y = getHeaderHeight(density)) =>
    Object.assign(new CardCanvas(left + CARD_PADDING, right - CARD_PADDING, isCompact(density)), { y });
  const columns = headerField
    ? [
        createColumn(0, width),
        createColumn(Math.max(width / 2, width - measureField(headerField) - 2 * CARD_PADDING), width, 1),
      ]
    : isSplit
      ? [createColumn(0, width / 2), createColumn(width / 2, width)]
      : [createColumn(0, width)];
  const gap = isCompact(density) ? 3 : 5;
  for (const [place, [i, view]] of views.entries()) {
    const canvas = columns[place] ?? (minBy(columns, ({ y }) => y) as CardCanvas);
    canvas.y += gap;
    if (isWide && view.type === 'shelf') addShelfRow(canvas, view, i);
    else addView(canvas, view, i);
  }
  const bottom = Math.max(...columns.map(({ y }) => y));
  if (isSplit) {
    const y = getHeaderHeight(density) + gap;
    const divider = { x: width / 2 - 0.5, y, width: 1, height: bottom - y };
    columns[0]?.shapes.push({ type: 'rect', style: 'track', tone: 'empty', radius: 0, ...divider });
  }
  return {
    height: views.length > 0 ? bottom + gap + 2 : bottom,
    titleWidth: headerField ? width / 2 : width,
    shapes: columns.flatMap(({ shapes }) => shapes),
    truncated: columns.flatMap(({ truncated }) => truncated),
  };
}

/** True if a card shows as much in its compact form as in its full one. */
export const isCompleteWhenCompact = ({ views }: Panel): boolean =>
  views.every(
    (view) =>
      !view.isOptional &&
      (view.type === 'thing' ||
        (view.type === 'shelf' && (view.rows ?? 1) === 1) ||
        (view.type === 'fields' && view.items.length <= COMPACT_FIELD_COUNT)),
  );

/** Returns everything about a view that its height depends on. */
function getViewShape(view: StateView): unknown {
  switch (view.type) {
    case 'thing':
      return null;
    case 'shelf':
      return [view.columns, view.rows, view.hasNotes];
    case 'fields':
      return view.items.map(({ isLarge }) => isLarge);
    case 'list':
      return [view.rows, view.compactRows, Boolean(view.label), view.hasCompactLabel];
    case 'cells':
      return view.hasNotes;
    case 'units':
      return [view.rows, view.capacity, Boolean(view.label), Boolean(view.legend)];
    case 'queue':
      return [view.waiting, view.workers].map((grid) => [grid?.rows, grid?.capacity]);
    case 'clock':
      return view.isSmall;
    case 'meter':
      return [Boolean(view.label || view.text), view.hasCompactText];
  }
}

/** Two panels with the same key have the same size at every density. */
export const getSizeKey = ({ width, narrowWidth, views }: Panel): string =>
  JSON.stringify([width, narrowWidth, views.map((view) => [view.type, view.isOptional, getViewShape(view)])]);
