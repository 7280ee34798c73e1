/** The room that a scene takes. Flags, labels, waiting messages and speech keep out of it. */

import type { Mark, NodePlace, Point } from '#/engine/contracts';
import { getDirection, getDistance, move } from '#/web/drawing/geometry';
import { type Box, getOverlap, listLineBoxes } from '#/web/drawing/place-labels';
import { getGap } from '../model/find-cracks';
import { getTailBase, getTextBox, MAX_TAIL_LENGTH, MIN_TAIL_LENGTH } from './draw-marks';

/** How much of a drawing's width counts. Its corners are usually empty. */
const DRAWING_SHARE = 0.8;
/** From a node's edge to the outer edge of its timer, in stage units. */
export const TIMER_REACH = 9;

/** Returns the box of a mark that must stay visible, in stage units. Lines and empty texts have none. */
export function getMarkBox(mark: Mark): Box | null {
  if (mark.type === 'glyph' || mark.type === 'dial' || mark.type === 'person')
    return { at: mark.at, size: [DRAWING_SHARE * mark.size, DRAWING_SHARE * mark.size] };
  if (mark.type === 'dots' && mark.items.length > 0) {
    const { items, size, step, rows = { length: items.length, step } } = mark;
    const across = move([0, 0], step, Math.min(items.length, rows.length) - 1);
    const [x, y] = move(across, rows.step, Math.ceil(items.length / rows.length) - 1);
    return { at: move(mark.at, [x, y], 0.5), size: [Math.abs(x) + size, Math.abs(y) + size] };
  }
  if (mark.type !== 'token' && !(mark.type === 'text' && mark.text)) return null;
  const { centre, width, height } = getTextBox(mark);
  return { at: move(mark.at, centre), size: [width, height] };
}

export const listMarkBoxes = (marks: readonly Mark[]): readonly Box[] =>
  marks.flatMap((mark) => getMarkBox(mark) ?? []);

export const listTextBoxes = (marks: readonly Mark[]): readonly Box[] =>
  listMarkBoxes(marks.filter((mark) => 'text' in mark && mark.text));

/** Returns boxes along the tails of the balloons. */
const listTailBoxes = (marks: readonly Mark[]): readonly Box[] =>
  marks.flatMap((mark) =>
    mark.type === 'token' && mark.tail
      ? listLineBoxes([getTailBase(getMarkBox(mark) as Box, mark.tail).base, mark.tail], 8)
      : [],
  );

export const hasTimer = (marks: readonly Mark[], node: string | undefined): boolean =>
  marks.some((mark) => mark.type === 'timer' && mark.node === node);

/** Returns how much of a wire its node takes with a timer, or with a crown that stands on the wire's `end`. */
export function getWireMargin(marks: readonly Mark[], node: string, end: Point): number {
  const isCovered = marks.some(
    (mark) => mark.type === 'glyph' && mark.glyph === 'crown' && getDistance(mark.at, end) < mark.size / 2,
  );
  return isCovered || hasTimer(marks, node) ? TIMER_REACH : 1;
}

/** Returns boxes that fill a node's body, with its timer. A round one takes three. */
export function listBodyBoxes({ at, size, shape }: NodePlace, margin = 0): readonly Box[] {
  const [width, height] = move(size, [margin, margin], 2);
  if (shape === 'none') return [];
  if (shape !== 'circle') return [{ at, size: [width, height] }];
  return [
    { at, size: [0.96 * width, 0.4 * height] },
    { at, size: [0.74 * width, 0.74 * height] },
    { at, size: [0.4 * width, 0.96 * height] },
  ];
}

/** Returns the boxes of all marks, tails and bodies. */
export const listSceneBoxes = ({
  marks,
  nodes,
}: {
  readonly marks: readonly Mark[];
  readonly nodes: readonly { readonly id: string; readonly place: NodePlace }[];
}): readonly Box[] => [
  ...listMarkBoxes(marks),
  ...listTailBoxes(marks),
  ...nodes.flatMap(({ id, place }) => listBodyBoxes(place, hasTimer(marks, id) ? TIMER_REACH : 0)),
];

/** Ends each balloon's tail at its speaker's edge, or at a mark that stands in between. */
export function aimTails(marks: readonly Mark[], places: readonly NodePlace[]): readonly Mark[] {
  return marks.map((mark) => {
    if (mark.type !== 'token' || !mark.tail) return mark;
    const { base } = getTailBase(getMarkBox(mark) as Box, mark.tail);
    const direction = getDirection([base, mark.tail]);
    const boxes = listMarkBoxes(marks.filter((other) => other !== mark));
    const margin = hasTimer(marks, mark.node) ? TIMER_REACH : 1;
    const isTaken = (at: Point) =>
      places.some((place) => place.shape !== 'none' && getGap(place, at) <= margin) ||
      boxes.some((box) => getOverlap(box, { at, size: [6, 6] }) > 0);
    const maxLength = Math.min(MAX_TAIL_LENGTH, getDistance(base, mark.tail));
    let length = MIN_TAIL_LENGTH;
    while (length < maxLength && !isTaken(move(base, direction, length))) length += 2;
    return { ...mark, tail: move(base, direction, length) };
  });
}
