/** What a result adds to the stage: one person's reaction. */

import { cross, range } from 'd3-array';
import type { PuzzleOutcome } from '#/course/puzzles/outcome';
import type { Point } from '#/engine/contracts';
import {
  clamp,
  getDirection,
  getDistance,
  getNormal,
  interpolate,
  move,
  type Segment,
} from '#/web/drawing/geometry';
import { drawPerson } from '#/web/drawing/people';
import { type Box, getOverlap } from '#/web/drawing/place-labels';
import { boxPath, type Colour, path, polylinePath, type Shape } from '#/web/drawing/shapes';
import { textWidth, wrapText } from '#/web/drawing/text-metrics';
import type { StageFit } from '#/web/figure/stage/StageView';
import type { StageModel } from '#/web/figure/stage/stage-model';
import { listMarkBoxes } from './mark-boxes';

type Reaction = NonNullable<PuzzleOutcome['reaction']>;

/** In stage units. */
const GRID_STEP = 8;
const GAP = 12;
const TAIL_LENGTH = 9;
const LINE_HEIGHT = 1.2;
/** Covering one square unit costs as much as standing this much further away. */
const COVER_COST = 0.4;
const LINE_COST = 18;
/** A speech is left out if it would cover more than this share of its own area. */
const MAX_COVERED_SHARE = 0.12;

interface TextBlock {
  readonly lines: readonly string[];
  readonly fontSize: number;
  readonly size: Point;
}

