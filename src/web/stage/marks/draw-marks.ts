/** Turns a scene's marks and tokens into shapes. The parts that move with time are in `draw-motion.ts`. */

import type { Mark, NodePlace, Point, SceneTone, Token } from '#/engine/contracts';
import { textWidth } from '#/engine/text-metrics';
import { clamp, move, subtract } from '#/web/drawing/geometry';
import { drawPerson } from '#/web/drawing/people';
import type { Box } from '#/web/drawing/place-labels';
import {
  arcPath,
  arrowPath,
  boxPath,
  type Colour,
  circlePath,
  drawGlyph,
  getCirclePoint,
  group,
  type Paint,
  path,
  polylinePath,
  round,
  type Shape,
} from '#/web/drawing/shapes';
import { TONE_COLOURS } from '#/web/drawing/tones';

export type PlacedMark = Extract<Mark, { at: Point }>;

const ORIGIN: Point = [0, 0];
const TEXT_SIZE = 16;
const TINT_OPACITY = 0.16;
const GLYPH_GAP = 5;
const MAX_PILE = 5;
/** Of a balloon's tail, in stage units. */
export const MIN_TAIL_LENGTH = 7;
export const MAX_TAIL_LENGTH = 36;
const BANKNOTE_GREEN = '#35a060';

export const getColours = (tone: SceneTone = 'plain') =>
  TONE_COLOURS[(tone as string) === 'wrong' ? 'harm' : (tone as Exclude<SceneTone, 'wrong'>)];

const drawText = (text: string, at: Point, size: number, fill: Colour): Shape => ({
  type: 'text',
  text,
  at,
  size,
  fill,
  isBold: true,
  align: 'middle',
});

const isBareGlyph = ({ glyph, text, look, width }: Token) => glyph && !text && !look && !width;
const isDot = ({ glyph, text, width }: Token) => !glyph && !text && !width;

/** Returns the width and height of a token, and the width of what it holds. */
export function measureToken(token: Token): { width: number; height: number; contentWidth: number } {
  if (isDot(token) || isBareGlyph(token)) {
    const size = token.size ?? (token.glyph ? 40 : 10);
    return { width: size, height: size, contentWidth: size };
  }
  const { text = '', glyph, size = TEXT_SIZE } = token;
  const contentWidth = textWidth(text, size, true) + (glyph ? 1.4 * size + (text ? GLYPH_GAP : 0) : 0);
  const height = token.height ?? size + 13;
  return { width: token.width ?? Math.max(height, contentWidth + 1.2 * size), height, contentWidth };
}

/** Returns the layers that paint an outline in a token's look. */
function getPaints({ tone, look = 'outline' }: Pick<Token, 'tone' | 'look'>): readonly Paint[] {
  const { shape, fill } = getColours(tone);
  switch (look) {
    case 'solid':
      return [fill === shape ? { fill } : { fill, stroke: shape, width: 1.5 }];
    case 'outline':
      return [{ fill: '--surface', stroke: tone ? shape : '--edge', width: tone ? 2 : 1.5 }];
    case 'tint':
      return [{ fill: '--surface' }, { fill: shape, opacity: TINT_OPACITY }];
    case 'banknote':
      return [
        { fill: '--surface' },
        { fill: BANKNOTE_GREEN, opacity: 0.18 },
        { stroke: BANKNOTE_GREEN, width: 2.5 },
      ];
    case 'ghost':
      return [{ stroke: tone ? shape : '--edge', width: 1.5, dash: [3, 5], opacity: 0.8 }];
  }
}

/** Draws equal dots. Their look defaults to `solid`. A failure is a cross, so that it doesn't depend on its colour. */
function drawDots(points: readonly Point[], token: Token): readonly Shape[] {
  const { tone, look = 'solid', size = 10 } = token;
  if (tone === 'failed') {
    const shapes = [drawGlyph('cross', ORIGIN, 1.2 * size, getColours(tone).shape)];
    return [{ type: 'copies', points, shapes, size: [size + 2, size + 2], key: `cross ${size}` }];
  }
  return getPaints({ tone, look }).map((paint) => {
    const radius = size / 2 - (paint.stroke ? 0.8 : 0);
    return { type: 'dots', points, radius, ...paint };
  });
}

