/** Collects the shapes of a card. Layout needs no DOM, so the server and the tests get the same result. */

import type { GlyphName, ItemStatus } from '#/engine/contracts';
import { textWidth } from '#/web/drawing/text-metrics';
import type { CARD_ICONS } from '#/web/ui';
import { type Box, type Point, round } from './geometry';

export type Icon = keyof typeof CARD_ICONS;

/** An item's status, or `empty` for an unused position, or `accent` for what is current. */
export type Tone = ItemStatus | 'empty' | 'accent';

export interface TextStyle {
  readonly size?: number;
  readonly isBold?: boolean;
  readonly anchor?: 'start' | 'middle' | 'end';
  /** Without a tone, the text is secondary. */
  readonly tone?: Tone | undefined;
  /** True for a node's name, which must not be translated. */
  readonly isName?: boolean;
}

export type Shape =
  /** `y` is the middle of the line. */
  | (Point & TextStyle & { readonly type: 'text'; readonly text: string })
  | (Box & {
      readonly type: 'rect';
      readonly style: 'item' | 'cell' | 'solid' | 'track' | 'limit';
      readonly radius: number;
      readonly tone: Tone;
    })
  /** Drawn only while `key` is among the latest changes. */
  | (Box & { readonly type: 'highlight'; readonly key: string })
  | (Point & { readonly type: 'icon'; readonly icon: Icon; readonly size: number; readonly tone: Tone })
  | {
      readonly type: 'glyphs';
      readonly glyph: GlyphName;
      readonly size: number;
      /** The centre of each copy. */
      readonly items: readonly (Point & { readonly tone: Tone; readonly isMissing: boolean })[];
    }
  | {
      readonly type: 'path';
      readonly style: 'mark' | 'stroke' | 'dial' | 'wedge' | 'hand';
      readonly d: string;
      readonly tone: Tone;
    }
  | (Point & { readonly type: 'badge'; readonly text: string; readonly tone: Tone });

export const SMALL_TEXT = 13;

export const measureText = (text: string, { size = SMALL_TEXT, isBold = false }: TextStyle = {}): number =>
  textWidth(text, size, isBold);

export class CardCanvas {
  readonly shapes: Shape[] = [];
  /** The texts that had to be shortened. */
  readonly truncated: string[] = [];
  /** The top of the next row. */
  y = 0;

  constructor(
    readonly left: number,
    readonly right: number,
    readonly isCompact: boolean,
  ) {}

  get width(): number {
    return this.right - this.left;
  }

  /** Reserves a row, and returns its middle. */
  addRow(height: number): number {
    this.y += height;
    return this.y - height / 2;
  }

  /** Adds text, shortened to `maxWidth` if necessary, and returns its width. */
  addText(text: string, x: number, y: number, maxWidth: number, style: TextStyle = {}): number {
    if (text === '') return 0;
    let shown = text;
    if (measureText(text, style) > maxWidth + 0.5) {
      this.truncated.push(text);
      while (shown.length > 1 && measureText(`${shown}…`, style) > maxWidth) shown = shown.slice(0, -1);
      shown = `${shown}…`;
    }
    this.shapes.push({ type: 'text', text: shown, x: round(x), y: round(y), ...style });
    return measureText(shown, style);
  }

  /** Adds a status's icon, so that colour is not the only cue. Its width is `getStatusIconWidth`. */
  addStatusIcon(status: ItemStatus | undefined, x: number, y: number): void {
    if (status === 'ok' || status === 'waiting' || status === 'wrong')
      this.shapes.push({
        type: 'icon',
        icon: status,
        x: round(x),
        y: round(y - 6.5),
        size: 13,
        tone: status,
      });
  }
}

/** Includes the gap after the icon. */
export const getStatusIconWidth = (status: ItemStatus | undefined): number =>
  status === 'ok' || status === 'waiting' || status === 'wrong' ? 17 : 0;
