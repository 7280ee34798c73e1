/** Places a system's boxes and arrows, in CSS pixels. Dagre chooses the ranks and their order. */

import { Graph, layout } from '@dagrejs/dagre';
import { group, pairs, range } from 'd3-array';
import { getEntryId } from '#/course/system/replay';
import { type Call, type System, USERS } from '#/course/system/system';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** `x` and `y` are its centre. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export interface Arrow {
  /** A call's id, or that of the users' arrow to a service. */
  readonly id: string;
  readonly call: Call | null;
  /** Close enough together to be drawn as a curve. */
  readonly points: readonly Point[];
  readonly label: Point;
}

export interface DiagramLayout {
  readonly width: number;
  readonly height: number;
  /** By part id, and `USERS`. */
  readonly boxes: ReadonlyMap<string, Box>;
  readonly arrows: readonly Arrow[];
  readonly isVertical: boolean;
}

const LABEL = { width: 58, height: 26 };
const STEPS_PER_BEND = 12;

/** Samples a curve that leaves and reaches each point in the diagram's direction. */
function smooth(points: readonly Point[], isVertical: boolean): Point[] {
  const bends = pairs(points).flatMap(([from, to]) =>
    range(STEPS_PER_BEND).map((step) => {
      const along = step / STEPS_PER_BEND;
      const across = along * along * (3 - 2 * along);
      return {
        x: from.x + (to.x - from.x) * (isVertical ? across : along),
        y: from.y + (to.y - from.y) * (isVertical ? along : across),
      };
    }),
  );
  return [...bends, points.at(-1) as Point];
}

function layOut(system: System, isVertical: boolean, isNarrow: boolean): DiagramLayout {
  const graph = new Graph({ multigraph: true });
  graph.setGraph({
    rankdir: isVertical ? 'TB' : 'LR',
    nodesep: isNarrow ? 6 : 16,
    edgesep: 10,
    ranksep: isVertical ? 36 : 34,
    marginx: 3,
    marginy: 4,
  });
  const partSize = isNarrow ? { width: 116, height: 128 } : { width: 164, height: 122 };
  const kindCount = system.kinds.length;
  graph.setNode(
    USERS,
    isVertical ? { width: 220, height: 34 + 17 * kindCount } : { width: 104, height: 34 + 34 * kindCount },
  );
  for (const { id } of system.parts) graph.setNode(id, { ...partSize });
  const entries = [...new Set(system.kinds.map(({ entry }) => entry))];
  const edges = [
    ...entries.map((to) => ({ id: getEntryId(to), from: USERS, to, call: null })),
    ...system.calls.map((call) => ({ id: call.id, from: call.from, to: call.to, call })),
  ];
  for (const { id, from, to, call } of edges)
    graph.setEdge(from, to, call ? { ...LABEL, labelpos: 'c' } : {}, id);
  layout(graph);

  const getBox = (id: string) => graph.node(id) as Box;
  const routes = edges.map((edge) => {
    const { points } = graph.edge(edge.from, edge.to, edge.id) as { points: Point[] };
    return { ...edge, bends: points.slice(1, -1) };
  });
  const getAcross = (point: Point | undefined) => (isVertical ? point?.x : point?.y) ?? 0;

  /** Spreads the arrows of one side of a box, in the order in which they run, so that they don't cross there. */
  function getPort(route: (typeof routes)[number], end: 'from' | 'to'): Point {
    const { x, y, width, height } = getBox(route[end]);
    const getBend = ({ bends }: typeof route) => getAcross(end === 'from' ? bends[0] : bends.at(-1));
    const siblings = (group(routes, (other) => other[end]).get(route[end]) ?? []).sort(
      (a, b) => getBend(a) - getBend(b),
    );
    const offset = ((siblings.indexOf(route) + 1) / (siblings.length + 1) - 0.5) * 0.9;
    const side = end === 'from' ? 0.5 : -0.5;
    return isVertical
      ? { x: x + offset * width, y: y + side * height }
      : { x: x + side * width, y: y + offset * height };
  }

  const { width = 0, height = 0 } = graph.graph();
  return {
    width,
    height,
    isVertical,
    boxes: new Map(graph.nodes().map((id) => [id, getBox(id)])),
    arrows: routes.map((route) => {
      const { id, from, to, call, bends } = route;
      const points = smooth([getPort(route, 'from'), ...bends, getPort(route, 'to')], isVertical);
      const { x = 0, y = 0 } = graph.edge(from, to, id) as Partial<Point>;
      return { id, call, points, label: { x, y } };
    }),
  };
}

/** Below this, the labels are too small to read, and the diagram scrolls instead. */
const MIN_SCALE = 0.85;
const NARROW_WIDTH = 620;

/** Lays a system out from left to right if that fits the width, and otherwise from top to bottom. */
export function layoutDiagram(
  system: System,
  availableWidth: number,
): DiagramLayout & { readonly scale: number } {
  const isNarrow = availableWidth < NARROW_WIDTH;
  const wide = isNarrow ? null : layOut(system, false, false);
  const chosen = wide && wide.width * MIN_SCALE <= availableWidth ? wide : layOut(system, true, isNarrow);
  return { ...chosen, scale: Math.max(MIN_SCALE, Math.min(1, availableWidth / chosen.width)) };
}
