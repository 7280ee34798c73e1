/** Chooses and places the labels of a space-time diagram. Positions are CSS pixels. */

import type { Tone } from '#/engine/contracts';
import { getMessageText } from '#/engine/contracts/labels';
import type { OperationSpan, TraceModel } from '#/engine/presentation/read-trace';
import type { Entry } from '#/engine/sim';
import type { Segment } from '#/web/drawing/geometry';
import { type Box, placeLabels, toBox } from '#/web/drawing/place-labels';
import { formatKind, formatNode } from '../format/names';
import type { Run } from '../run';
import type { HarmMarks } from './harm-marks';
import { getLabelBox, type LabelPosition, measureLabel } from './label-box';
import type { LaneLayout, Pane, Rect } from './lane-layout';
import { formatOperationWithResult } from './operation-labels';
import type { Timestamps } from './timestamp-kinds';

interface Candidate {
  /** Labels with a higher priority are placed first. */
  readonly priority: number;
  /** In order of preference. */
  readonly positions: readonly LabelPosition[];
  /** If true, the label is omitted rather than drawn across a line. */
  readonly isSecondary?: boolean;
  /** The label appears when the cursor reaches this entry. */
  readonly entry: Entry;
  readonly tone: Tone;
  /** The point on a lane that the label describes. */
  readonly dot?: { readonly x: number; readonly y: number };
  /** True for text on a tinted box, which needs no halo. */
  readonly isInBox?: boolean;
  readonly isTimestamp?: boolean;
}

export type LaneLabel = Candidate & LabelPosition;

export interface LabelOptions {
  readonly run: Pick<Run, 'scenario' | 'labels' | 'view' | 'hasOperationHistory' | 'timeScale'>;
  readonly model: TraceModel;
  readonly layout: LaneLayout;
  readonly pane: Pane;
  readonly harm: HarmMarks;
  readonly timestamps?: Timestamps | null;
}

const PRIORITY = {
  box: 7,
  harm: 6,
  timestamp: 4,
  operation: 3,
  change: 2,
  loss: 1,
  message: 0,
};

const OUTCOME_TONES = { ok: 'ok', failed: 'waiting', unknown: 'waiting' } as const;

export const getOperationTone = (operation: OperationSpan, harm: HarmMarks): Tone =>
  harm.operations.has(operation) ? 'harm' : OUTCOME_TONES[operation.end?.outcome ?? 'unknown'];

/** With lanes closer than this, messages get no labels. */
const MIN_GAP_FOR_MESSAGE_LABELS = 24;
/** With more arrows than this, labels would hide the pattern. */
const MAX_LABELLED_MESSAGES = 30;
const MAX_LABELLED_LOSSES = 3;

export function layoutLaneLabels(options: LabelOptions): readonly LaneLabel[] {
  const { layout, pane, harm } = options;
  const { viewport, top, bottom } = pane;
  const candidates = [
    ...getBoxLabels(layout),
    ...getOperationLabels(options),
    ...getChangeLabels(options),
    ...getTimestampLabels(options),
    ...(layout.gap < MIN_GAP_FOR_MESSAGE_LABELS ? [] : getMessageLabels(options)),
  ];
  const getBoxAround = (x: number, y: number): Box => ({ at: [x, y], size: [6, 6] });
  const arrows = layout.arrows.filter(({ flight }) => !flight.isRoutine);
  const losses = arrows.filter(({ flight }) => flight.end?.type === 'dropped');
  const bars = [...layout.spans, ...layout.bars];
  // The playhead rests at the end of the run.
  const endX = viewport.x(options.run.timeScale().end);
  const labels = candidates
    .sort((a, b) => b.priority - a.priority)
    .map((candidate) => ({
      places: candidate.positions.map((position) => ({
        ...getLabelBox(position),
        label: { ...candidate, ...position },
      })),
      omitOn: candidate.isSecondary ? ('line' as const) : ('box' as const),
      isOpaque: candidate.isInBox,
    }));
  return placeLabels(labels, {
    bounds: toBox([viewport.left - 2, top], [viewport.width, bottom]),
    boxes: [
      ...candidates.flatMap(({ dot }) => (dot ? [getBoxAround(dot.x, dot.y)] : [])),
      ...harm.points.map(({ x, y }) => getBoxAround(x, y)),
      ...losses.map(({ line }) => getBoxAround(...line[1])),
    ],
    lines: [
      ...arrows.map(({ line }) => line),
      ...bars.map(
        ({ x, y, width, height }): Segment => [
          [x, y + height / 2],
          [x + width, y + height / 2],
        ],
      ),
      [
        [endX, top],
        [endX, bottom],
      ],
    ],
  }).flatMap((place) => place?.label ?? []);
}

