/** Finds what is under a pointer, and what a drag means. All points are in stage units. */

import type { Mark, Point } from '#/engine/contracts';
import { type Micros, nodeId } from '#/engine/sim';
import {
  findCrossing,
  getCurvePoint,
  getDistance,
  getDistanceToSegment,
  type Segment,
} from '#/web/drawing/geometry';
import { curvePath, path, type Shape, zigzagPath } from '#/web/drawing/shapes';
import { getBodyPath } from '../marks/draw-marks';
import { getCrackHandle } from '../marks/place-tags';
import { getGap } from '../model/find-cracks';
import { type Crack, formatOffset, type StageLink, type StageModel } from '../model/stage-model';
import type { PlacedMessage } from '../motion/draw-flights';
import { canTurnClock } from '../motion/draw-timers-and-dials';
import type { FaultEditor, StageTool, Target } from './fault-editor';

const MESSAGE_REACH = 26;
const LINK_REACH = 18;
const MIN_WINDOW_SIZE = 48;
const CURVE_PIECES = 8;
const DIAL_STEPS = 100;
/** A hand that is let go closer than this share of a turn to true time is set right. */
const MIN_TURN = 0.018;

/** Splits a link's curve into straight pieces. */
const getPieces = ({ segment, bend }: StageLink): readonly Segment[] =>
  Array.from({ length: CURVE_PIECES }, (_, i) => [
    getCurvePoint(segment, bend, i / CURVE_PIECES),
    getCurvePoint(segment, bend, (i + 1) / CURVE_PIECES),
  ]);

function findNearest<T>(items: readonly T[], reach: number, getGap: (item: T) => number): T | undefined {
  const [nearest] = items.map((item) => ({ item, gap: getGap(item) })).sort((a, b) => a.gap - b.gap);
  return nearest && nearest.gap <= reach ? nearest.item : undefined;
}

/** True on the button in a browser's window, if that is drawn large enough to look like one. */
const isOnButton = ({ marks }: StageModel, [x, y]: Point): boolean =>
  marks.some((mark) => {
    if (mark.type !== 'glyph' || mark.glyph !== 'browser' || mark.size < MIN_WINDOW_SIZE) return false;
    const [dx, dy] = [(x - mark.at[0]) / mark.size, (y - mark.at[1]) / mark.size];
    return Math.abs(dx) < 0.28 && dy > 0.01 && dy < 0.26;
  });

/** About half the height of the label “Repair”. */
const HANDLE_RADIUS = 11;

/** Returns what a click at a point means with a tool, or without one. */
export function findTarget(
  model: StageModel,
  messages: readonly PlacedMessage[],
  point: Point,
  tool: StageTool | null,
): Target | null {
  const isFor = (...tools: StageTool[]) => tool === null || tool === 'menu' || tools.includes(tool);
  const cracks = model.cracks.filter(({ phase }) => phase === 'present');
  const handle = findNearest(cracks, 30, (crack) => getDistance(point, getCrackHandle(crack, model)));
  const getLinkGap = (link: StageLink) =>
    Math.min(...getPieces(link).map((piece) => getDistanceToSegment(point, piece)));
  // The handle's reach is larger than its label, and must not take a click from the next link to be cut.
  const isOnOtherLink = (crack: Crack) => {
    const labelGap = getDistance(point, getCrackHandle(crack, model)) - HANDLE_RADIUS;
    return model.links.some(
      (link) => !link.isQuiet && !crack.links.includes(link) && getLinkGap(link) < labelGap,
    );
  };
  if (handle && !(tool === 'partition' && isOnOtherLink(handle))) return { type: 'crack', crack: handle };
  const node = findNearest(model.nodes, 4, ({ place }) => getGap(place, point));
  if (node?.status === 'running' && tool === null && isOnButton(model, point)) return { type: 'button' };
  if (node && isFor('crash', 'partition', 'delay')) return { type: 'node', node };
  const reach = tool === 'drop' ? 1.4 * MESSAGE_REACH : MESSAGE_REACH;
  const placed = findNearest(messages, reach, ({ at }) => getDistance(point, at));
  if (placed && isFor('drop')) return { type: 'message', message: placed.message };
  const crack = findNearest(cracks, 10, ({ line }) => getDistanceToSegment(point, line));
  if (crack && isFor('partition')) return { type: 'crack', crack };
  const links = model.links.filter(
    (link) => !link.isQuiet || link.delayUs > 0 || tool === 'drop' || tool === 'menu',
  );
  const link = findNearest(links, tool ? 1.4 * LINK_REACH : LINK_REACH, getLinkGap);
  return link && isFor('partition', 'delay', 'drop') ? { type: 'link', link } : null;
}

