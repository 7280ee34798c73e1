/** Draws a message: a small envelope or prop, and a label that stands beside it. */

import type { Point, Token } from '#/engine/contracts';
import { textWidth } from '#/engine/text-metrics';
import { boxPath, drawGlyph, group, path, type Shape } from '#/web/drawing/shapes';
import { drawToken, getColours, measureToken } from './draw-marks';

const ENVELOPE_SIZE: Point = [24, 17];
/** Of a prop that has a label. */
const PROP_SIZE = 24;
const LABEL_SIZE = 16;
/** A wider label takes two lines. */
const MAX_LABEL_WIDTH = 110;
const LABEL_GAP = 3;

/** A drawing around the origin, and the size of its box. */
interface Part {
  readonly shapes: readonly Shape[];
  readonly size: Point;
}

export interface MessageDrawing {
  readonly body: Part;
  /** Null for a prop that needs no words. */
  readonly label: Part | null;
}

function drawBody(token: Token): Part {
  const { text, glyph, tone, look } = token;
  if (!text) {
    const { width, height } = measureToken(token);
    return { shapes: drawToken(token), size: [width, height] };
  }
  const { shape, fill, onShape } = getColours(tone);
  if (glyph) return { shapes: [drawGlyph(glyph, [0, 0], PROP_SIZE, shape)], size: [PROP_SIZE, PROP_SIZE] };
  const isSolid = look === 'solid';
  const outline = boxPath([0, 0], ENVELOPE_SIZE[0] - 1, ENVELOPE_SIZE[1] - 1, 3);
  const shapes = [
    path(outline, { fill: isSolid ? fill : '--surface', stroke: shape, width: 1.8 }),
    path('M-9-5L0 2L9-5', { stroke: isSolid ? onShape : shape, width: 1.8 }),
  ];
  return { shapes, size: ENVELOPE_SIZE };
}

/** Breaks a long text at the space that is nearest to its middle. */
function splitLabel(text: string, size: number): readonly string[] {
  const getOffset = (index: number) => Math.abs(index - text.length / 2);
  const [space] = [...text.matchAll(/ /g)]
    .map(({ index }) => index)
    .sort((a, b) => getOffset(a) - getOffset(b));
  if (!space || textWidth(text, size, true) <= MAX_LABEL_WIDTH) return [text];
  return [text.slice(0, space), text.slice(space + 1)];
}

/** @param note A line below the token's text, such as "lost" or "×2". */
export function drawMessage(token: Token, note = ''): MessageDrawing {
  const { text, tone } = token;
  const size = (text && token.size) || LABEL_SIZE;
  const fill = tone ? getColours(tone).text : '--ink';
  const lines = [
    ...(text ? splitLabel(text, size) : []).map((line) => ({ text: line, fill })),
    ...(note ? [{ text: note, fill: '--plum-text' }] : []),
  ];
  const shapes = lines.map((line, i): Shape => {
    const at: Point = [0, (i - (lines.length - 1) / 2) * size];
    return { type: 'text', ...line, at, size, isBold: true, align: 'middle', halo: '--well' };
  });
  const width = Math.max(...lines.map((line) => textWidth(line.text, size, true)));
  return {
    body: drawBody(token),
    label: lines.length > 0 ? { shapes, size: [width, lines.length * size] } : null,
  };
}

export const drawLateMessage = (token: Token): MessageDrawing => drawMessage(token, 'late');

const CROSS = 'M-10-10L10 10M10-10L-10 10';

/** Draws a message that is crossed out, and says "lost". */
export function drawLostMessage(token: Token): MessageDrawing {
  const { body, label } = drawMessage(token, 'lost');
  const shapes = [
    group([0, 0], body.shapes, { opacity: 0.6 }),
    path(CROSS, { stroke: '--well', width: 6 }),
    path(CROSS, { stroke: '--plum-text', width: 3 }),
  ];
  return { body: { ...body, shapes }, label };
}

/** Returns the way from a message's middle to that of its label, which stands on the side of a unit vector. */
export function getLabelOffset([width, height]: Point, label: Point, [x, y]: Point): Point {
  if (Math.abs(x) > 0.72)
    return [Math.sign(x) * ((width + label[0]) / 2 + LABEL_GAP + 1), (y * label[1]) / 2];
  // Beside a slanted wire, it moves away from the part that rises towards it.
  return [x * (label[0] / 2 + 8), Math.sign(y) * ((height + label[1]) / 2 + LABEL_GAP)];
}
