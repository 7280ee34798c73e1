/** The layout of a chat on a phone, and of three phones on the stage. */

import type { Mark, Mood, NodePlace, Point, SceneRun } from '#/engine/contracts/scene';
import type { Post } from '../types';

export const CHAT_ROWS = 4;

export const CHAT_SCENE_SIZE: Point = [460, 286];
/** Keeps a slow link's messages off the phones. */
export const CHAT_MAX_BEND = 10;

const WIDTH = 122;
const ROW_HEIGHT = 23;
const MARGIN = 4;
const INITIAL_SIZE = 18;

/** Places three phones: in the top corners, and at the bottom between them. Two messages can wait on the top link. */
export function placePhones(left: string, middle: string, right: string): Record<string, NodePlace> {
  const size = [WIDTH, CHAT_ROWS * ROW_HEIGHT + 2 * MARGIN] as const;
  const placePhone = (at: Point) => ({ at, shape: 'box', size }) as const;
  return { [left]: placePhone([63, 62]), [middle]: placePhone([230, 233]), [right]: placePhone([397, 62]) };
}

/** Returns the parts of a phone's chat. Rows count from 0. */
export function layOutChat({ at, getName }: SceneRun, node: string) {
  const bubble = { type: 'token', node, size: 14, height: ROW_HEIGHT - 2 } as const;
  const getRowPoint = (row: number, dx = 0) => at(node, dx, (row + 0.5 - CHAT_ROWS / 2) * ROW_HEIGHT);

  /** Draws the phone's own post on the right, and any other on the left, after its author's initial. */
  function drawPost(
    row: number,
    { author, text }: Pick<Post, 'author' | 'text'>,
    style: Partial<Extract<Mark, { type: 'token' }>>,
  ): Mark[] {
    const token = { ...bubble, text, ...style };
    if (author === node) return [{ ...token, at: getRowPoint(row, WIDTH / 2 - MARGIN), align: 'end' }];
    return [
      {
        type: 'token',
        node,
        at: getRowPoint(row, MARGIN + INITIAL_SIZE / 2 - WIDTH / 2),
        text: getName(author)[0],
        alt: `${getName(author)}:`,
        size: 14,
        width: INITIAL_SIZE,
        height: INITIAL_SIZE,
      },
      { ...token, at: getRowPoint(row, MARGIN + INITIAL_SIZE + 3 - WIDTH / 2), align: 'start' },
    ];
  }

  const side = Math.sign(at(node)[0] - CHAT_SCENE_SIZE[0] / 2);
  const [x, y] = side === 0 ? at(node, -86, 12) : at(node, 41 * side, 74);
  /** Draws the phone's owner with their name, clear of the links. */
  const drawOwner = (mood: Mood): Mark[] => [
    { type: 'person', node, at: [x, y], size: 40, name: getName(node), mood },
    { type: 'text', node, at: [x, y + 30], text: getName(node) },
  ];
  /** Returns a point on the owner's free side. */
  const besideOwner = (distance: number, dy = 0): Point => [x + (side < 0 ? distance : -distance), y + dy];
  return { bubble, getRowPoint, drawPost, drawOwner, besideOwner };
}