type Dial = Extract<Mark, { type: 'dial' }>;

export const findDial = ({ marks }: StageModel, point: Point, editor: FaultEditor): Dial | undefined =>
  marks.find(
    (mark): mark is Dial =>
      mark.type === 'dial' &&
      canTurnClock(editor.turnableClocks, mark.node) &&
      getDistance(mark.at, point) < mark.size / 2 + 4,
  );

const GLOW = { stroke: '--plum', opacity: 0.3 };

export function drawHighlight(target: Target): readonly Shape[] {
  switch (target.type) {
    case 'node':
      return [path(getBodyPath(target.node.place, 9), { fill: '--plum', opacity: 0.25 })];
    case 'link':
      return [path(curvePath(target.link.segment, target.link.bend), { ...GLOW, width: 12 })];
    case 'crack':
      return [path(zigzagPath(target.crack.line), { ...GLOW, width: 14 })];
    case 'message':
    case 'button':
      return [];
  }
}

/** A drag in progress. */
export interface Drag {
  /** What the pointer is doing, drawn above the stage. */
  readonly preview: readonly Shape[];
  /** The clock that is drawn with another offset meanwhile. */
  readonly turned?: StageModel['turned'];
  /** Shows the end of the try that letting go would give. */
  showResult?(): void;
  finish(): void;
}

/** Returns the model as it is drawn during a drag. */
export function previewDrag(model: StageModel, turned: Drag['turned']): StageModel {
  if (!turned) return model;
  const tag = { text: formatOffset(turned.offsetUs), look: 'plum' } as const;
  const nodes = model.nodes.map((node) => (node.id === turned.node ? { ...node, tag } : node));
  return { ...model, nodes, turned };
}

function drawLine(editor: FaultEditor, { links }: StageModel, line: Segment): Drag {
  const crossed = links.filter((link) => getPieces(link).some((piece) => findCrossing(piece, line) !== null));
  const visible = crossed.filter(({ isQuiet }) => !isQuiet);
  return {
    preview: [
      ...visible.flatMap((link) => drawHighlight({ type: 'link', link })),
      path(zigzagPath(line), { stroke: '--plum', width: 4 }),
    ],
    finish: () => editor.cut(crossed),
  };
}

/** Points a clock's hand at the pointer. The clock is then at most half a turn from true time. */
function turnHand(editor: FaultEditor, dial: Dial, to: Point, now: Micros): Drag {
  const { at, periodUs } = dial;
  const node = nodeId(dial.node);
  const fromTrueTime = Math.atan2(to[0] - at[0], at[1] - to[1]) / (2 * Math.PI) - now / periodUs;
  const turns = fromTrueTime - Math.round(fromTrueTime);
  const steps = Math.abs(turns) < MIN_TURN ? 0 : Math.round(turns * DIAL_STEPS);
  const { offsetUs, ...change } = editor.dragClock(node, (steps * periodUs) / DIAL_STEPS);
  return { preview: [], turned: { node, offsetUs, at: now }, ...change };
}

/**
 * Returns what a drag along a line does: turn a clock's hand, or draw a partition.
 * @param model The stage when the drag began, because showing a result changes it.
 * @param now The time when the drag began.
 */
export function findDrag(
  editor: FaultEditor,
  model: StageModel,
  line: Segment,
  tool: StageTool | null,
  now: Micros,
): Drag | null {
  const dial = findDial(model, line[0], editor);
  if (dial && tool !== 'partition') return turnHand(editor, dial, line[1], now);
  return tool !== 'delay' ? drawLine(editor, model, line) : null;
}
