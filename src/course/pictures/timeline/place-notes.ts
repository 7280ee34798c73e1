/** Places the notes of a horizontal timeline above and below its drawing. */

import { textWidth } from '#/engine/text-metrics';
import { MIN_AXIS_WIDTH, NAME_WIDTH, type NotePlacement, type TimelineNote } from './drawing';

type Note = Pick<TimelineNote, 'title' | 'text' | 'row' | 'at'> & {
  readonly edge?: NotePlacement['edge'] | undefined;
};

/** In pixels: the space beside a leader, and between two notes. */
const PADDING = 12;
/** Must match `PictureFrame.module.css`. */
const FONT_SIZE = 15;

const PLACEMENTS: readonly NotePlacement[] = [0, 1].flatMap((tier) =>
  (['above', 'below'] as const).flatMap((edge) =>
    (['right', 'left'] as const).map((side) => ({ edge, side, tier })),
  ),
);

/**
 * Tries every combination of placements, and returns the one with the shortest leaders in which no text meets
 * another note's text or leader.
 * @throws If the notes don't fit.
 */
export function placeNotes(notes: readonly Note[], rowCount: number): readonly NotePlacement[] {
  const options = notes.map((note) => {
    const x = (note.at / 100) * MIN_AXIS_WIDTH;
    const width = PADDING + Math.max(textWidth(note.title, FONT_SIZE, true), textWidth(note.text, FONT_SIZE));
    return PLACEMENTS.map((placement) => {
      const { edge, side, tier } = placement;
      const left = side === 'right' ? x : x - width;
      const rowsCrossed = edge === 'above' ? note.row : rowCount - 1 - note.row;
      const cost = 6 * rowsCrossed + 4 * tier + (side === 'left' ? 1 : 0);
      return { placement, x, left, right: left + width, cost };
    }).filter(
      ({ placement, left, right }) =>
        left >= -NAME_WIDTH && right <= MIN_AXIS_WIDTH && placement.edge === (note.edge ?? placement.edge),
    );
  });
  type Option = (typeof options)[number][number];
  const collides = (a: Option, b: Option): boolean => {
    if (a.placement.edge !== b.placement.edge) return false;
    if (a.placement.tier === b.placement.tier)
      return a.left < b.right + PADDING && b.left < a.right + PADDING;
    const [inner, outer] = a.placement.tier < b.placement.tier ? [a, b] : [b, a];
    return outer.x > inner.left && outer.x < inner.right;
  };
  const getCost = (combination: readonly Option[]) => combination.reduce((sum, { cost }) => sum + cost, 0);
  const [best] = options
    .reduce<readonly (readonly Option[])[]>(
      (combinations, candidates) =>
        combinations.flatMap((placed) =>
          candidates
            .filter((next) => !placed.some((other) => collides(next, other)))
            .map((next) => [...placed, next]),
        ),
      [[]],
    )
    .toSorted((a, b) => getCost(a) - getCost(b));
  if (!best)
    throw new Error(`These notes don't fit, so shorten them: ${notes.map(({ title }) => title).join(' ')}`);
  return best.map(({ placement }) => placement);
}
