import type { Mark, Point, SceneRun } from '#/engine/contracts/scene';
import type { Effect } from '#/engine/sim';

const MAX_NOTES = 4;
const GAP = 6;

/**
 * Draws each charge on a card as a banknote, two in a row around `centre`. Without a charge, it draws an outline.
 * They say nothing to a screen reader, so write the total beside them.
 * @param width Of one note. All notes fit an area that is about twice as wide, and as high.
 */
export function drawCharges(
  { mark }: SceneRun,
  charges: readonly Effect<{ readonly amount: number }>[],
  centre: Point,
  width: number,
): Mark[] {
  const shown = charges.slice(0, MAX_NOTES);
  const [columns, rows] = [Math.min(2, shown.length), Math.ceil(shown.length / 2)];
  const height = Math.round(width * (rows > 1 ? 0.42 : 0.6));
  const note = { type: 'token', width, height, size: Math.round(0.56 * height), alt: '' } as const;
  if (shown.length === 0) return [{ ...note, at: centre, look: 'ghost' }];
  return shown.map((charge, i) => {
    const isOverflow = i === MAX_NOTES - 1 && charges.length > MAX_NOTES;
    return {
      ...note,
      look: 'banknote',
      at: [
        centre[0] + (width + GAP) * ((i % 2) - (columns - 1) / 2),
        centre[1] + (height + GAP) * (Math.floor(i / 2) - (rows - 1) / 2),
      ],
      text: isOverflow ? `+${charges.length - i}` : `$${charge.value.amount}`,
      // The customer meant to pay once, so the first note is never the one too many.
      tone: i === 0 ? 'ok' : mark(charge, 'ok'),
    };
  });
}

/** Draws the card statement from which a customer learns, after the run, that she has paid too much. */
export const drawStatement = (total: string, at: Point): Mark => ({
  type: 'token',
  at,
  text: `Card bill: ${total}`,
  tone: 'waiting',
  size: 15,
});