/** Returns the positions around a point: above or below it first, unless `prefersLane` is set. */
function getPositionsAround(text: string, x: number, y: number, prefersLane = false): LabelPosition[] {
  const onLane: LabelPosition[] = [
    { text, x: x + 8, y, anchor: 'start' },
    { text, x: x - 8, y, anchor: 'end' },
  ];
  const offLane = [y - 11, y + 11].flatMap((labelY): LabelPosition[] => [
    { text, x, y: labelY, anchor: 'middle' },
    { text, x: x + 5, y: labelY, anchor: 'start' },
    { text, x: x - 5, y: labelY, anchor: 'end' },
  ]);
  return prefersLane ? [...onLane, ...offLane] : [...offLane, ...onLane];
}

/** Returns positions along a box, from left to right, for those texts that fit into it. */
function getPositionsInside(texts: readonly string[], { x, y, width, height }: Rect): LabelPosition[] {
  return texts.flatMap((text) =>
    [6, 18, 36, 60, 90, 130]
      .filter((inset) => inset + measureLabel(text) <= width)
      .map((inset): LabelPosition => ({ text, x: x + inset, y: y + height / 2, anchor: 'start' })),
  );
}

function getBoxLabels({ spans, bands }: LaneLayout): Candidate[] {
  const common = { priority: PRIORITY.box, isInBox: true };
  return [
    ...spans.map(({ span, ...box }) => ({
      ...common,
      entry: span.start,
      tone: span.tone,
      positions: getPositionsInside([span.text], box),
    })),
    // Bands with the same text look alike, so only the first is labelled.
    ...bands
      .filter((band, i) => i === bands.findIndex(({ text }) => text === band.text))
      .map(({ partition, text, ...box }) => ({
        ...common,
        entry: partition.start,
        tone: 'plain' as const,
        positions: [
          ...getPositionsInside([text], box),
          { text, x: box.x - 5, y: box.y + box.height / 2, anchor: 'end' as const },
        ],
      })),
  ];
}

/** Returns the texts for an operation, longest first. */
function formatOperation(
  { labels, hasOperationHistory }: LabelOptions['run'],
  { start, end }: OperationSpan,
) {
  const observation = end?.outcome === 'ok' ? end.observation : null;
  const text =
    labels.lanes.call?.(start, observation) ??
    formatOperationWithResult(start, hasOperationHistory ? observation : null);
  if (!end || end.outcome === 'ok') return [text];
  const outcome = end.observation.as === 'timeout' ? 'timeout' : end.outcome;
  return [`${text}: ${outcome}`, outcome];
}

function getOperationLabels({ run, model, layout, pane, harm }: LabelOptions): Candidate[] {
  const seen = new Set<string>();
  return layout.bars.flatMap(({ operation, ...box }): Candidate[] => {
    const { start, end } = operation;
    // An operation that completes at once is described by the change that it makes.
    if (end?.event === start.event && model.changes.some(({ entry }) => entry.event === start.event))
      return [];
    const texts = formatOperation(run, operation);
    if (end?.outcome === 'ok' && !harm.operations.has(operation)) {
      // A change in the same lane says the same. A repeated call needs one label, unless its result is judged.
      const isDescribed = model.changes.some(
        ({ entry }) =>
          entry.node !== start.node &&
          entry.at >= start.at &&
          entry.at <= end.at &&
          layout.getY(entry.node) === layout.getY(start.node),
      );
      const key = `${start.node} ${texts[0]}`;
      if (isDescribed || (seen.has(key) && !run.hasOperationHistory)) return [];
      seen.add(key);
    }
    const common = {
      entry: end ?? start,
      priority: harm.operations.has(operation) ? PRIORITY.harm : PRIORITY.operation,
      tone: getOperationTone(operation, harm),
    };
    const y = box.y + box.height / 2;
    const inside = box.height > 12 ? getPositionsInside(texts, box) : [];
    const isEndVisible = end !== null && end.at <= pane.viewport.to;
    const x = isEndVisible ? box.x + box.width : box.x;
    const around = texts.flatMap((text) => getPositionsAround(text, x, y, isEndVisible));
    return [
      {
        ...common,
        ...(isEndVisible && { dot: { x, y } }),
        isInBox: inside.length > 0,
        positions: inside.length > 0 ? inside : around,
      },
    ];
  });
}