/** Returns a text on one, two and three lines, since a crowded stage may have room for only one of these shapes. */
const listBlocks = (text: string, fontSize: number, padding: Point): readonly TextBlock[] =>
  [1.1, 0.65, 0.45].map((share) => {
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

const getNearestPoint = ({ at, size }: Box, [x, y]: Point): Point => [
  clamp(x, at[0] - size[0] / 2, at[0] + size[0] / 2),
  clamp(y, at[1] - size[1] / 2, at[1] + size[1] / 2),
];

/** Finds the free room that is nearest to a point. Unlike a label's, it may be anywhere within `bounds`. */
function findRoom(blocks: readonly TextBlock[], target: Point, bounds: Box, obstacles: readonly Box[]) {
  let best = { block: blocks[0] as TextBlock, box: bounds, covered: Infinity, cost: Infinity };
  for (const block of blocks) {
    const listSteps = (axis: 0 | 1) => {
      const reach = (bounds.size[axis] - block.size[axis]) / 2;
      return range(bounds.at[axis] - reach, bounds.at[axis] + reach, GRID_STEP);
    };
    for (const at of cross(listSteps(0), listSteps(1))) {
      const box: Box = { at, size: block.size };
      const distance = getDistance(getNearestPoint(box, target), target) + 0.2 * getDistance(at, target);
      if (distance >= best.cost) continue;
      const covered = obstacles.reduce((sum, other) => sum + getOverlap(box, other), 0);
      const cost = distance + COVER_COST * covered + LINE_COST * block.lines.length;
      if (cost < best.cost) best = { block, box, covered, cost };
    }
  }
  return best;
}

const grow = ({ at, size }: Box, margin: number): Box => ({ at, size: move(size, [margin, margin], 2) });

const listLineBoxes = (line: Segment, width: number): readonly Box[] =>
  range(11).map((i) => ({ at: interpolate(line, i / 10), size: [width, width] }));

function drawBubble(block: TextBlock, box: Box, speaker: Box): readonly Shape[] {
  const base = getNearestPoint(grow(box, -10), speaker.at);
  const edge = getNearestPoint(box, speaker.at);
  const tip = move(edge, getDirection([edge, speaker.at]), TAIL_LENGTH);
  const across = getNormal([base, tip]);
  const outlines = [
    boxPath(box.at, ...box.size, 12),
    polylinePath([move(base, across, 10), tip, move(base, across, -10)]),
  ];
  return [
    ...outlines.map((d) => path(d, { stroke: '--ink', width: 4 })),
    ...outlines.map((d) => path(d, { fill: '--surface' })),
    ...drawLines(block, box.at, '--ink'),
  ];
}

interface Surroundings {
  readonly bounds: Box;
  readonly obstacles: readonly Box[];
  readonly fontSize: number;
}

/** Draws someone who isn't in the scene, such as the bank. Their words are above or beside them, as there is room. */
function drawVisitor({ person, mood, says }: Reaction, { bounds, obstacles, fontSize }: Surroundings) {
  if (!says) return null;
  const corner = move(bounds.at, bounds.size, 0.4);
  const bubbles = listBlocks(says, 0.9 * fontSize, [16, 10]);
  function arrange(faceSize: number, isAbove: boolean) {
    const bodyHeight = faceSize + fontSize;
    const getSize = ([width, height]: Point): Point =>
      isAbove
        ? [Math.max(width, faceSize), height + TAIL_LENGTH + bodyHeight]
        : [width + TAIL_LENGTH + faceSize, Math.max(height, bodyHeight)];
    const blocks = bubbles.map((bubble) => ({ ...bubble, size: getSize(bubble.size) }));
    const { block, box, covered, cost } = findRoom(blocks, corner, bounds, obstacles);
    const { size } = bubbles[blocks.indexOf(block)] as TextBlock;
    const bubbleOffset: Point = isAbove ? [0, size[1] - box.size[1]] : [size[0] - box.size[0], 0];
    const faceOffset: Point = isAbove ? [0, box.size[1] - bodyHeight] : [box.size[0] - faceSize, 0];
    const bubble: Box = { at: move(box.at, bubbleOffset, 0.5), size };
    const at = move(move(box.at, faceOffset, 0.5), [0, -fontSize / 2]);
    return { block, box, bubble, at, faceSize, covered, cost };
  }
  const [large, small] = [arrange(4 * fontSize, true), arrange(2.8 * fontSize, false)];
  const { block, box, bubble, at, faceSize, covered } = large.cost < small.cost + 4 * GAP ? large : small;
  if (covered > MAX_COVERED_SHARE * box.size[0] * box.size[1]) return null;
  const name = { lines: [person], fontSize: 0.85 * fontSize };
  const shapes = [
    drawPerson(person, mood, at, faceSize),
    ...drawBubble(block, bubble, { at, size: [faceSize, faceSize] }),
    ...drawLines(name, move(at, [0, faceSize / 2 + 0.55 * fontSize]), '--ink'),
  ];
  return { shapes, box };
}

function drawSpeech(model: StageModel, reaction: Reaction, surroundings: Surroundings) {
  const { bounds, obstacles, fontSize } = surroundings;
  const person = model.marks.find((mark) => mark.type === 'person' && mark.name === reaction.person);
  if (person?.type !== 'person') return drawVisitor(reaction, surroundings);
  if (!reaction.says) return null;
  const speaker: Box = { at: person.at, size: [person.size, person.size] };
  const place = (text: string) =>
    findRoom(listBlocks(text, fontSize, [20 + TAIL_LENGTH, 12 + TAIL_LENGTH]), person.at, bounds, [
      ...obstacles,
      grow(speaker, GAP / 2),
    ]);
  const plain = place(reaction.says);
  const isNear = getOverlap(plain.box, grow(speaker, 3 * GAP)) > 0;
  // From further away, the tail could point at someone else.
  const { block, box, covered } = isNear ? plain : place(`${reaction.person}: ${reaction.says}`);
  if (covered > MAX_COVERED_SHARE * box.size[0] * box.size[1]) return null;
  return { shapes: drawBubble(block, grow(box, -TAIL_LENGTH / 2), speaker), box };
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
 */
export function drawResult(
  model: StageModel,
  { room, scale }: StageFit,
  occupied: readonly Box[],
  reaction: Reaction | undefined,
): readonly Shape[] {
  const bounds = grow({ at: move([0, 0], model.size, 0.5), size: room }, -3);
  const obstacles = [
    ...listMarkBoxes(model.marks, 1).map((box) => grow(box, 3)),
    ...model.nodes.map(({ place, tag }) => grow(place, tag ? GAP : 3)),
    ...model.cracks.flatMap(({ line }) => listLineBoxes(line, GAP)),
    ...model.marks.flatMap((mark) => (mark.type === 'arrow' ? listLineBoxes([mark.at, mark.to], GAP) : [])),
    ...model.links.flatMap(({ segment, isQuiet }) => (isQuiet ? [] : listLineBoxes(segment, 3))),
    ...occupied,
  ];
  const fontSize = clamp(13.5 / scale, 18, 21);
  return (reaction && drawSpeech(model, reaction, { bounds, obstacles, fontSize })?.shapes) ?? [];
}
