/** What a result adds to the stage: one person's reaction. */

import { cross, range } from 'd3-array';
import type { PuzzleOutcome } from '#/course/puzzles/outcome';
import type { Point } from '#/engine/contracts';
import { textWidth, wrapText } from '#/engine/text-metrics';
import { clamp, getDirection, getDistance, move } from '#/web/drawing/geometry';
import { drawPerson } from '#/web/drawing/people';
import {
  type Box,
  crosses,
  getNearestPoint,
  grow,
  listLineBoxes,
  sumOverlaps,
} from '#/web/drawing/place-labels';
import { boxPath, type Colour, path, type Shape } from '#/web/drawing/shapes';
import { getTailBase, MAX_TAIL_LENGTH, MIN_TAIL_LENGTH, tailPath } from '#/web/stage/marks/draw-marks';
import { listMarkBoxes, listSceneBoxes, listTextBoxes } from '#/web/stage/marks/mark-boxes';
import { listWireBoxes, placeTags } from '#/web/stage/marks/place-tags';
import type { StageModel } from '#/web/stage/model/stage-model';
import type { StageFit } from '#/web/stage/StageView';

type Reaction = NonNullable<PuzzleOutcome['reaction']>;

/** In stage units. */
const GRID_STEP = { near: 4, far: 8 };
const GAP = 12;
const TAIL_LENGTH = 9;
const PADDING: Point = [20, 8];
const LINE_HEIGHT = 1.2;
/** Covering one square unit costs as much as standing this much further away. */
const COVER_COST = 2;
/** The same for a wire or a crack, which stays clear enough behind a balloon. */
const LINE_COVER_COST = 0.15;
const LINE_COST = 18;
/** Of a speech's own area. If it would cover more, it moves away from its speaker, or else is left out. */
const MAX_COVERED_SHARE = { near: 0.06, far: 0.12 };

interface TextBlock {
  readonly lines: readonly string[];
  readonly fontSize: number;
  readonly size: Point;
}

/** Returns a text in several widths, since a crowded stage may have room for only one of these shapes. */
const listBlocks = (text: string, fontSize: number, padding: Point): readonly TextBlock[] =>
  [1.1, 0.65, 0.55, 0.4].map((share) => {
    const longestWord = Math.max(...text.split(' ').map((word) => textWidth(word, fontSize)));
    const lines = wrapText(text, Math.max(longestWord, share * textWidth(text, fontSize)), 9, fontSize);
    const width = Math.max(...lines.map((line) => textWidth(line, fontSize, true)));
    return { lines, fontSize, size: move([width, lines.length * LINE_HEIGHT * fontSize], padding) };
  });

const drawLines = ({ lines, fontSize }: Omit<TextBlock, 'size'>, centre: Point, fill: Colour): Shape[] =>
  lines.map((text, i) => ({
    type: 'text',
    at: move(centre, [0, (i - (lines.length - 1) / 2) * LINE_HEIGHT * fontSize]),
    text,
    size: fontSize,
    fill,
    isBold: true,
    align: 'middle',
  }));

interface Surroundings {
  readonly bounds: Box;
  readonly obstacles: readonly Box[];
  readonly lines: readonly Box[];
  /** Those of the obstacles that no tail may cross. */
  readonly texts: readonly Box[];
  readonly fontSize: number;
}

/**
 * Finds the free room that is nearest to a point. Unlike a label's, it may be anywhere within the bounds.
 * @param speakerRadius Set if a tail must reach someone who stands at the point.
 */
