/**
 * Lays out steps on one lane per node. The horizontal axis is their order, not their time, because a handler's
 * effects all happen at one instant.
 */

import { textWidth } from '#/web/drawing/text-metrics';
import type { DebugMessage, DebugStep, DebugTrace } from '../../model/debugger/debug-trace';

/** All lengths are in pixels. */
export interface PlacedStep {
  readonly index: number;
  readonly step: DebugStep;
  readonly x: number;
  /** Null for a step that belongs to no node. */
  readonly lane: number | null;
  readonly label: string;
  /** The width of its labelled box. Zero if it is drawn as a dot. */
  readonly width: number;
}

interface PlacedMessage {
  readonly id: number;
  readonly message: DebugMessage;
  readonly x: readonly [from: number, to: number];
  /** A message that doesn't arrive ends between two lanes. */
  readonly lanes: readonly [from: number, to: number];
  /** Where its kind is written, if there is room. */
  readonly label: { readonly x: number; readonly lane: number };
}

/** A stretch of a lane. It is a handler, or the time during which the node is down or has another fault. */
interface Span {
  readonly index: number;
  readonly lane: number;
  readonly x: readonly [from: number, to: number];
}

export interface DiagramLayout {
  readonly width: number;
  readonly steps: readonly PlacedStep[];
  readonly messages: readonly PlacedMessage[];
  readonly handlers: readonly Span[];
  readonly outages: readonly Span[];
  /** Where routine steps were left out. */
  readonly folds: readonly { readonly index: number; readonly x: number }[];
}

const MARGIN = 24;
const EFFECT_GAP = 15;
const EVENT_GAP = 28;
const FOLD_GAP = 22;
const MAX_STRETCH = 3;
const LOST_FRACTION = 0.6;
const BOXED_TYPES: readonly DebugStep['type'][] = [
  'call',
  'answer',
  'output',
  'error',
  'crash',
  'fault',
  'repair',
  'violation',
];

function placeSteps(
  { steps }: DebugTrace,
  indexes: readonly number[],
  nodes: readonly string[],
  stretch: number,
) {
  const laneEnds = new Map<number | null, number>();
  const folds: { index: number; x: number }[] = [];
  const placed: PlacedStep[] = [];
  for (const index of indexes) {
    const step = steps[index] as DebugStep;
    const previous = placed.at(-1);
    const lane = step.node !== null && nodes.includes(step.node) ? nodes.indexOf(step.node) : null;
    // The name of a property, such as "Charged at most once", would read as good news.
    const label = step.type === 'violation' ? 'Failure' : step.label;
    const isBoxed = BOXED_TYPES.includes(step.type) || (step.type === 'start' && step.at > 0);
    const width = isBoxed ? Math.ceil(textWidth(label, 13, true)) + 14 : 0;
    const isSameHandler = previous?.step.event === step.event && previous.lane === lane;
    const isAfterFold = previous !== undefined && index > previous.index + 1 && !isSameHandler;
    const gap = stretch * (isSameHandler ? EFFECT_GAP : EVENT_GAP) + (isAfterFold ? FOLD_GAP : 0);
    const halfWidth = Math.max(width / 2, 4);
    const x = Math.max(previous ? previous.x + gap : MARGIN, (laneEnds.get(lane) ?? 0) + 4 + halfWidth);
    if (isAfterFold) folds.push({ index, x: (previous.x + x) / 2 });
    laneEnds.set(lane, x + halfWidth);
    placed.push({ index, step, x, lane, label, width });
  }
  return { steps: placed, folds, width: Math.max(0, ...laneEnds.values()) + MARGIN };
}

function placeMessages(
  { messages }: DebugTrace,
  steps: readonly PlacedStep[],
  nodes: readonly string[],
): readonly PlacedMessage[] {
  const byIndex = new Map(steps.map((step) => [step.index, step]));
  return messages.flatMap((message, id) => {
    const start = byIndex.get(message.sentIn);
    if (!start) return [];
    const [from, to] = [nodes.indexOf(message.from), nodes.indexOf(message.to)];
    // Its arrival may be folded or outside the window.
    const end = steps.find(({ index }) => index >= (message.endedIn ?? Number.POSITIVE_INFINITY));
    const endX = end?.x ?? start.x + 2 * EVENT_GAP;
    const endLane = message.fate === 'delivered' && end ? to : from + (to - from) * LOST_FRACTION;
    // The label is in the first gap between lanes that the arrow crosses.
    const lane = from + (to < from ? -0.5 : 0.5);
    const x = start.x + (endX - start.x) * Math.min(1, 0.5 / Math.abs(endLane - from));
    return { id, message, x: [start.x, endX], lanes: [from, endLane], label: { x, lane } };
  });
}

/** Returns the type of the step that ends an outage, or null if this type starts none. */
function getEndType(type: string): 'start' | 'repair' | null {
  if (type === 'crash') return 'start';
  return type === 'fault' ? 'repair' : null;
}

function findSpans(steps: readonly PlacedStep[], width: number) {
  const handlers = new Map<string, Span>();
  const outages: Span[] = [];
  for (const { index, step, lane, x } of steps) {
    if (lane === null) continue;
    const key = `${step.event} ${lane}`;
    const handler = handlers.get(key) ?? { index, lane, x: [x] };
    if (step.type !== 'fault' && step.type !== 'repair')
      handlers.set(key, { ...handler, x: [handler.x[0], x] });
    const endType = getEndType(step.type);
    const end =
      endType &&
      steps.find((other) => other.index > index && other.lane === lane && other.step.type === endType);
    if (end || step.type === 'crash') outages.push({ index, lane, x: [x, end ? end.x : width] });
  }
  return { handlers: [...handlers.values()].filter(({ x }) => x[1] > x[0]), outages };
}

/**
 * @param indexes The steps to draw, ascending.
 * @param minWidth A shorter run is spread out to about this width.
 */
export function layOutDiagram(
  trace: DebugTrace,
  indexes: readonly number[],
  nodes: readonly string[],
  minWidth: number,
): DiagramLayout {
  const natural = placeSteps(trace, indexes, nodes, 1);
  const stretch = Math.min(MAX_STRETCH, minWidth / natural.width);
  const {
    steps,
    folds,
    width: usedWidth,
  } = stretch > 1 ? placeSteps(trace, indexes, nodes, stretch) : natural;
  const width = Math.max(usedWidth, minWidth);
  const messages = placeMessages(trace, steps, nodes);
  return { width, steps, folds, messages, ...findSpans(steps, width) };
}
