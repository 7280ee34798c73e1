/** Draws a message: a small envelope or prop, and a label that stands beside it. */

import type { Point, Token } from '#/engine/contracts';
import { textWidth } from '#/engine/text-metrics';
import { boxPath, drawGlyph, group, path, type Shape } from '#/web/drawing/shapes';
import { drawToken, getColours, measureToken } from '../marks/draw-marks';

const ENVELOPE_SIZE: Point = [24, 17];
/** Of a prop that has a label. */
const PROP_SIZE = 24;
const LABEL_SIZE = 16;
/** A wider label takes two lines. */
const MAX_LABEL_WIDTH = 110;
const COMPACT_LABEL = { size: 14, maxWidth: 60 };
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
  /** For a crowded place: smaller and narrower. */
  readonly compactLabel: Part | null;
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

/** Breaks a text that is wider than `maxWidth` at the space that is nearest to its middle. */
function splitLabel(text: string, size: number, maxWidth: number): readonly string[] {
  const getOffset = (index: number) => Math.abs(index - text.length / 2);
  const [space] = [...text.matchAll(/ /g)]
    .map(({ index }) => index)
    .sort((a, b) => getOffset(a) - getOffset(b));
  if (!space || textWidth(text, size, true) <= maxWidth) return [text];
  return [text.slice(0, space), text.slice(space + 1)];
}

function drawLabel({ text, tone }: Token, note: string, size: number, maxWidth: number): Part | null {
  const fill = tone ? getColours(tone).text : '--ink';
  const lines = [
    ...(text ? splitLabel(text, size, maxWidth) : []).map((line) => ({ text: line, fill })),
    ...(note ? [{ text: note, fill: '--plum-text' }] : []),
  ];
  const shapes = lines.map((line, i): Shape => {
    const at: Point = [0, (i - (lines.length - 1) / 2) * size];
    return { type: 'text', ...line, at, size, isBold: true, align: 'middle', halo: '--well' };
  });
  const width = Math.max(...lines.map((line) => textWidth(line.text, size, true)));
  return lines.length > 0 ? { shapes, size: [width, lines.length * size] } : null;
}

/** @param note A line below the token's text, such as "lost" or "×2". */
export const drawMessage = (token: Token, note = ''): MessageDrawing => ({
  body: drawBody(token),
  label: drawLabel(token, note, (token.text && token.size) || LABEL_SIZE, MAX_LABEL_WIDTH),
  compactLabel: drawLabel(token, note, COMPACT_LABEL.size, COMPACT_LABEL.maxWidth),
});

export const drawLateMessage = (token: Token): MessageDrawing => drawMessage(token, 'late');

const CROSS = 'M-8-8L8 8M8-8L-8 8';

/** Draws a message that is crossed out, and says "lost". */
export function drawLostMessage(token: Token): MessageDrawing {
  // Without the brackets, it reads as the last word of the message.
  const { body, label, compactLabel } = drawMessage(token, token.text ? '(lost)' : 'lost');
  const shapes = [
    // A crossed envelope in full colour looks like a flag.
    group([0, 0], body.shapes, { opacity: token.text && !token.glyph ? 0.35 : 0.8 }),
    path(CROSS, { stroke: '--well', width: 4 }),
    path(CROSS, { stroke: '--plum-text', width: 2.4 }),
  ];
  // Where there is little room, the cross says enough.
  return { body: { ...body, shapes }, label, compactLabel: drawMessage(token).compactLabel ?? compactLabel };
}

/** Returns the way from a message's middle to that of its label, which stands on the side of a unit vector. */
export function getLabelOffset([width, height]: Point, label: Point, [x, y]: Point): Point {
  if (Math.abs(x) > 0.72)
    return [Math.sign(x) * ((width + label[0]) / 2 + LABEL_GAP + 1), (y * label[1]) / 2];
  // Beside a slanted wire, it moves away from the part that rises towards it.
  return [x * (label[0] / 2 + 8), Math.sign(y) * ((height + label[1]) / 2 + LABEL_GAP)];
}
