/** Fits names and tokens into a width by wrapping them. Nothing is scaled down. */

import type { Point, Token } from '#/engine/contracts';
import { textWidth } from '#/engine/text-metrics';
import { drawGlyph, group, path, polylinePath, type Shape } from '#/web/drawing/shapes';
import { drawToken, getColours, measureToken } from '#/web/stage/marks/draw-marks';

/** The smallest text on the stage, in its units. */
export const TEXT_SIZE = 15;
export const LINE_HEIGHT = 17;
export const TOKEN_GAP = 4;
const TOKEN_PADDING = 5;
const GLYPH_SIZE = 17;

/** Drawn downwards from the origin, and centred on it horizontally. */
export interface Block {
  readonly shapes: readonly Shape[];
  readonly width: number;
  readonly height: number;
}

const measure = (text: string) => textWidth(text.trim(), TEXT_SIZE, true);

/** Unlike `wrapText`, this drops nothing: it breaks a word that is too long. */
function breakLines(text: string, width: number): string[] {
  const words = text.match(/[^ _-]+[ _-]*|[ _-]+/g) ?? [];
  const lines = [''];
  for (const piece of words.flatMap((word) => (measure(word) > width ? [...word] : [word]))) {
    if (measure(lines.at(-1) + piece) > width) lines.push(piece);
    else lines[lines.length - 1] += piece;
  }
  return lines.map((line) => line.trim());
}

export function fitLabel(text: string, maxWidth: number, fill = '--ink'): Block {
  const lines = breakLines(text, maxWidth);
  return {
    width: Math.max(...lines.map(measure)),
    height: lines.length * LINE_HEIGHT,
    shapes: lines.map((line, i) => ({
      type: 'text',
      text: line,
      at: [0, (i + 0.5) * LINE_HEIGHT],
      size: TEXT_SIZE,
      fill,
      isBold: true,
      align: 'middle',
    })),
  };
}

function fitGlyphLabel(glyph: Token['glyph'], text: string, maxWidth: number, fill: string): Block {
  if (!glyph) return fitLabel(text, maxWidth, fill);
  const indent = GLYPH_SIZE + 3;
  const label = fitLabel(text, maxWidth - indent, fill);
  const width = label.width + indent;
  const glyphAt: Point = [(GLYPH_SIZE - width) / 2, label.height / 2];
  return {
    width,
    height: label.height,
    shapes: [drawGlyph(glyph, glyphAt, GLYPH_SIZE, fill), group([indent / 2, 0], label.shapes)],
  };
}

export function fitToken(token: Token, maxWidth: number): Block {
  const pill = measureToken(token);
  if (pill.width <= maxWidth) return { ...pill, shapes: [group([0, pill.height / 2], drawToken(token))] };
  const { text = '', glyph, ...look } = token;
  const colours = getColours(token.tone);
  const ink = token.look === 'solid' ? colours.onShape : colours.text;
  const label = fitGlyphLabel(glyph, text, maxWidth - 2 * TOKEN_PADDING, ink);
  const width = label.width + 2 * TOKEN_PADDING;
  const height = label.height + 2 * TOKEN_PADDING;
  const shapes = [
    group([0, height / 2], drawToken({ ...look, width, height })),
    group([0, TOKEN_PADDING], label.shapes),
  ];
  return { width, height, shapes };
}

export function strikeOut(block: Block): Block {
  const reach = block.width / 2 - TOKEN_PADDING;
  const line = polylinePath([
    [-reach, block.height / 2 + 1],
    [reach, block.height / 2 + 1],
  ]);
  return { ...block, shapes: [...block.shapes, path(line, { stroke: '--ink-2', width: 1.2, opacity: 0.6 })] };
}

/** Puts blocks below each other. Empty ones take no gap. */
export function stackBlocks(blocks: readonly Block[], gap: number): Block {
  const shapes: Shape[] = [];
  let top = 0;
  for (const block of blocks.filter(({ height }) => height > 0)) {
    shapes.push(group([0, top], block.shapes));
    top += block.height + gap;
  }
  return { shapes, width: Math.max(0, ...blocks.map(({ width }) => width)), height: Math.max(0, top - gap) };
}

/** Centres blocks in as many rows as they need. */
export function wrapBlocks(blocks: readonly Block[], maxWidth: number): Block {
  const getWidth = (row: readonly Block[]) =>
    row.reduce((sum, { width }) => sum + TOKEN_GAP + width, -TOKEN_GAP);
  const rows: Block[][] = [];
  for (const block of blocks) {
    const row = rows.at(-1);
    if (row && getWidth([...row, block]) <= maxWidth) row.push(block);
    else rows.push([block]);
  }
  const joinRow = (row: readonly Block[]): Block => {
    const width = getWidth(row);
    const height = Math.max(...row.map((block) => block.height));
    const shapes = row.map((block, i) =>
      group(
        [getWidth(row.slice(0, i + 1)) - (block.width + width) / 2, (height - block.height) / 2],
        block.shapes,
      ),
    );
    return { shapes, width, height };
  };
  return stackBlocks(rows.map(joinRow), TOKEN_GAP);
}
