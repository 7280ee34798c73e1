/** Everything a tape shows at a position, laid out: a pure function of the run, the window and the width. */

import type { Scenario } from '#/scenario/schema/scenario';
import type { Entry, MessageView, Micros, NodeView } from '#/sim';
import { totalEntryCount } from '#/sim';
import { type Arrow, arrowsOf } from './arrows';
import {
  getArrowLabels,
  getBandLabels,
  getCallLabels,
  getLaneLabels,
  getMarkLabels,
  getTimerLabels,
} from './label-candidates';
import type { Overlay, StampLayer, StampPlan } from './overlay';
import { type Box, type PlacedLabel, placeLabels, type Segment } from './place-labels';
import {
  bandsOf,
  CALL_HEIGHT,
  type CallBar,
  type CutBand,
  callsOf,
  type LaneRun,
  laneRunsOf,
  lanesById,
  type MarkAt,
  marksOf,
  type TimerBar,
  timersOf,
} from './span-layout';
import { LABEL_SIZE } from './text-width';
import type { TraceSpans } from './trace-spans';
import type { Traffic } from './traffic';
import { type TrafficDrawing, trafficDrawing } from './traffic';
import { getAxisTicks, type Lanes, type Viewport } from './viewport';

export interface Position {
  readonly story: TraceSpans;
  /** What lasts, of the whole run, where the story is that of a part of it. */
  readonly lasting?: TraceSpans;
  /** Where there is too much to look at one by one. */
  readonly traffic?: Traffic | null;
  readonly trace: readonly Entry[];
  /** The time of the last event that has been; told where there is traffic. */
  readonly at?: Micros;
  /** What is still on its way, and the timers that run; nothing where only a trace is at hand. */
  readonly messages: readonly Pick<MessageView, 'entry' | 'arrivesAt'>[];
  readonly nodes: readonly Pick<NodeView, 'id' | 'timers'>[];
  /** Whether calls are operations on a shared object. */
  readonly shared?: boolean;
  readonly overlay?: Overlay | undefined;
  readonly stamps?: StampLayer | null;
}

export interface Drawing {
  readonly arrows: readonly Arrow[];
  readonly timers: readonly TimerBar[];
  readonly calls: readonly CallBar[];
  readonly laneRuns: readonly LaneRun[];
  readonly bands: readonly CutBand[];
  readonly marks: readonly MarkAt[];
  readonly labels: readonly PlacedLabel[];
  /** The stamps of a clock, where one is shown, and which of them found room. */
  readonly stamps: { readonly plan: StampPlan; readonly placed: readonly PlacedLabel[] } | null;
  readonly ticks: ReturnType<typeof getAxisTicks>;
  /** Too much for single arrows: lines without names, drawn as one. */
  readonly crowded: boolean;
  /** Instead of all that: how many messages came to each node. */
  readonly traffic: TrafficDrawing | null;
}

/** More messages than this in one window are drawn as a texture. */
export const CROWD = 400;

const around = (x: number, y: number, r: number): Box => ({
  x: x - r,
  y: y - r,
  width: 2 * r,
  height: 2 * r,
});

function glyphs(
  drawing: Pick<Drawing, 'arrows' | 'timers' | 'calls' | 'marks' | 'laneRuns'>,
  viewport: Viewport,
): Box[] {
  const boxes: Box[] = [];
  for (const { points, status } of drawing.arrows) {
    const [first, last] = [points[0], points.at(-1)];
    if (first) boxes.push(around(first[0], first[1], 4));
    if (last) boxes.push(around(last[0], last[1], status === 'dropped' ? 8 : 5));
  }
  for (const { x1, x2, dueX, y } of drawing.timers) {
    boxes.push({ x: x1, y: y - 3, width: Math.max(1, (x2 ?? dueX ?? viewport.right) - x1), height: 6 });
  }
  for (const { x1, x2, y, outcome } of drawing.calls) {
    // The words of a call stand in its bar: only the edges are in the way.
    for (const x of [x1, x2]) if (x !== null) boxes.push({ x: x - 1, y, width: 2, height: CALL_HEIGHT });
    if (outcome === 'unknown' && x2 !== null) boxes.push({ x: x2, y, width: 34, height: CALL_HEIGHT });
  }
  for (const { x, y, type } of drawing.marks) {
    boxes.push(type === 'persisted' ? around(x, y + 12, 6) : around(x, y, 4));
  }
  for (const { x1, y, how } of drawing.laneRuns) if (how !== 'running') boxes.push(around(x1 + 10, y, 8));
  return boxes;
}