function findRoom(
  blocks: readonly TextBlock[],
  target: Point,
  { bounds, obstacles, lines, texts }: Surroundings,
  speakerRadius?: number,
) {
  let best = { block: blocks[0] as TextBlock, box: bounds, covered: Infinity, cost: Infinity };
  const step = speakerRadius ? GRID_STEP.near : GRID_STEP.far;
  for (const block of blocks) {
    const wrapCost = LINE_COST * block.lines.length;
    // This runs for each value of a held slider, so it skips the places that are too far away to be chosen.
    const maxGap = Math.min(best.cost - wrapCost, speakerRadius ? speakerRadius + MAX_TAIL_LENGTH : Infinity);
    const listSteps = (axis: 0 | 1) => {
      const reach = (bounds.size[axis] - block.size[axis]) / 2;
      return range(bounds.at[axis] - reach, bounds.at[axis] + reach, step).filter(
        (at) => Math.abs(at - target[axis]) - block.size[axis] / 2 <= maxGap,
      );
    };
    for (const at of cross(listSteps(0), listSteps(1))) {
      const box: Box = { at, size: block.size };
      const edge = getNearestPoint(box, target);
      const gap = getDistance(edge, target);
      const tailLength = speakerRadius ? gap - speakerRadius : 0;
      const isInReach =
        !speakerRadius || (tailLength >= MIN_TAIL_LENGTH / 2 && tailLength <= MAX_TAIL_LENGTH);
      const distance = gap + 0.2 * getDistance(at, target);
      if (!isInReach || distance + wrapCost >= best.cost) continue;
      const tail: Box = { at: move(edge, getDirection([edge, target]), tailLength / 2), size: [12, 12] };
      const covered = sumOverlaps(box, obstacles) + (speakerRadius ? sumOverlaps(tail, obstacles) : 0);
      if (distance + COVER_COST * covered + wrapCost >= best.cost) continue;
      const cost = distance + COVER_COST * covered + LINE_COVER_COST * sumOverlaps(box, lines) + wrapCost;
      if (cost >= best.cost) continue;
      const tailLine = [getTailBase(box, target).base, target] as const;
      if (!speakerRadius || !texts.some((text) => crosses(tailLine, text)))
        best = { block, box, covered, cost };
    }
  }
  return best;
}

const isFree = ({ box, covered }: { box: Box; covered: number }, maxShare = MAX_COVERED_SHARE.far) =>
  covered <= maxShare * box.size[0] * box.size[1];

/** @param speaker The tail ends at their head. Without one, there is no tail. */
function drawBalloon(block: TextBlock, box: Box, speaker?: Box): readonly Shape[] {
  const paint = { fill: '--surface', stroke: '--ink' };
  const shapes = [path(boxPath(box.at, ...box.size, 15), paint), ...drawLines(block, box.at, '--ink')];
  if (!speaker) return shapes;
  const { base } = getTailBase(box, speaker.at);
  const length = Math.max(TAIL_LENGTH, getDistance(base, speaker.at) - 0.45 * speaker.size[0]);
  return [...shapes, path(tailPath(box, move(base, getDirection([base, speaker.at]), length)), paint)];
}

/** Draws someone who isn't in the scene, such as the bank. Their words are above or beside them, as there is room. */
function drawVisitor({ person, mood, says }: Reaction, surroundings: Surroundings) {
  if (!says) return null;
  const { bounds, fontSize } = surroundings;
  const corner = move(bounds.at, bounds.size, 0.4);
  const bubbles = listBlocks(says, 0.9 * fontSize, [16, 10]);
  function arrange(faceSize: number, isAbove: boolean) {
    const bodyHeight = faceSize + fontSize;
    const getSize = ([width, height]: Point): Point =>
      isAbove
        ? [Math.max(width, faceSize), height + TAIL_LENGTH + bodyHeight]
        : [width + TAIL_LENGTH + faceSize, Math.max(height, bodyHeight)];
    const blocks = bubbles.map((bubble) => ({ ...bubble, size: getSize(bubble.size) }));
    const { block, box, covered, cost } = findRoom(blocks, corner, surroundings);
    const { size } = bubbles[blocks.indexOf(block)] as TextBlock;
    const bubbleOffset: Point = isAbove ? [0, size[1] - box.size[1]] : [size[0] - box.size[0], 0];
    const faceOffset: Point = isAbove ? [0, box.size[1] - bodyHeight] : [box.size[0] - faceSize, 0];
    const bubble: Box = { at: move(box.at, bubbleOffset, 0.5), size };
    const at = move(move(box.at, faceOffset, 0.5), [0, -fontSize / 2]);
    return { block, box, bubble, at, faceSize, covered, cost };
  }
  const [large, small] = [arrange(4 * fontSize, true), arrange(2.8 * fontSize, false)];
  const { block, box, bubble, at, faceSize, covered } = large.cost < small.cost + 4 * GAP ? large : small;
  if (!isFree({ box, covered })) return null;
  const name = { lines: [person], fontSize: 0.85 * fontSize };
  const shapes = [
    drawPerson(person, mood, at, faceSize),
    ...drawBalloon(block, bubble, { at, size: [faceSize, faceSize] }),
    ...drawLines(name, move(at, [0, faceSize / 2 + 0.55 * fontSize]), '--ink'),
  ];
  return { shapes, box, reachesSpeaker: true };
}

