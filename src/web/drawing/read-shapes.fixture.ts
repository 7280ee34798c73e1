/** Reads what shapes paint, on a canvas or as SVG: where each text and line is, and in which colours. */

import { pairs, range } from 'd3-array';
import type { Point } from '#/engine/contracts';
import { textWidth } from '#/engine/text-metrics';
import { getContrastRatio, mixColours, PALETTES } from '#/web/ui/colour.fixture';
import { getDistance, getNormal, interpolate, move, type Segment } from './geometry';
import type { Box } from './place-labels';
import type { Colour, Shape } from './shapes';

const ARGUMENT_COUNTS: Readonly<Record<string, number>> = { h: 1, v: 1, q: 4, s: 4, c: 6, a: 7 };
/** Of a line of text, how much its letters fill. */
const LETTER_HEIGHT = 0.8;

function sampleArc(from: Point, to: Point, [rx = 0, ry = 0, , isLarge, isClockwise]: number[]): Point[] {
  if (rx === 0) return [to];
  const chord: Segment = [
    [from[0] / rx, from[1] / ry],
    [to[0] / rx, to[1] / ry],
  ];
  const half = getDistance(...chord) / 2;
  const radius = Math.max(1, half);
  const offset = (isLarge === isClockwise ? -1 : 1) * Math.sqrt(radius ** 2 - half ** 2);
  const [x, y] = move(interpolate(chord, 0.5), getNormal(chord), offset);
  const smallAngle = 2 * Math.asin(half / radius);
  const angle = (isClockwise ? 1 : -1) * (isLarge ? 2 * Math.PI - smallAngle : smallAngle);
  return range(1, 5).map((i) => {
    const at = Math.atan2(chord[0][1] - y, chord[0][0] - x) + (i * angle) / 4;
    return [rx * (x + radius * Math.cos(at)), ry * (y + radius * Math.sin(at))];
  });
}

/** Returns the corners of each part of a path. A Bézier curve counts as straight. */
function readPath(d: string): Point[][] {
  const parts: Point[][] = [];
  let at: Point = [0, 0];
  for (const [, letter = '', text = ''] of d.matchAll(/([a-df-z])([^a-df-z]*)/gi)) {
    const command = letter.toLowerCase();
    const numbers = (text.match(/-?(\d*\.\d+|\d+)(e-?\d+)?/g) ?? []).map(Number);
    if (command === 'm') parts.push([]);
    if (command === 'z') at = parts.at(-1)?.[0] ?? at;
    while (numbers.length > 0) {
      const values = numbers.splice(0, ARGUMENT_COUNTS[command] ?? 2);
      const [x, y]: Point = letter === command ? at : [0, 0];
      const last = Number(values.at(-1));
      let to: Point = [x + Number(values.at(-2)), y + last];
      if (command === 'h') to = [x + last, at[1]];
      if (command === 'v') to = [at[0], y + last];
      parts.at(-1)?.push(...(command === 'a' ? sampleArc(at, to, values) : [to]));
      at = to;
    }
  }
  return parts;
}

interface Painted {
  readonly fill: Colour | undefined;
  readonly opacity: number;
}

type PaintedText = Painted & Box & { readonly text: string; readonly halo: Colour | undefined };
type PaintedPath = Painted & { readonly parts: readonly (readonly Point[])[] };

/** Flattens shapes, from back to front. It leaves out dots and copies, and ignores rotation. */
function flatten(shapes: readonly Shape[], origin: Point = [0, 0], scale = 1, opacity = 1) {
  const place = (point: Point) => move(origin, point, scale);
  return shapes.flatMap((shape): (PaintedText | PaintedPath)[] => {
    if (shape.type === 'group')
      return flatten(
        shape.shapes,
        place(shape.at),
        scale * (shape.scale ?? 1),
        opacity * (shape.opacity ?? 1),
      );
    if (shape.type === 'path') {
      const parts = readPath(shape.d).map((part) => part.map(place));
      return [{ parts, fill: shape.fill, opacity: opacity * (shape.opacity ?? 1) }];
    }
    if (shape.type !== 'text' || !shape.text) return [];
    const { text, fill, halo } = shape;
    const width = textWidth(text, shape.size, shape.isBold);
    const at = place(move(shape.at, [width, 0], { start: 0.5, middle: 0, end: -0.5 }[shape.align]));
    return [{ text, fill, halo, opacity, at, size: [scale * width, scale * LETTER_HEIGHT * shape.size] }];
  });
}

export const listTexts = (shapes: readonly Shape[]) => flatten(shapes).filter((item) => 'text' in item);

export const listSegments = (shapes: readonly Shape[]): Segment[] =>
  flatten(shapes).flatMap((item) => ('parts' in item ? item.parts.flatMap((part) => pairs(part)) : []));

/** Applies the even-odd rule. The sweep of overlaps calls this for each text and path of every frame. */
function isInside([x, y]: Point, { parts }: PaintedPath): boolean {
  let crossings = 0;
  for (const part of parts)
    for (let i = 0; i < part.length; i++) {
      const a = part[i] as Point;
      const b = part[(i + 1) % part.length] as Point;
      if (a[1] > y !== b[1] > y && x < a[0] + ((y - a[1]) / (b[1] - a[1])) * (b[0] - a[0])) crossings++;
    }
  return crossings % 2 === 1;
}

/** Returns each text with its WCAG contrast in the worse theme, after all fills below and above its middle. */
export function measureContrasts(shapes: readonly Shape[], background: Colour) {
  const painted = flatten(shapes);
  return painted.flatMap((text) => {
    if (!('text' in text)) return [];
    const layers = painted.filter(
      (item) => item === text || ('parts' in item && item.fill && isInside(text.at, item)),
    );
    const ratios = Object.values(PALETTES).map((palette) => {
      const resolve = (colour: Colour = '') => palette[colour.slice(2)] ?? colour;
      const getColour = (textFill: Colour | undefined) =>
        layers.reduce((below, layer) => {
          const fill = layer === text ? textFill : layer.fill;
          return fill ? mixColours(below, resolve(fill), layer.opacity) : below;
        }, resolve(background));
      return getContrastRatio(getColour(text.fill), getColour(text.halo));
    });
    return { text: text.text, ratio: Math.min(...ratios) };
  });
}
