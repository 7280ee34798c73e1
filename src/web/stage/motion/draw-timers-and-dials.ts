/** Draws the arcs of timers and the hands of clocks. */

import { getClockReadings, type Micros } from '#/engine/sim';
import { clamp } from '#/web/drawing/geometry';
import {
  arcPath,
  circlePath,
  fadeDrawings,
  getCirclePoint,
  path,
  polylinePath,
  type Shape,
} from '#/web/drawing/shapes';
import type { StageModel, StageNode } from '../model/stage-model';

/** A timer's arc turns amber below this share. */
const TIMER_WARNING = 0.3;
const TIMER_WIDTH = 6;
/** The length of a clock's hand, as a share of its dial's size. */
const HAND_LENGTH = 0.33;

const getTimerRadius = ({ place }: StageNode) => place.size[0] / 2 + TIMER_WIDTH;

/**
 * Draws the ring on which a timer's arc runs. Without it, an arc that has nearly run out is a stray blob. It belongs to
 * the still drawing, because stroking it on every frame makes frames late.
 */
export const drawTimerTrack = (node: StageNode): Shape =>
  path(circlePath(node.place.at, getTimerRadius(node)), {
    stroke: '--ink-3',
    width: TIMER_WIDTH,
    opacity: 0.15,
  });

/** Returns the tip of each clock's hand, by node. */
export const placeHands = ({ marks, view }: StageModel, now: Micros) =>
  marks.flatMap((mark) => {
    const node = view.nodes.find(({ id }) => id === mark.node);
    if (mark.type !== 'dial' || !node) return [];
    const { wall } = getClockReadings(node, { from: view.at, at: now });
    return { node: node.id, at: getCirclePoint(mark.at, HAND_LENGTH * mark.size, wall / mark.periodUs) };
  });

/** The clocks whose hands can be dragged: all, none, or that of one node. */
export type TurnableClocks = boolean | string;

export const canTurnClock = (turnable: TurnableClocks, node: string) =>
  turnable === true || turnable === node;

/** @param turnableClocks These get a handle on their hand. */
export function drawTimersAndDials(
  { marks, nodes, view, turned }: StageModel,
  now: Micros,
  turnableClocks: TurnableClocks = false,
): Shape[] {
  return marks.flatMap((mark): Shape[] => {
    const node = nodes.find(({ id }) => id === mark.node);
    if (!node) return [];
    if (mark.type === 'timer' && node.status === 'running') {
      const left = clamp((mark.dueAt - now) / mark.fullUs);
      const stroke = left < TIMER_WARNING ? '--amber' : '--ink-3';
      const d = arcPath(node.place.at, getTimerRadius(node), 0, left);
      return left > 0.004 ? [path(d, { stroke, width: TIMER_WIDTH })] : [];
    }
    const nodeView = view.nodes.find(({ id }) => id === mark.node);
    if (mark.type !== 'dial' || !nodeView) return [];
    const radius = HAND_LENGTH * mark.size;
    // The clocks stand still while a hand is held, so that it stays under the pointer.
    const shownAt = turned?.at ?? now;
    const trueTurns = shownAt / mark.periodUs;
    const isHeld = turned?.node === node.id;
    const offsetUs = isHeld
      ? turned.offsetUs
      : getClockReadings(nodeView, { from: view.at, at: now }).wall - now;
    const turns = (shownAt + offsetUs) / mark.periodUs;
    const getHand = (at: number) => polylinePath([mark.at, getCirclePoint(mark.at, radius, at)]);
    const handle = circlePath(getCirclePoint(mark.at, radius, turns), 2.5 + mark.size / (isHeld ? 14 : 24));
    const hands = [
      path(`${arcPath(mark.at, radius, trueTurns, turns)}L${mark.at.join(' ')}z`, {
        fill: '--plum',
        opacity: 0.3,
      }),
      path(getHand(trueTurns), { stroke: '--ink-3', width: 1.5, dash: [2, 4] }),
      path(getHand(turns), { stroke: '--ink', width: 2 + mark.size / 50 }),
      path(circlePath(mark.at, 2 + mark.size / 40), { fill: '--ink' }),
      ...(canTurnClock(turnableClocks, node.id) ? [path(handle, { fill: '--plum' })] : []),
    ];
    return node.status === 'crashed' ? fadeDrawings(hands, 0.3) : hands;
  });
}
