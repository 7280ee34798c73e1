/** What a message looks like: its shape, and as many of its words as its link has room for. Pure. */

import type { MessageKind } from '#/scenario/schema/scenario';
import type { Json } from '#/sim';
import { grouped } from '../format/grouped';
import type { Layout, Way } from './layout';
import { textWidth } from './type-setting';

export interface Looks {
  readonly shape: MessageKind['shape'];
  /** Empty where there is no room for words. */
  readonly label: string;
  readonly width: number;
}

/** What a message says in a few words, such as "charge 10"; null where its kind says enough. */
export type Says = (message: { readonly kind: string; readonly body: Json }) => string | null;

export const TOKEN_TEXT = 14;
/** A picture with more messages than this on their way shows that they are there, and not what they say. */
const MOST_WITH_WORDS = 24;
export const DOT = 13;
const WIDEST = 150;
const ROOM = { square: 20, circle: 24, diamond: 26, hexagon: 26 } as const;

/** So does one of a load, where no single message is the point. */
export const wordless = ({ nodes }: Layout, messages: number): boolean =>
  messages > MOST_WITH_WORDS || nodes.some(({ form }) => form === 'box');

export function looksOf(
  layout: Layout,
  way: Way,
  message: { readonly kind: string; readonly body: Json | undefined },
  says: Says,
  bare: boolean,
): Looks {
  const { kind, body } = message;
  const { shape, short, words } = layout.kinds[kind] ?? {
    shape: 'square',
    short: kind.slice(0, 4),
    words: kind,
  };
  if (bare) return { shape, label: '', width: DOT };
  const space = Math.min(WIDEST, 0.5 * way.link.line.length);
  const said = body === undefined ? null : says({ kind, body });
  for (const text of [said && grouped(said), words]) {
    const width = text === null ? Number.POSITIVE_INFINITY : textWidth(text, TOKEN_TEXT, true) + ROOM[shape];
    if (text !== null && width <= space) return { shape, label: text, width: Math.max(30, Math.ceil(width)) };
  }
  return {
    shape,
    label: short,
    width: Math.max(30, Math.ceil(textWidth(short, TOKEN_TEXT, true) + ROOM[shape])),
  };
}