/** Draws the inner frame, with notched corners, that tells a banknote from a box. */
function drawBanknoteBorder(width: number, height: number): Shape {
  const [w, h, arc] = [width - 18, height - 18, 'a5 5 0 0 0'];
  const d = `M${-w / 2} ${-h / 2 - 5}h${w}${arc} 5 5v${h}${arc} -5 5h${-w}${arc} -5 -5v${-h}${arc} 5 -5z`;
  return path(d, { stroke: BANKNOTE_GREEN, width: 1 });
}

/** Draws a token around the origin. State has corners, and only speech and badges are round. */
export function drawToken(token: Token, isSpeech = false): readonly Shape[] {
  const { text, glyph, tone, look, size = TEXT_SIZE } = token;
  const { width, height, contentWidth } = measureToken(token);
  const colours = getColours(tone);
  if (isDot(token)) return drawDots([ORIGIN], token);
  if (glyph && isBareGlyph(token)) return [drawGlyph(glyph, ORIGIN, width, colours.shape)];
  const isRound = !token.width && (isSpeech || width === height);
  const radius = isRound ? height : clamp(Math.min(width, height) / 7, 3, 14);
  const outline = boxPath(ORIGIN, width, height, radius);
  const textColour = tone ? colours.text : '--ink';
  const ink = look === 'solid' ? colours.onShape : textColour;
  const textAt: Point = [contentWidth / 2 - textWidth(text ?? '', size, true) / 2, 0];
  return [
    ...getPaints(token).map((paint) => path(outline, paint)),
    ...(look === 'banknote' ? [drawBanknoteBorder(width, height)] : []),
    ...(glyph ? [drawGlyph(glyph, [0.7 * size - contentWidth / 2, 0], 1.4 * size, ink)] : []),
    ...(text ? [drawText(text, textAt, size, ink)] : []),
  ];
}

/** Draws a token in many places. */
export function drawTokens(points: readonly Point[], token: Token): readonly Shape[] {
  if (points.length === 0) return [];
  if (isDot(token)) return drawDots(points, token);
  const { width, height, contentWidth } = measureToken(token);
  const size: Point = [Math.max(width, contentWidth) + 4, height + 4];
  return [{ type: 'copies', points, size, shapes: drawToken(token), key: JSON.stringify(token) }];
}

export const measureTag = (text: string): Point => [textWidth(text, 14, true) + 16, 23];

/** Draws a small round label. A plum one is something that the learner moves or can press. */
export function drawTag(text: string, at: Point, look: 'solid' | 'plum'): Shape {
  const [fill, ink, stroke] = FLAG_COLOURS[look];
  const outline = path(boxPath(ORIGIN, ...measureTag(text), 12), { fill, stroke, width: 1.5 });
  return group(at, [outline, drawText(text, ORIGIN, 14, ink)]);
}

/** The fill, the text and the outline of each look. Faults are plum, as on the timeline, and hollow while planned. */
const FLAG_COLOURS = {
  solid: ['--slate', '--on-slate', '--slate'],
  plain: ['--well', '--ink-2', '--edge'],
  plum: ['--surface', '--plum-text', '--plum'],
  fault: ['--plum-text', '--on-plum', '--plum-text'],
  'link fault': ['--plum-text', '--on-plum', '--plum-text'],
} as const;

export type FlagLook = keyof typeof FLAG_COLOURS;

/** The other flags have no bolt, because they must fit between wires. */
const getBoltWidth = (look: FlagLook) => (look === 'fault' || look === 'plum' ? 11 : 0);

export const measureFlag = (text: string, look: FlagLook): Point => [
  textWidth(text, 14, true) + 13 + getBoltWidth(look),
  20,
];

