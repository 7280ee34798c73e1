/** Places the labels of messages in a frame that stands still, where they needn't follow their wires. */

import { cross, least, pairs } from 'd3-array';
import type { Point } from '#/engine/contracts';
import { getCurvePoint, getDistance, move, type Segment } from '#/web/drawing/geometry';
import { type Box, crosses, getBoxGap, grow, moveInside, sumOverlaps } from '#/web/drawing/place-labels';
import { listShownLinks } from '../marks/draw-stage';
import { listSceneBoxes } from '../marks/mark-boxes';
import { listLeaderBoxes, listStrokeBoxes, placeTags } from '../marks/place-tags';
import type { StageModel } from '../model/stage-model';
import { type Flight, type PlacedLabel, SHIFTS } from './place-flights';

/** From a message to its label, in stage units. */
const GAPS = [2, 7];
/** Along a side of the message. At 1, their corners touch. */
const OFFSETS = [0, 0.35, -0.35, 0.7, -0.7, 1, -1];
const SIDES: readonly Point[] = [
  [0, 1],
  [0, -1],
  [1, 0],
  [-1, 0],
];
/** Beside another message that is nearer than this, a label might belong to either. */
const CLEAR_GAP = 12;

type Body = Flight & Box & { readonly lane: number; readonly label: PlacedLabel | null };

function listPlaces({ at, size: bodySize }: Box, size: Point): Box[] {
  const [width, height] = move(move([0, 0], bodySize, 0.5), size, 0.5);
  return cross(GAPS, OFFSETS).flatMap(([gap, offset]) =>
    SIDES.map(([x, y]) => ({
      at: move(at, x === 0 ? [offset * width, y * (height + gap)] : [x * (width + gap + 1), offset * height]),
      size,
    })),
  );
}

/** True if a label clearly belongs to one message. Above a row of them, its middle decides. */
function isNearer(label: Box, owner: Box, other: Box): boolean {
  const lead = getBoxGap(label, other) - getBoxGap(label, owner);
  return (
    lead > 1 || (lead > -1 && getDistance(label.at, other.at) > getDistance(label.at, owner.at) + CLEAR_GAP)
  );
}

const listWires = (model: StageModel) =>
  listShownLinks(model).flatMap(({ segment, bend }): Segment[] =>
    bend === 0 ? [segment] : pairs([0, 0.25, 0.5, 0.75, 1].map((at) => getCurvePoint(segment, bend, at))),
  );

/** Returns a message at other places on its wire, nearest first. */
function listShifted<T extends Body>(body: T): T[] {
  const { track, lane } = body;
  const end = track.route.crackAt === null ? track.end : body.distance;
  return SHIFTS.map((shift) => body.distance + shift)
    .filter((distance) => track.start <= distance && distance <= end)
    .map((distance) => ({ ...body, distance, at: track.route.getPoint(distance / track.length, lane) }));
}

/**
 * Gives each label a place that is nearer to its message than to any other message or mark, and that no crack or
 * flag's line crosses. It keeps the place that it had in motion, unless another is clearer. Where it has none, it
 * becomes compact, and then its message moves a little.
 * @param moving As they are placed in motion. Earlier ones choose first.
 * @returns The same messages. `label` is null where there is no such place.
 */
export function placeStillLabels<T extends Body>(moving: readonly T[], model: StageModel): T[] {
  if (moving.length === 0) return [];
  const [scene, tags, wires] = [listSceneBoxes(model), placeTags(model), listWires(model)];
  const fixed = [...scene, ...tags, ...listStrokeBoxes(model)];
  const leaders = listLeaderBoxes(tags);
  const bodies = moving.map((body): T => ({ ...body, label: null }));

  function findLabel(body: T, others: readonly T[], drawing: T['track']['label']): PlacedLabel | undefined {
    if (!drawing) return undefined;
    const taken = [
      body,
      ...others,
      ...others.flatMap(({ label }) => (label ? grow(label, 1) : [])),
      ...fixed,
    ];
    const near = taken.filter((other) => getBoxGap(body, other) < Math.max(...drawing.size) + CLEAR_GAP);
    const places = [
      ...(body.label?.size === drawing.size ? [body.label] : []),
      ...listPlaces(body, drawing.size),
    ]
      .map((box) => moveInside(box, model.size))
      .filter((box) => {
        const gap = getBoxGap(box, body);
        return (
          gap < CLEAR_GAP &&
          sumOverlaps(grow(box, -0.5), near) === 0 &&
          others.every((other) => isNearer(box, body, other)) &&
          scene.every((other) => getBoxGap(box, other) > gap - 1.5)
        );
      });
    const best = least(
      places,
      (box) =>
        2 * wires.filter((wire) => crosses(wire, grow(box, 2))).length +
        others.filter((other) => getBoxGap(box, other) < CLEAR_GAP).length +
        (sumOverlaps(
          grow(box, 3),
          near.filter((other) => other !== body),
        ) > 0
          ? 0.5
          : 0),
    );
    return best && { ...best, shapes: drawing.shapes };
  }

  for (const [i, original] of moving.entries()) {
    const { label: full, compactLabel } = original.track;
    // A repeat needs a label only if the message ahead has none, or is still in its receiver.
    const isSaid = original.isRepeat && bodies.some(({ track, label }) => label && track === original.track);
    if (!full || isSaid) continue;
    const others = bodies.filter((_, k) => k !== i);
    const isFree = (body: T) =>
      sumOverlaps(grow(body, -1), [...others, ...fixed]) === 0 &&
      others.every((other) => !other.label || isNearer(other.label, other, body));
    // A flag's line that ended at a message would seem to be about it.
    const positions =
      sumOverlaps(original, leaders) > 0
        ? [...listShifted(original), original]
        : [original, ...listShifted(original)];
    for (const body of positions) {
      if (body !== original && !isFree(body)) continue;
      const label = findLabel(body, others, full) ?? findLabel(body, others, compactLabel);
      if (!label) continue;
      bodies[i] = { ...body, label };
      break;
    }
  }
  return bodies;
}
