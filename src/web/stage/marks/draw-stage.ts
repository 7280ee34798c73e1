/** The shapes of the stage that change only with an event. */

import { pairs, range } from 'd3-array';
import type { Point } from '#/engine/contracts';
import { interpolate, type Segment } from '#/web/drawing/geometry';
import { type Box, crosses, grow, sumOverlaps } from '#/web/drawing/place-labels';
import {
  circlePath,
  curvePath,
  fadeDrawings,
  group,
  listZigzagPoints,
  path,
  polylinePath,
  type Shape,
} from '#/web/drawing/shapes';
import { joins, type StageLink, type StageModel } from '../model/stage-model';
import { drawTimerTrack } from '../motion/draw-timers-and-dials';
import { drawBody, drawFlag, drawMark, drawTag, type PlacedMark } from './draw-marks';
import { listTextBoxes } from './mark-boxes';
import { placeTags, type Tag } from './place-tags';

const FADED_OPACITY = 0.42;
/** How finely each stroke of a crack is divided, where it has to make way. */
const CRACK_STEPS = 6;
const PIN_RADIUS = 4;

function drawLink({ segment, bend, isCut, isLossy, delayUs }: StageLink, isIdle: boolean): Shape {
  const curve = curvePath(segment, bend);
  if (isCut) return path(curve, { stroke: '--plum', width: 3.1, dash: [1, 8], opacity: 0.9 });
  const dash = isLossy ? ([9, 8] as const) : undefined;
  if (delayUs > 0 || isLossy) return path(curve, { stroke: '--plum', width: 2.5, dash, opacity: 0.9 });
  return path(curve, { stroke: '--edge', width: 2.5, opacity: isIdle ? 0.22 : 0.8 });
}

const isBusy = ({ view, scene, sceneRun }: StageModel, link: StageLink) =>
  view.messages.some((message) => joins(link, message) && scene.drawMessage(message, sceneRun));

export const listShownLinks = (model: StageModel): readonly StageLink[] =>
  model.links.filter((link) => !link.isQuiet || link.delayUs > 0 || isBusy(model, link));

/** @param showsAll Draws the quiet links too. */
export const drawLinks = (model: StageModel, showsAll = false): readonly Shape[] =>
  (showsAll ? model.links : listShownLinks(model)).map((link) =>
    drawLink(
      link,
      (model.scene.isIdleLink?.(link.a, link.b, model.sceneRun) ?? false) && !isBusy(model, link),
    ),
  );

/** Returns the path of a crack, which leaves a gap around each text. */
function crackPath(line: Segment, texts: readonly Box[]): string {
  const corners = listZigzagPoints(line);
  const crossed = texts.filter((box) => pairs(corners).some((part) => crosses(part, box)));
  if (crossed.length === 0) return polylinePath(corners);
  const pieces: Point[][] = [[]];
  for (const at of pairs(corners).flatMap((part) =>
    range(CRACK_STEPS).map((i) => interpolate(part, i / CRACK_STEPS)),
  ))
    if (sumOverlaps({ at, size: [4, 4] }, crossed) > 0) pieces.push([]);
    else pieces.at(-1)?.push(at);
  // A shorter piece would look like a stray mark.
  return pieces
    .filter(({ length }) => length > CRACK_STEPS)
    .map(polylinePath)
    .join('');
}

export function drawCracks({ cracks, marks }: StageModel): readonly Shape[] {
  const texts = cracks.length > 0 ? listTextBoxes(marks).map((box) => grow(box, 2)) : [];
  return cracks.flatMap(({ line, phase }) => {
    const d = crackPath(line, texts);
    if (phase !== 'present') return [path(d, { stroke: '--ink-3', width: 2, dash: [3, 6] })];
    return [path(d, { stroke: '--well', width: 14 }), path(d, { stroke: '--plum', width: 3.5 })];
  });
}

export const drawBodies = ({ nodes, marks }: StageModel): readonly Shape[] =>
  nodes.flatMap((node) => {
    const { id, place, status } = node;
    const body = marks.findLast((mark) => mark.type === 'body' && mark.node === id);
    const hasTimer = status === 'running' && marks.some((mark) => mark.type === 'timer' && mark.node === id);
    return [
      ...drawBody(place, body?.type === 'body' ? body : {}, status !== 'running'),
      ...(hasTimer ? [drawTimerTrack(node)] : []),
    ];
  });

export interface StyledMark {
  readonly mark: PlacedMark;
  /** True while its node is crashed or paused. */
  readonly isDown: boolean;
}

/** Returns the marks that have a place. */
export const styleMarks = ({ marks, nodes }: StageModel): readonly StyledMark[] =>
  marks
    .filter((mark) => 'at' in mark)
    .map((mark) => ({
      mark,
      isDown: nodes.some(({ id, status }) => id === mark.node && status !== 'running'),
    }));

/** Draws a mark relative to its `at`. */
export function drawStyledMark({ mark, isDown }: StyledMark): readonly Shape[] {
  if (!isDown) return drawMark(mark);
  // Inverse text needs a solid colour behind it, and other text lacks contrast on a faded one.
  if (mark.type === 'text') return drawMark({ ...mark, isInverse: false });
  if (mark.type === 'dial' && mark.pin)
    return fadeDrawings(drawMark({ ...mark, pin: { ...mark.pin, look: 'outline' } }), FADED_OPACITY);
  const isFilled = mark.type === 'token' && mark.text && (mark.look === 'solid' || mark.look === 'tint');
  return fadeDrawings(drawMark(isFilled ? { ...mark, look: 'outline' } : mark), FADED_OPACITY);
}

/** Draws a tag's leader line. That of a node's flag has the flag's colour and ends in a dot, unlike a link. */
function drawTie({ leader, pin, look }: Tag): readonly Shape[] {
  if (!pin) return leader ? [path(polylinePath(leader), { stroke: '--edge', width: 1 })] : [];
  const colour = look === 'plain' ? '--ink-3' : '--plum';
  return [
    ...(leader ? [path(polylinePath(leader), { stroke: colour, width: 2 })] : []),
    group(pin, [path(circlePath([0, 0], PIN_RADIUS), { fill: colour })]),
  ];
}

/**
 * Draws the flags of faults, and the lines that lead to them.
 * @param isRepairable Draws a Repair button on each crack.
 */
export function drawTags(model: StageModel, isRepairable: boolean): readonly Shape[] {
  const shown = placeTags(model).filter(({ look }) => isRepairable || look !== 'button');
  return [
    ...shown.flatMap(drawTie),
    ...shown.map(({ text, at, look }) =>
      look === 'button' ? drawTag(text, at, 'plum') : drawFlag(text, at, look),
    ),
  ];
}