/** Draws the label of a fault: a slanted flag. */
export function drawFlag(text: string, at: Point, look: FlagLook): Shape {
  const [fill, ink, stroke] = FLAG_COLOURS[look];
  const [x, y] = move(ORIGIN, measureFlag(text, look), 0.5).map(round) as [number, number];
  const boltWidth = getBoltWidth(look);
  return group(at, [
    path(`M${4 - x} ${-y}H${x}L${x - 4} ${y}H${-x}z`, { fill, stroke, width: 1 }),
    ...(boltWidth ? [group([10 - x, 0], [path('M2-7L-4 1.5H-.5L-2 7L4-1.5H.5z', { fill: ink })])] : []),
    drawText(text, [boltWidth / 2, 0], 14, ink),
  ]);
}

/** The vertical radius of a cylinder's ends. */
const getLidRadius = (height: number) => Math.min(12, height / 8);

export function getBodyPath({ at, shape, size: [width, height] }: NodePlace, margin = 0): string {
  if (shape === 'database') {
    const [rx, ry] = [width / 2 + margin, getLidRadius(height) + margin];
    const side = height - 2 * getLidRadius(height);
    const drawEnd = (dx: number) => `a${rx} ${ry} 0 0 0 ${dx} 0`;
    return `M${at[0] - rx} ${at[1] - side / 2}v${side}${drawEnd(2 * rx)}v${-side}${drawEnd(-2 * rx)}z`;
  }
  const isRound = shape === 'circle' || (shape === 'none' && width === height);
  return isRound
    ? circlePath(at, width / 2 + margin)
    : boxPath(at, width + 2 * margin, height + 2 * margin, 14 + margin);
}

export function drawBody(
  place: NodePlace,
  { tone, isSolid }: { tone?: SceneTone; isSolid?: boolean },
  isDown: boolean,
): readonly Shape[] {
  if (place.shape === 'none') return [];
  const { shape: colour, fill, onShape } = getColours(tone);
  const paint: Paint = isDown
    ? { stroke: tone ? colour : '--edge', dash: [5, 6] }
    : { fill: isSolid ? fill : '--surface', stroke: colour, width: tone ? 3 : 2 };
  // On a darker grey, coloured text would lack contrast.
  const layers = isDown ? [{ fill: '--well' }, { fill: '--rule', opacity: 0.55 }, paint] : [paint];
  const body = layers.map((layer) => path(getBodyPath(place), layer));
  if (place.shape !== 'database') return body;
  const [width, height] = place.size;
  const [rx, ry] = [width / 2, getLidRadius(height)];
  return [
    ...body,
    path(`M${place.at[0] - rx} ${place.at[1] - height / 2 + ry}a${rx} ${ry} 0 0 0 ${width} 0`, {
      ...paint,
      fill: undefined,
      ...(isSolid && !isDown && { stroke: onShape, width: 1.5 }),
    }),
  ];
}

const ALIGN_SHIFTS = { start: 0.5, middle: 0, end: -0.5 };

/** Returns the centre and size of a mark that has text, relative to its `at`. */
export function getTextBox(mark: Extract<Mark, { type: 'text' | 'token' }>) {
  const size = mark.size ?? TEXT_SIZE;
  const { width, height } =
    mark.type === 'token'
      ? measureToken(mark)
      : { width: textWidth(mark.text, size, !mark.isLight), height: size };
  return { centre: [ALIGN_SHIFTS[mark.align ?? 'middle'] * width, 0] as Point, width, height };
}

/** Returns where a tail leaves its balloon, on the side that faces `target`, and that side's unit vector. */
export function getTailBase({ at, size: [width, height] }: Box, target: Point) {
  const [x, y] = subtract(target, at);
  const isVertical = Math.abs(y) > height / 2 + 2 && Math.abs(y) - height / 2 > (Math.abs(x) - width / 2) / 2;
  const [roomX, roomY] = [Math.max(0, width / 2 - 18), Math.max(0, height / 2 - 18)];
  const outward: Point = isVertical ? [0, Math.sign(y)] : [Math.sign(x), 0];
  const offset: Point = isVertical
    ? [clamp(x, -roomX, roomX), (outward[1] * height) / 2]
    : [(outward[0] * width) / 2, clamp(y, -roomY, roomY)];
  return { base: move(at, offset), outward };
}

