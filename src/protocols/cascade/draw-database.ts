import type { Mark, Point } from '#/engine/contracts/scene';
import { drawText } from '../service/load-marks';

export const DATABASE_WIDTH = 74;

/**
 * Draws the database at the end of its belt. Its node's place covers both, so that its link ends where the belt begins.
 * @param speed Two words that replace its picture.
 */
export function drawDatabase(
  [x, y]: Point,
  alt: string | undefined,
  speed?: { readonly words: readonly [string, string]; readonly tone: 'fault' | 'ok' },
): Mark[] {
  const node = 'database';
  const body = { type: 'token', node, at: [x, y], width: DATABASE_WIDTH, height: 58, tone: 'plain' } as const;
  if (!speed)
    return [
      body,
      { type: 'glyph', node, at: [x, y - 9], glyph: 'table', size: 28 },
      drawText(node, [x, y + 16], 'Database', { size: 14, alt }),
    ];
  const { words, tone } = speed;
  const options = { size: 15, tone, isInverse: true } as const;
  return [
    { ...body, tone, look: 'solid' },
    drawText(node, [x, y - 16], 'Database', { ...options, size: 14, isLight: true, alt }),
    drawText(node, [x, y + 1], words[0], { ...options, alt: words.join(' ') }),
    drawText(node, [x, y + 16], words[1], { ...options, alt: '' }),
  ];
}
