/** What the scenes of phones share: the foods, and two shopping lists that face each other. */

import type { GlyphName, Mark, NodePlace, Point, SceneRun, SceneTone } from '#/engine/contracts/scene';
import type { Micros } from '#/engine/sim';
import { formatCount } from '#/engine/text';

const FOODS: Readonly<Record<string, GlyphName>> = {
  cheese: 'cheese',
  ham: 'ham',
  flour: 'flour',
  pizza: 'pizza',
  sushi: 'sushi',
  tacos: 'taco',
};
const MAX_ROWS = 6;
const MAX_LIST_LENGTH = 22;

/** Formats a timestamp to a tenth of a second. */
export const formatClock = (us: Micros): string => `${Number((us / 1_000_000).toFixed(1))} s`;

/** A learner can name any food in the lab. */
export const getFood = (name: string): GlyphName => FOODS[name] ?? 'dish';

/** Joins the items of a list for a message, or counts them if they are too long. */
export function formatItems(items: readonly string[]): string {
  const text = items.join(', ') || 'empty list';
  return text.length > MAX_LIST_LENGTH ? formatCount(items.length, 'item') : text;
}

/**
 * Draws the owner of a phone. An edit is saved at once, so it is nothing to cheer about.
 * @param rows What the phone shows, which is all that its owner knows.
 * @param owner The node that makes this person's edits.
 */
export function drawOwner(run: SceneRun, owner: string, rows: readonly Row[], at: Point, size: number): Mark {
  const mood = rows.some(({ isLost }) => isLost) ? 'upset' : 'calm';
  return { type: 'person', at, size, name: run.getName(owner), mood };
}

export interface Row {
  readonly text: string;
  readonly note?: string | undefined;
  readonly tone?: SceneTone | undefined;
  /** Defaults to the food that `text` names. */
  readonly glyph?: GlyphName;
  /** Set for an item that should be on the list, but isn't. */
  readonly isMissing?: boolean;
  /** Set if it is missing for good. */
  readonly isLost?: boolean;
}

export function placePhones(
  pick: SceneRun['pick'],
  first: string,
  second: string,
): Record<string, NodePlace> {
  const phone = (at: Point): NodePlace => ({ at, shape: 'box', size: pick([196, 290], [348, 112]) });
  return { [first]: phone(pick([140, 218], [180, 94])), [second]: phone(pick([620, 218], [180, 306])) };
}

/** Draws a phone that `placePhones` has placed. */
export function drawList(
  run: SceneRun,
  node: string,
  list: {
    /** The node that makes the edits. */
    readonly owner: string;
    readonly title: string;
    readonly stamp: string;
    readonly rows: readonly Row[];
    readonly speech: string | null;
  },
): Mark[] {
  const { at, pick } = run;
  const extra = list.rows.length - MAX_ROWS + 1;
  const rows = extra > 1 ? [...list.rows.slice(0, MAX_ROWS - 1), { text: `${extra} more` }] : list.rows;
  const isDense = rows.length > 3;
  const size = isDense ? pick(34, 28) : pick(58, 36);
  const items = rows.flatMap(({ text, note, tone, glyph = getFood(text), isMissing }: Row, i): Mark[] => {
    const [x, y] = pick(
      at(node, -50, isDense ? -78 + 36 * i : -62 + 68 * i),
      at(node, -148 + 111 * (i % 3), isDense ? -6 + 38 * Math.floor(i / 3) : 14),
    );
    const textX = x + size / 2 + pick(10, 4);
    const textSize = isDense ? 16 : pick(24, 17);
    return [
      {
        type: 'glyph',
        node,
        at: [x, y],
        glyph,
        size,
        count: isMissing ? 0 : 1,
        tone: isMissing ? tone : undefined,
      },
      { type: 'text', node, at: [textX, y - (note ? 8 : 0)], align: 'start', text, size: textSize, tone },
      {
        type: 'text',
        node,
        at: [textX, y + textSize / 2 + 1],
        align: 'start',
        text: note ?? '',
        size: isDense ? 14 : pick(16, 14),
        tone,
        isLight: true,
      },
    ];
  });
  const [x, y] = at(node);
  const marks: Mark[] = [
    drawOwner(
      run,
      list.owner,
      rows,
      pick([x < 380 ? 286 : 474, 322], y < 200 ? [40, 184] : [320, 218]),
      pick(84, 62),
    ),
    {
      type: 'text',
      node,
      ...pick({ at: at(node, 0, -118) }, { at: at(node, -160, -37), align: 'start' as const }),
      text: list.title,
      size: pick(20, 17),
    },
    {
      type: 'text',
      node,
      ...pick({ at: at(node, 0, 126) }, { at: at(node, 160, -37), align: 'end' as const }),
      text: list.stamp,
      size: pick(16, 14),
      isLight: true,
    },
    ...(rows.length > 0
      ? items
      : [{ type: 'text', node, at: at(node, 0, 10), text: 'empty', size: 18, isLight: true } as const]),
  ];
  if (!list.speech) return marks;
  const place = pick(
    { at: [x < 380 ? 42 : 718, 42], align: x < 380 ? 'start' : 'end' } as const,
    { at: [x, y < 200 ? 15 : 385], align: 'middle' } as const,
  );
  return [...marks, { type: 'token', node, ...place, tail: at(node), text: list.speech, size: pick(17, 14) }];
}
