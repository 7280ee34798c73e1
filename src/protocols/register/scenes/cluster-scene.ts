/** The Lab's scene of a register: replicas in a ring, each with its value and the quorum that it waits for. */

import type { Mark, NodePlace, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { Json, NodeView } from '#/engine/sim';
import type { ReplicaState } from '../types';
import { describeWait, drawCaller, drawRegisterMessage, formatShort, getCopy } from './calls';

/** Points on a circle of radius 100, clockwise from the top, by their number. Protocols may not use trigonometry. */
// biome-ignore format: one ring per line
const RINGS: Readonly<Record<number, readonly Point[]>> = {
  3: [[0, -100], [87, 50], [-87, 50]],
  5: [[0, -100], [95, -31], [59, 81], [-59, 81], [-95, -31]],
  7: [[0, -100], [78, -62], [97, 22], [43, 90], [-43, 90], [-97, 22], [-78, -62]],
};

function drawReplica(run: SceneRun, replica: NodeView, initial: Json): Mark[] {
  const { at, pick } = run;
  const node = replica.id;
  const { value, isOld } = getCopy(run, replica, initial);
  const tone = isOld ? 'waiting' : 'stored';
  const marks: Mark[] = [
    { type: 'body', node, tone },
    { type: 'text', node, at: at(node, 0, pick(-20, -17)), text: run.getName(node), size: pick(16, 14) },
    { type: 'text', node, at: at(node, 0, pick(2, 0)), text: formatShort(value), size: pick(20, 15), tone },
    {
      type: 'text',
      node,
      at: at(node, 0, pick(23, 17)),
      text: isOld ? 'old' : '',
      size: 14,
      tone,
      isLight: true,
    },
  ];
  if (getNodeState<ReplicaState>(replica)?.isLeader)
    marks.push({
      type: 'glyph',
      node,
      at: at(node, pick(-32, -24), pick(-36, -28)),
      glyph: 'crown',
      size: 28,
      alt: 'leader',
    });
  const text = describeWait(run, replica);
  if (!text) return marks;
  const isTriangle = getRoleNodes(run.view, 'replica').length === 3;
  const [x, y] = at(node, 0, pick(60, 52) * (isTriangle || at(node)[1] < 70 ? 1 : -1));
  const bubbleAt: Point = [pick(x, Math.min(298, Math.max(62, x))), y];
  return [
    ...marks,
    { type: 'token', node, at: bubbleAt, tail: at(node), text, tone: 'waiting', size: pick(16, 14) },
  ];
}

/** @param ring The replicas, clockwise from the top. Alice stands on the left, and Bob on the right. */
export const createClusterScene = (initial: Json, ring: readonly string[]): Scene => ({
  place(pick) {
    const person = (at: Point): NodePlace => ({ at, shape: 'none', size: pick([60, 60], [46, 46]) });
    const [x, y, radiusX, radiusY] = pick([380, 196, 180, 148], [180, 250, 146, 120]);
    const personY = ring.length === 3 ? 270 : 120;
    const replicas = ring.map((id, i): [string, NodePlace] => {
      const [dx = 0, dy = 0] = RINGS[ring.length]?.[i] ?? [];
      const at: Point = [x + (radiusX * dx) / 100, y + (radiusY * dy) / 100];
      return [id, { at, shape: 'circle', size: pick([78, 78], [60, 60]) }];
    });
    return {
      ...Object.fromEntries(replicas),
      alice: person(pick([62, personY], [30, 34])),
      bob: person(pick([698, personY], [330, 34])),
    };
  },

  draw: (run) => [
    ...drawCaller(run, 'alice', run.at('alice'), run.pick(undefined, { x: 58, align: 'start' })),
    ...drawCaller(run, 'bob', run.at('bob'), run.pick(undefined, { x: 302, align: 'end' })),
    ...getRoleNodes(run.view, 'replica').flatMap((replica) => drawReplica(run, replica, initial)),
  ],

  drawMessage(message, run) {
    const token = drawRegisterMessage(message, run);
    return token && { ...token, size: 14 };
  },
});
