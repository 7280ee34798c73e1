/** The marks that the scenes of heavy traffic share, here and in `../cascade` and `../sharding`. */

import type { Mark, Point, Token } from '#/engine/contracts/scene';

export const REQUEST: Token = { tone: 'stored', look: 'solid', size: 9 };
export const RETRY: Token = { tone: 'waiting', look: 'outline', size: 10 };
export const ANSWER: Token = { tone: 'ok', look: 'solid', size: 9 };
export const ERROR: Token = { tone: 'failed', size: 8 };

export const getRequestToken = ({ attempt }: { readonly attempt: number }) => (attempt > 1 ? RETRY : REQUEST);

type TextOptions = Partial<Extract<Mark, { type: 'text' }>>;

export const drawText = (node: string | undefined, at: Point, text: string, options?: TextOptions): Mark => ({
  type: 'text',
  node,
  at,
  text,
  size: 17,
  ...options,
});

/** Draws a small grey label. */
export const drawNote = (node: string | undefined, at: Point, text: string, options?: TextOptions): Mark =>
  drawText(node, at, text, { size: 14, tone: 'plain', isLight: true, ...options });

const ROLLER_PITCH = 18;

/** Draws the belt that carries a node's queue, from its left end. */
export function drawBelt(node: string, [left, y]: Point, width: number): Mark[] {
  const rollers = Math.round(width / ROLLER_PITCH);
  return [
    { type: 'token', node, at: [left + width / 2, y], width, height: 10, look: 'solid' },
    {
      type: 'dots',
      node,
      at: [left + 8, y],
      items: Array.from({ length: rollers }, () => ({ look: 'tint' })),
      size: 5,
      step: [(width - 16) / (rollers - 1), 0],
    },
  ];
}

/** Draws a column of dots with their meanings, from `[x, y]` down. An entry without a dot is a remark. */
export const drawLegend = ([x, y]: Point, entries: readonly (readonly [Token | null, string])[]): Mark[] =>
  entries.flatMap(([token, label], i): Mark[] => [
    ...(token ? [{ type: 'token', at: [x, y + 20 * i], ...token } as const] : []),
    drawNote(undefined, [x + (token ? 11 : -5), y + 20 * i], label, { align: 'start', alt: '' }),
  ]);
