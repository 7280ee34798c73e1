/** Lays out a space-time diagram: one lane per node, with messages as arrows. Positions are CSS pixels. */

import { pairs } from 'd3-array';
import type {
  Flight,
  NodeSpan,
  OperationSpan,
  PartitionSpan,
  TraceModel,
} from '#/engine/presentation/read-trace';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Micros, NodeId } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { clamp, type Segment } from '#/web/drawing/geometry';
import { formatNode } from '../format/names';
import type { Run } from '../run';
import { measureLabel } from './label-box';
import { getClampedX, roundToTenth, type Viewport } from './viewport';

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The part of the timeline that shows one run. */
export interface Pane {
  readonly viewport: Viewport;
  readonly top: number;
  readonly bottom: number;
}

interface Lane {
  readonly id: NodeId;
  readonly name: string;
  readonly y: number;
}

interface Arrow {
  readonly flight: Flight;
  readonly line: Segment;
}

export interface LaneLayout {
  readonly lanes: readonly Lane[];
  /** The distance between lanes. */
  readonly gap: number;
  /** Returns the lane of a node or of its host, or undefined if the lane is hidden. */
  readonly getY: (node: NodeId | null) => number | undefined;
  readonly arrows: readonly Arrow[];
  readonly spans: readonly (Rect & { readonly span: NodeSpan })[];
  readonly bands: readonly (Rect & { readonly partition: PartitionSpan; readonly text: string })[];
  readonly bars: readonly (Rect & { readonly operation: OperationSpan })[];
}

/** If there are more lanes than this, and they would be closer than `MIN_GAP`, client lanes are hidden. */
const MAX_CROWDED_LANES = 5;
const MIN_GAP = 17;
const THIN_BAR_HEIGHT = 6;

const getLaneName = (scenario: Scenario, id: NodeId): string => capitalize(formatNode(scenario, id));

/** Returns the width of the column of lane names. */
export function measureNameColumn(scenario: Scenario): number {
  const widths = scenario.nodes.map(({ id, host }) => (host ? 0 : measureLabel(getLaneName(scenario, id))));
  return Math.ceil(Math.max(...widths)) + 10;
}

type LaneSource = Pick<Run, 'scenario' | 'clientRole'>;

function selectLaneNodes({ scenario, clientRole }: LaneSource, height: number): Scenario['nodes'] {
  const hosts = scenario.nodes.filter(({ host }) => host === undefined);
  const isCrowded = hosts.length > MAX_CROWDED_LANES && height / hosts.length < MIN_GAP;
  const servers = hosts.filter(({ role }) => role !== clientRole);
  return isCrowded && servers.length > 1 ? servers : hosts;
}