function drawSpeech(model: StageModel, reaction: Reaction, surroundings: Surroundings) {
  const { obstacles, fontSize } = surroundings;
  const person = model.marks.find((mark) => mark.type === 'person' && mark.name === reaction.person);
  if (person?.type !== 'person') {
    // Close to someone else, the words would seem to be theirs.
    const people = listMarkBoxes(model.marks.filter(({ type }) => type === 'person')).map((box) =>
      grow(box, 2 * GAP),
    );
    // Unlike a balloon, a visitor isn't opaque, so a crack would run through them.
    const cracks = model.cracks.flatMap(({ line }) => listLineBoxes(line, 2 * GAP));
    return drawVisitor(reaction, {
      ...surroundings,
      obstacles: [...obstacles, ...cracks],
      lines: [...surroundings.lines, ...people],
    });
  }
  if (!reaction.says) return null;
  const speaker: Box = { at: person.at, size: [person.size, person.size] };
  const others = obstacles.filter(({ at }) => at !== person.at);
  const near = findRoom(
    listBlocks(reaction.says, fontSize, PADDING),
    person.at,
    { ...surroundings, obstacles: others },
    person.size / 2,
  );
  if (isFree(near, MAX_COVERED_SHARE.near))
    return { shapes: drawBalloon(near.block, near.box, speaker), box: near.box, reachesSpeaker: true };
  // From further away, a tail could point at someone else.
  const far = findRoom(
    listBlocks(`${reaction.person}: ${reaction.says}`, fontSize, PADDING),
    person.at,
    surroundings,
  );
  return isFree(far)
    ? { shapes: drawBalloon(far.block, far.box), box: far.box, reachesSpeaker: false }
    : null;
}

/** Gives the affected person the mood of the result, which may be more than they knew during the run. */
export const withReaction = (model: StageModel, reaction: Reaction | undefined): StageModel => ({
  ...model,
  marks: model.marks.map((mark) =>
    mark.type === 'person' && mark.name === reaction?.person ? { ...mark, mood: reaction.mood } : mark,
  ),
});

/**
 * Draws the speech where it covers least, which may be in the stage's margins.
 * @param occupied What else must stay visible.
 * @returns Null if nobody speaks, or there is no room.
 */
export function drawResult(
  model: StageModel,
  { room, scale }: StageFit,
  occupied: readonly Box[],
  reaction: Reaction | undefined,
) {
  if (!reaction) return null;
  const bounds = grow({ at: move([0, 0], model.size, 0.5), size: room }, -2);
  const obstacles = [...listSceneBoxes(model), ...placeTags(model), ...occupied].map((box) => grow(box, 2));
  const lines = [
    ...model.cracks.flatMap(({ line }) => listLineBoxes(line, GAP)),
    ...model.marks.flatMap((mark) =>
      mark.type === 'arrow' ? listLineBoxes([mark.at, mark.to], 2 * GAP) : [],
    ),
    ...model.links.flatMap((link) => (link.isQuiet ? [] : listWireBoxes(link, [8, 8]))),
  ];
  // A tail is wider than a line, but may graze the padding of a token.
  const texts = model.marks.flatMap((mark) =>
    listTextBoxes([mark]).map((box) => grow(box, mark.type === 'token' ? -4 : 2)),
  );
  return drawSpeech(model, reaction, {
    bounds,
    obstacles,
    lines,
    texts,
    fontSize: clamp(12 / scale, 16, 21),
  });
}