/** Returns a label at an entry's point on its lane, or none if that isn't visible. */
function getPointLabels(
  { layout, pane: { viewport } }: LabelOptions,
  entry: Entry,
  text: string | null,
  fields: Omit<Candidate, 'entry' | 'positions'>,
): Candidate[] {
  const [x, y] = [viewport.x(entry.at), layout.getY(entry.node)];
  if (text === null || y === undefined || x < viewport.left || x > viewport.right) return [];
  const positions = getPositionsAround(text, x, y, layout.gap < MIN_GAP_FOR_MESSAGE_LABELS);
  return [{ ...fields, entry, dot: { x, y }, positions }];
}

function getChangeLabels(options: LabelOptions): Candidate[] {
  const isSecondary = options.layout.gap < MIN_GAP_FOR_MESSAGE_LABELS;
  return options.model.changes.flatMap(({ entry, text }) =>
    getPointLabels(
      options,
      entry,
      text,
      options.harm.changes.has(entry)
        ? { priority: PRIORITY.harm, tone: 'harm' }
        : { priority: PRIORITY.change, tone: 'plain', isSecondary },
    ),
  );
}

/** Labels the last send, delivery or call of each event. */
function getTimestampLabels(options: LabelOptions): Candidate[] {
  const { timestamps, model } = options;
  if (!timestamps) return [];
  const entries = model.trace.filter(({ type }) => ['sent', 'delivered', 'invoked'].includes(type));
  const fields = { priority: PRIORITY.timestamp, tone: 'stored', isTimestamp: true } as const;
  return entries
    .filter(({ event }, i) => entries[i + 1]?.event !== event)
    .flatMap((entry) => getPointLabels(options, entry, timestamps.formatShort(entry, model.trace), fields));
}

/** Labels lost messages, and the first request of each broadcast or series. */
function getMessageLabels({ run, model, layout }: LabelOptions): Candidate[] {
  const arrows = layout.arrows.filter(({ flight }) => !flight.isRoutine);
  if (arrows.length > MAX_LABELLED_MESSAGES) return [];
  const context = { params: run.view().params, getName: (id: string) => formatNode(run.scenario, id) };
  const lossCount = arrows.filter(({ flight }) => flight.end?.type === 'dropped').length;
  const seen = new Set<string>();
  // A change, or a call with a label of its own, already says what its messages carry.
  const hasCallLabels = run.labels.lanes.call !== undefined || run.hasOperationHistory;
  const describedEvents = new Set([
    ...model.changes.map(({ entry }) => entry.event),
    ...(hasCallLabels ? model.operations.map(({ start }) => start.event) : []),
  ]);
  return arrows.flatMap(
    ({ flight: { start, end, sent, isReply }, line: [[x1, y1], [x2, y2]] }): Candidate[] => {
      if (end?.type === 'dropped' && end.reason !== 'cut' && lossCount <= MAX_LABELLED_LOSSES) {
        const positions = getPositionsAround(`${formatKind(run, start.kind)} lost`, x2, y2, true);
        return [{ entry: end, priority: PRIORITY.loss, tone: 'plain', isSecondary: true, positions }];
      }
      // The partition's band says what happened to these.
      if (end?.type === 'dropped' && end.reason === 'cut') return [];
      const text = getMessageText(run.labels, sent, context);
      const key = `${start.from} ${text}`;
      if (isReply || seen.has(key) || describedEvents.has(start.event)) return [];
      seen.add(key);
      const [x, y] = [(x1 + x2) / 2, (y1 + y2) / 2];
      const positions = [8, 16, 28].flatMap((offset): LabelPosition[] => [
        { text, x: x - offset, y, anchor: 'end' },
        { text, x: x + offset, y, anchor: 'start' },
      ]);
      const isBetweenLanes = layout.lanes.every((lane) => Math.abs(lane.y - y) > 7);
      const nearSender = getPositionsAround(text, x1, y1).slice(0, -2);
      return [
        {
          entry: start,
          priority: PRIORITY.message,
          tone: 'plain',
          isSecondary: true,
          positions: isBetweenLanes ? [...positions, ...nearSender] : nearSender,
        },
      ];
    },
  );
}