/** @param hasTallBars Makes operation bars tall enough to contain their labels. */
export function layoutLanes(
  run: LaneSource,
  model: TraceModel,
  { viewport, top, bottom }: Pane,
  hasTallBars: boolean,
): LaneLayout {
  const { scenario } = run;
  const nodes = selectLaneNodes(run, bottom - top);
  const margin = clamp((bottom - top) / nodes.length / 2, 8, 20);
  const gap = (bottom - top - 2 * margin) / Math.max(1, nodes.length - 1);
  const lanes = nodes.map(({ id }, i) => ({
    id,
    name: getLaneName(scenario, id),
    y: Math.round(top + margin + i * gap),
  }));
  const yByNode = new Map(
    scenario.nodes.map(({ id, host = id }) => [id, lanes.find((lane) => lane.id === host)?.y]),
  );
  const getY = (node: NodeId | null) => (node === null ? undefined : yByNode.get(node));
  const isVisible = (from: Micros, to: Micros) => from <= viewport.to && to >= viewport.from;
  /** Returns a box centred on `y`, or none if it isn't visible. */
  const toBoxes = (from: Micros, to: Micros, y: number | undefined, height: number): Rect[] => {
    if (y === undefined || !isVisible(from, to)) return [];
    const x = getClampedX(viewport, from);
    const width = roundToTenth(getClampedX(viewport, Math.min(to, viewport.to)) - x);
    return [{ x, y: y - height / 2, width, height }];
  };
  const spanHeight = Math.round(clamp(gap - 2, 14, 18));

  const bands = model.partitions.flatMap((partition) => {
    const { ys, text } = locatePartition(scenario, partition, lanes, getY);
    return ys
      .flatMap((y) => toBoxes(partition.start.at, partition.endAt, y, Math.round(clamp(gap - 10, 14, 20))))
      .map((box) => ({ ...box, partition, text }));
  });
  const arrows = model.flights.flatMap((flight): Arrow[] => {
    const { start, end, endAt, progress } = flight;
    const [fromY, toY] = [getY(start.from), getY(start.to)];
    if (fromY === undefined || toY === undefined || fromY === toY || !isVisible(start.at, endAt)) return [];
    const isCut = end?.type === 'dropped' && end.reason === 'cut';
    const band = bands.find(({ partition, y, height }) => {
      const isBetween = (y + height / 2 - fromY) * (y + height / 2 - toY) < 0;
      return isCut && isBetween && partition.start.at <= endAt && endAt <= partition.endAt;
    });
    // A lost message ends clear of both lanes, so that its direction and its cross are visible.
    const maxProgress = end?.type === 'dropped' ? Math.max(0.5, 1 - 13 / Math.abs(toY - fromY)) : 1;
    const endY = band ? band.y + band.height / 2 : fromY + (toY - fromY) * clamp(progress, 0.3, maxProgress);
    return [
      {
        flight,
        line: [
          [viewport.x(start.at), fromY],
          [viewport.x(endAt), roundToTenth(endY)],
        ],
      },
    ];
  });
  const spans = model.spans.flatMap((span) =>
    toBoxes(span.start.at, span.endAt, getY(span.node), spanHeight).map((box) => ({ ...box, span })),
  );
  const bars = model.operations.flatMap((operation) => {
    const { start, end } = operation;
    const height = hasTallBars ? spanHeight : THIN_BAR_HEIGHT;
    const boxes = toBoxes(start.at, end?.at ?? Number.POSITIVE_INFINITY, getY(start.node), height);
    return boxes.map((box) => ({ ...box, operation }));
  });
  return { lanes, gap, getY, arrows, spans, bands, bars };
}

/**
 * Returns the centre of each gap between lanes that can't reach each other. If all still can, returns the gap
 * next to the sender of the first cut link.
 */
function locatePartition(
  { nodes, links }: Scenario,
  partition: PartitionSpan,
  lanes: readonly Lane[],
  getY: LaneLayout['getY'],
): { ys: number[]; text: string } {
  const sides = new Map(nodes.map(({ id }) => [id, id]));
  for (const { between } of links) {
    if (partition.links.some(({ from, to }) => between.includes(from) && between.includes(to))) continue;
    const [kept, merged] = between.map((id) => sides.get(id) ?? id) as [NodeId, NodeId];
    for (const [id, side] of sides) if (side === merged) sides.set(id, kept);
  }
  const gaps = pairs(lanes).map(([above, below]) => ({ above, below, y: (above.y + below.y) / 2 }));
  const borders = gaps.filter(({ above, below }) => sides.get(above.id) !== sides.get(below.id));
  if (borders.length > 0) return { ys: borders.map(({ y }) => y), text: 'partition' };
  const [link] = partition.links;
  const [fromY, toY] = [getY(link?.from ?? null), getY(link?.to ?? null)];
  if (fromY === undefined || toY === undefined || fromY === toY) return { ys: [], text: '' };
  const adjacent = gaps.filter(({ above, below }) => (fromY < toY ? above : below).y === fromY);
  return { ys: adjacent.map(({ y }) => y), text: 'link cut' };
}