/** The outline of a balloon's tail. Filled, it opens the balloon's own outline. */
export function tailPath(balloon: Box, tip: Point): string {
  const { base, outward } = getTailBase(balloon, tip);
  const along: Point = [outward[1], outward[0]];
  const inside = move(base, outward, -1.5);
  return polylinePath([move(inside, along, 6), tip, move(inside, along, -6)]);
}

function drawTokenMark(mark: Extract<Mark, { type: 'token' }>): readonly Shape[] {
  const { centre, width, height } = getTextBox(mark);
  const token = group(centre, drawToken(mark, mark.tail !== undefined));
  if (!mark.tail) return [token];
  const tail = tailPath({ at: centre, size: [width, height] }, subtract(mark.tail, mark.at));
  return [token, ...getPaints(mark).map((paint) => path(tail, paint))];
}

/** Draws a mark relative to its `at`. */
export function drawMark(mark: PlacedMark): readonly Shape[] {
  switch (mark.type) {
    case 'text': {
      const { text, size = TEXT_SIZE, tone, align = 'middle', isLight, isInverse } = mark;
      const textColour = tone ? getColours(tone).text : '--ink';
      const fill = isInverse ? getColours(tone).onShape : textColour;
      return [{ type: 'text', at: ORIGIN, text, size, fill, align, isBold: !isLight }];
    }
    case 'glyph': {
      const { glyph, size, count = 1, tone } = mark;
      const { shape } = getColours(tone);
      if (count === 0) return [drawGlyph(glyph, ORIGIN, size, tone ? shape : '--edge', true)];
      const length = Math.min(MAX_PILE, count);
      return Array.from({ length }, (_, i) =>
        drawGlyph(glyph, move(ORIGIN, [0.06 * size, -0.12 * size], i - (length - 1) / 2), size, shape),
      );
    }
    case 'person':
      return [drawPerson(mark.name, mark.mood, ORIGIN, mark.size)];
    case 'token':
      return drawTokenMark(mark);
    case 'dots': {
      const { items, size, step, rows = { length: items.length, step: ORIGIN } } = mark;
      const batches = new Map<string, { token: Token; points: Point[] }>();
      items.forEach((item, i) => {
        if (!item) return;
        const key = `${item.tone} ${item.look}`;
        if (!batches.has(key)) batches.set(key, { token: { ...item, size }, points: [] });
        const rowStart = move(ORIGIN, rows.step, Math.floor(i / rows.length));
        batches.get(key)?.points.push(move(rowStart, step, i % rows.length));
      });
      return [...batches.values()].flatMap(({ points, token }) => drawDots(points, token));
    }
    case 'arrow': {
      const d = arrowPath([ORIGIN, subtract(mark.to, mark.at)], mark.bend ?? 0);
      return [path(d, { stroke: getColours(mark.tone).shape, width: 2.5 })];
    }
    case 'arc':
      return [
        path(arcPath(ORIGIN, mark.radius, ...mark.turns), { stroke: getColours(mark.tone).shape, width: 8 }),
      ];
    case 'dial': {
      const radius = mark.size / 2;
      const ticks = Array.from({ length: 12 }, (_, i) =>
        polylinePath([radius - 7, radius - 3].map((r) => getCirclePoint(ORIGIN, r, i / 12))),
      );
      const { pin, periodUs } = mark;
      return [
        path(ticks.join(''), { stroke: '--edge', width: 1.5 }),
        ...(pin
          ? [group(getCirclePoint(ORIGIN, radius + 11, pin.readingUs / periodUs), drawToken(pin))]
          : []),
      ];
    }
  }
}

/** Returns what a screen reader says for a mark. May be empty. */
export function describeMark(mark: Mark): string {
  if (mark.type === 'person') return mark.alt ?? (mark.mood === 'calm' ? '' : `${mark.name} is ${mark.mood}`);
  const text = mark.alt ?? ('text' in mark ? mark.text : undefined) ?? '';
  return text && 'tone' in mark && (mark.tone as string) === 'wrong' ? `${text} (wrong)` : text;
}
