/** The layout of a chat on a phone, and of three phones on the stage. */

import type { Mark, Mood, NodePlace, Point, SceneRun } from '#/engine/contracts/scene';

export const CHAT_ROWS = 4;

export const CHAT_SCENE_SIZE: Point = [428, 244];

/** The part of a phone that its chat fills. */
export const CHAT_WIDTH = 112;
const CHAT_HEIGHT = 80;
const MARGIN = 4;

/** Places three phones: in the top corners, and at the bottom between them. Two messages can wait on the top link. */
export function placePhones(left: string, middle: string, right: string): Record<string, NodePlace> {
  const size = [CHAT_WIDTH + 2 * MARGIN, CHAT_HEIGHT + 2 * MARGIN] as const;
  const placePhone = (at: Point) => ({ at, shape: 'box', size }) as const;
  return { [left]: placePhone([62, 46]), [middle]: placePhone([214, 198]), [right]: placePhone([366, 46]) };
}

/** Returns the parts of a phone's chat. Rows count from 0. */
export function layOutChat({ at, getName }: SceneRun, node: string) {
  const rowHeight = CHAT_HEIGHT / CHAT_ROWS;
  const bubble = { type: 'token', node, size: 14, height: rowHeight - 2 } as const;
  const getRowPoint = (row: number, dx = 0) => at(node, dx, (row + 0.5 - CHAT_ROWS / 2) * rowHeight);

  const side = Math.sign(at(node)[0] - CHAT_SCENE_SIZE[0] / 2);
  const [x, y] = side === 0 ? at(node, -84, 6) : at(node, 40 * side, 67);
  /** Draws the phone's owner with their name, clear of the links. */
  const drawOwner = (mood: Mood): Mark[] => [
    { type: 'person', node, at: [x, y], size: 40, name: getName(node), mood },
    { type: 'text', node, at: [x, y + 30], text: getName(node) },
  ];
  /** Returns a point on the owner's free side. */
  const besideOwner = (distance: number, dy = 0): Point => [x + (side < 0 ? distance : -distance), y + dy];
  return { bubble, getRowPoint, drawOwner, besideOwner };
}