/** What is drawn as lines, which words avoid where they can. */
function lines(
  drawing: Pick<Drawing, 'arrows' | 'bands' | 'laneRuns'>,
  viewport: Viewport,
  lanes: Lanes,
): Segment[] {
  const found: Segment[] = [];
  for (const { points, thread, ahead } of drawing.arrows) {
    for (const line of [ahead ? [...points, ahead] : points, thread ?? []]) {
      line.forEach(([x, y], i) => {
        const next = line[i + 1];
        if (next) found.push([x, y, next[0], next[1]]);
      });
    }
  }
  for (const { x1, x2, y1, y2 } of drawing.bands) {
    for (const x of [x1, x2]) if (x !== null) found.push([x, y1, x, y2]);
  }
  for (const { y } of lanes.lanes) found.push([viewport.left, y, viewport.right, y]);
  return found;
}

export function drawingOf(position: Position, scenario: Scenario, viewport: Viewport, lanes: Lanes): Drawing {
  const { story, lasting = story, trace, messages, nodes, shared = false, overlay, stamps } = position;
  const traffic = position.traffic
    ? trafficDrawing(position.traffic, viewport, lanes, position.at ?? 0)
    : null;
  const underWay = new Map(messages.map((m) => [m.entry, m]));
  const scene = {
    story,
    entries: totalEntryCount(trace),
    viewport,
    lanes: lanesById(lanes.lanes),
    scenario,
    underWay,
  };
  const arrows = traffic ? [] : arrowsOf(scene);
  const crowded = traffic !== null || arrows.length > CROWD;
  const timers = crowded ? [] : timersOf(scene, nodes);
  const calls = crowded ? [] : callsOf(scene);
  const laneRuns = laneRunsOf({ ...scene, story: lasting });
  const bands = bandsOf({ ...scene, story: lasting });
  const marks = crowded ? [] : marksOf(scene);
  const plan = stamps ? stamps.plan(trace, viewport, lanes, crowded) : null;
  const stamped = new Set(plan?.labelCandidates.map(({ key }) => key));
  const candidates = [
    ...(plan?.labelCandidates ?? []),
    ...getBandLabels(bands, viewport, scenario),
    ...getLaneLabels(laneRuns),
    ...(crowded
      ? []
      : [
          ...getArrowLabels(arrows, scenario),
          ...getTimerLabels(timers, viewport),
          ...getCallLabels(calls, viewport, shared),
          ...(overlay?.getLabelCandidates(calls, viewport) ?? []),
          ...getMarkLabels(marks, trace, scenario),
        ]),
  ];
  const area = { x: 2, y: 0, width: viewport.width - 2, height: lanes.axis };
  const names = lanes.lanes.map(({ y }) => ({ x: 0, y: y - 10, width: viewport.left - 4, height: 18 }));
  const shown = { arrows: crowded ? [] : arrows, timers, calls, marks, laneRuns, bands };
  const taken = [...names, ...glyphs(shown, viewport), ...(plan?.taken ?? [])];
  const placed = placeLabels(candidates, area, LABEL_SIZE, taken, lines(shown, viewport, lanes));
  return {
    ...{ arrows, timers, calls, laneRuns, bands, marks, crowded, traffic },
    labels: placed.filter(({ key }) => !stamped.has(key)),
    stamps: plan && { plan, placed: placed.filter(({ key }) => stamped.has(key)) },
    ticks: getAxisTicks(viewport),
  };
}
