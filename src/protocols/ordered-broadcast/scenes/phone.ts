/** The layout of a chat on a phone, and of three phones on the stage. */

import type { Mark, NodePlace, Point, SceneRun } from '#/engine/contracts/scene';
import type { Post } from '../types';

export const CHAT_ROWS = 4;

const getMetrics = (pick: SceneRun['pick']) =>
  pick(
    { width: 168, height: 190, rowHeight: 37, textSize: 17 },
    { width: 132, height: 136, rowHeight: 27, textSize: 14 },
  );

/** Places three phones. The link between the first and the last has room to bend. */
export function placePhones(
  pick: SceneRun['pick'],
  [first, middle, last]: readonly [string, string, string],
): Record<string, NodePlace> {
  const { width, height } = getMetrics(pick);
  const placePhone = (at: Point) => ({ at, shape: 'box', size: [width, height] }) as const;
  return {
    [first]: placePhone(pick([96, 136], [70, 80])),
    [middle]: placePhone(pick([380, 274], [290, 80])),
    [last]: placePhone(pick([664, 136], [290, 324])),
  };
}

/** Returns the parts of a phone's chat. Rows count from 0, and the title is above them. */
export function layOutChat({ at, pick, getName }: SceneRun, node: string) {
  const { width, height, rowHeight, textSize } = getMetrics(pick);
  const [margin, initialSize] = pick([9, 24], [6, 20]);
  const bubble = { type: 'token', node, size: textSize, height: rowHeight - pick(7, 3) } as const;
  const getRowPoint = (row: number, dx = 0) =>
    at(node, dx, height / 2 - margin + 2 - (CHAT_ROWS - row - 0.5) * rowHeight);

  /** Draws the phone's own post on the right, and any other on the left, after its author's initial. */
  function drawPost(
    row: number,
    { author, text }: Pick<Post, 'author' | 'text'>,
    style: Partial<Extract<Mark, { type: 'token' }>>,
  ): Mark[] {
    const token = { ...bubble, text, ...style };
    if (author === node) return [{ ...token, at: getRowPoint(row, width / 2 - margin), align: 'end' }];
    return [
      {
        type: 'token',
        node,
        at: getRowPoint(row, margin + initialSize / 2 - width / 2),
        text: getName(author)[0],
        alt: `${getName(author)}:`,
        size: 14,
        width: initialSize,
        height: initialSize,
      },
      { ...token, at: getRowPoint(row, margin + initialSize + 3 - width / 2), align: 'start' },
    ];
  }

  const titleAt = at(node, 0, (margin - CHAT_ROWS * rowHeight) / 2 - pick(1, 3));
  const side = at(node)[0] > pick(380, 180) ? 1 : -1;
  /** The phone's owner looks over one of its top corners. */
  const portrait = {
    at: at(node, side * (width / 2 - pick(30, 22)), pick(4, 8) - height / 2),
    size: pick(62, 38),
  };
  return { bubble, getRowPoint, drawPost, portrait, titleAt, titleSize: textSize + 2 };
}
