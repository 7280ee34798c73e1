/** Lays out a statechart with dagre, in CSS pixels. Self-transitions are listed inside their state, as in UML. */

import { Graph, layout } from '@dagrejs/dagre';
import { line as createLineGenerator, curveBasis } from 'd3-shape';
import type { StateGraph, Transition } from '#/engine/contracts';
import { textWidth, wrapText } from '#/web/drawing/text-metrics';

export const NAME_FONT_SIZE = 15;
export const LABEL_FONT_SIZE = 13;
export const LINE_HEIGHT = 17;
const PADDING = 10;
const HEADER_HEIGHT = 28;
const LABEL_WIDTH = 84;
/** Space for the dot that marks the initial state. */
export const INITIAL_MARKER_WIDTH = 24;
/** Sample text that reserves space for the time of the last transition. */
const SAMPLE_TIME_LABEL = 'at 00,000 ms';

export interface StateBox {
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly isInitial: boolean;
  readonly selfTransitions: readonly {
    readonly transition: Transition;
    readonly text: string;
    readonly y: number;
  }[];
}

export interface TransitionPath {
  readonly transition: Transition;
  readonly d: string;
  /** The arrow's tip and its direction in degrees. */
  readonly head: { readonly x: number; readonly y: number; readonly angle: number };
  readonly lines: readonly string[];
  /** The label's horizontal centre. `y` is the baseline of its first line. */
  readonly x: number;
  readonly y: number;
}

export interface StatechartLayout {
  readonly width: number;
  readonly height: number;
  readonly states: readonly StateBox[];
  readonly transitions: readonly TransitionPath[];
}

const formatSelfTransition = ({ event, guard }: Transition): string => (guard ? `${event}: ${guard}` : event);

const toPath = createLineGenerator<{ x: number; y: number }>()
  .x((p) => p.x)
  .y((p) => p.y)
  .curve(curveBasis)
  .digits(1);

const isSelfTransition = (transition: Transition): boolean => transition.from === transition.to;

export function layoutStatechart({ states, transitions, initial }: StateGraph): StatechartLayout {
  const graph = new Graph({ multigraph: true });
  graph.setGraph({ rankdir: 'TB', nodesep: 12, edgesep: 8, ranksep: 22, marginx: 2, marginy: 4 });
  graph.setDefaultEdgeLabel(() => ({}));
  for (const id of states) {
    const selfLabels = transitions
      .filter((transition) => transition.from === id && isSelfTransition(transition))
      .map(formatSelfTransition);
    const contentWidth = Math.max(
      textWidth(id, NAME_FONT_SIZE, true) + 44,
      ...selfLabels.map((text) => textWidth(text, LABEL_FONT_SIZE)),
    );
    graph.setNode(id, {
      width: Math.ceil(contentWidth + 2 * PADDING + INITIAL_MARKER_WIDTH),
      height: HEADER_HEIGHT + selfLabels.length * LINE_HEIGHT + (selfLabels.length > 0 ? 6 : 0),
    });
  }
  const edges = transitions.filter((transition) => !isSelfTransition(transition));
  for (const transition of edges) {
    const lines = getLabelLines(transition);
    const width = Math.max(
      ...[...lines, SAMPLE_TIME_LABEL].map((text) => textWidth(text, LABEL_FONT_SIZE, true)),
    );
    const height = (lines.length + 1) * LINE_HEIGHT;
    graph.setEdge(
      transition.from,
      transition.to,
      { width: Math.ceil(width) + 6, height, labelpos: 'c' },
      transition.id,
    );
  }
  layout(graph);
  const { width = 0, height = 0 } = graph.graph() as { width?: number; height?: number };
  return {
    width: Math.ceil(width),
    height: Math.ceil(height),
    states: states.map((id) => {
      const { x, y, ...size } = graph.node(id) as { x: number; y: number; width: number; height: number };
      const box = {
        x: x - size.width / 2 + INITIAL_MARKER_WIDTH,
        y: y - size.height / 2,
        width: size.width - INITIAL_MARKER_WIDTH,
        height: size.height,
      };
      const selfTransitions = transitions.filter(
        (transition) => transition.from === id && isSelfTransition(transition),
      );
      const selfLabels = selfTransitions.map((transition, i) => ({
        transition,
        text: formatSelfTransition(transition),
        y: box.y + HEADER_HEIGHT + i * LINE_HEIGHT + 12,
      }));
      return { id, ...box, isInitial: id === initial, selfTransitions: selfLabels };
    }),
    transitions: edges.map((transition) => getTransitionPath(graph, transition)),
  };
}

const getLabelLines = ({ event, guard }: Transition): readonly string[] =>
  guard ? [event, ...wrapText(guard, LABEL_WIDTH, 3, LABEL_FONT_SIZE)] : [event];

function getTransitionPath(graph: Graph, transition: Transition): TransitionPath {
  const edge = graph.edge({ v: transition.from, w: transition.to, name: transition.id }) as {
    points: { x: number; y: number }[];
    x: number;
    y: number;
  };
  const points = edge.points;
  const [previous, end] = points.slice(-2) as [{ x: number; y: number }, { x: number; y: number }];
  const lines = getLabelLines(transition);
  return {
    transition,
    d: toPath(points) ?? '',
    head: { ...end, angle: (Math.atan2(end.y - previous.y, end.x - previous.x) * 180) / Math.PI },
    lines,
    x: edge.x,
    y: edge.y - ((lines.length + 1) * LINE_HEIGHT) / 2 + 12,
  };
}
