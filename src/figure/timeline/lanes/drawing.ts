/** All that lanes show at a position but for the moving heads: a pure function of the run, the axis and the height. */

import type { LaneLabels } from '#/protocols';
import type { Scenario } from '#/scenario/schema/scenario';
import type { Entry, MessageView, Micros } from '#/sim';
import { totalEntryCount } from '#/sim';
import { type Arrow, arrowsOf } from '../events/arrows';
import type { Overlay } from '../events/overlay';
import {
  type Box,
  type LabelCandidate,
  type PlacedLabel,
  placeLabels,
  type Segment,
} from '../events/place-labels';
import { bandsOf, type CutBand, type LaneRun, laneRunsOf, lanesById } from '../events/span-layout';
import type { TraceReading } from '../events/trace-reader';
import { type TrafficDrawing, trafficDrawing } from '../events/traffic';
import { type Axis, TORN } from './axis';
import { type CallBox, callBoxes, getCallLabels } from './call-boxes';
import { getChangeLabels, getCutLabels, getIdleLabels, getLossLabels } from './label-candidates';
import type { NodeStatusHistory } from './node-status';
import { getHistogramHeight, type Row } from './rows';

export interface Position extends TraceReading {
  readonly trace: readonly Entry[];
  /** The time of the last event that has been. */
  readonly at: Micros;
  /** What is still on its way. */
  readonly messages: readonly Pick<MessageView, 'entry' | 'arrivesAt'>[];
  /** Whether calls are operations on a shared object. */
  readonly shared: boolean;
  readonly standing: NodeStatusHistory;
  /** What the protocol says of a call. */
  readonly callText?: LaneLabels['call'] | undefined;
}

/** A picture's place on its axis. */
export interface Place {
  readonly viewport: Axis;
  readonly top: number;
  readonly bottom: number;
}

export interface Drawing {
  readonly arrows: readonly Arrow[];
  /** So many that their lines are a texture. */
  readonly crowded: boolean;
  readonly runs: readonly LaneRun[];
  readonly cuts: readonly CutBand[];
  readonly calls: readonly CallBox[];
  readonly labels: readonly PlacedLabel[];
  /** Instead of single messages: how many came to each node. */
  readonly traffic: TrafficDrawing | null;
}

/** What else a picture says, and where no words may stand because of it. */
export interface More {
  readonly calls?: boolean;
  readonly labelCandidates?: readonly LabelCandidate[];
  /** Labels that a consistency checker adds to the calls. */
  readonly ofCalls?: Overlay['getLabelCandidates'] | undefined;
  readonly taken?: readonly Box[];
}

/** More messages than this are a texture. */
const CROWD = 400;
const SIZE = 14;

const around = ([x, y]: readonly [number, number], r: number): Box => ({
  x: x - r,
  y: y - r,
  width: 2 * r,
  height: 2 * r,
});

function linesOf(arrows: readonly Arrow[], rows: readonly Row[], { left, right }: Axis): Segment[] {
  const found: Segment[] = rows.map(({ y }) => [left, y, right, y]);
  for (const { points, ahead } of arrows) {
    const line = ahead ? [...points, ahead] : points;
    line.forEach(([x, y], i) => {
      const next = line[i + 1];
      if (next) found.push([x, y, next[0], next[1]]);
    });
  }
  return found;
}

export function drawingOf(
  position: Position,
  scenario: Scenario,
  { viewport, top, bottom }: Place,
  rows: readonly Row[],
  more: More = {},
): Drawing {
  const { story, lasting, trace, messages } = position;
  const scene = {
    ...{ story, entries: totalEntryCount(trace), viewport, lanes: lanesById(rows), scenario },
    underWay: new Map(messages.map((m) => [m.entry, m])),
  };
  const traffic = position.traffic
    ? trafficDrawing(
        position.traffic,
        viewport,
        { lanes: rows, top, axis: bottom, height: bottom },
        position.at,
        getHistogramHeight(rows),
      )
    : null;
  const arrows = traffic ? [] : arrowsOf(scene);
  const crowded = traffic !== null || arrows.length > CROWD;
  const calls = traffic || more.calls === false ? [] : callBoxes(scene, rows, position);
  const runs = laneRunsOf({ ...scene, story: lasting });
  const cuts = bandsOf({ ...scene, story: lasting });
  const candidates = [
    ...getCutLabels(cuts, viewport, top, bottom),
    ...getIdleLabels(runs, viewport),
    ...getCallLabels(calls, viewport),
    ...(crowded ? [] : getLossLabels(arrows, scenario)),
    ...(crowded ? [] : getChangeLabels(position.standing.changes, rows, viewport)),
    ...(more.labelCandidates ?? []),
    ...(more.ofCalls?.(calls, viewport) ?? []),
  ];
  const taken = [
    ...(more.taken ?? []),
    ...viewport.tears.map(({ x1, x2 }) => ({
      x: (x1 + x2) / 2 - TORN,
      y: top,
      width: 2 * TORN,
      height: bottom - top,
    })),
    ...calls.map(({ x1, x2, y, height }) => ({ x: x1, y, width: (x2 ?? viewport.right) - x1, height })),
    ...(crowded ? [] : arrows.flatMap(({ points }) => [points[0], points.at(-1)]))
      .filter((end) => end !== undefined)
      .map((end) => around(end, 4)),
  ];
  // Any lower, the handle of the time axis would pass over the words.
  const area = {
    x: viewport.left,
    y: top - 4,
    width: viewport.width - viewport.left,
    height: bottom - top + 10,
  };
  const lines = linesOf(crowded ? [] : arrows, rows, viewport);
  return {
    ...{ arrows, crowded, runs, cuts, calls, traffic },
    labels: placeLabels(candidates, area, SIZE, taken, lines),
  };
}
