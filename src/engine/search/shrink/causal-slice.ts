/**
 * Explains a violation with a small subset of events that violates the property on its own. The subset is
 * causally closed, so it is a valid run in which the other events have not happened yet. Events are removed
 * greedily, from last to first.
 */

import {
  clonePlain,
  createLiveView,
  type Entry,
  findPredecessors,
  type HistoryEvent,
  type Json,
  type NodeView,
  type Protocol,
  type RunInput,
  Simulation,
  type SimulationConfig,
  type View,
} from '#/engine/sim';
import type { Property, TrialRun, Violation } from '../trial';

export interface CausalSlice {
  /** The positions of its events, ascending. The last one is the violation. */
  readonly events: readonly number[];
  /**
   * The number of steps: deliveries, duplications, fired timers, invocations, crashes and restarts. Delays,
   * cuts, losses and arming a crash only determine which steps occur, and are not counted.
   */
  readonly steps: number;
}

const STEP_TYPES: ReadonlySet<string> = new Set([
  'delivered',
  'timer fired',
  'invoked',
  'restarted',
  'crashed',
]);

/** A node's state after each event that it took part in. */
type NodeHistory = { readonly event: number; readonly node: NodeView }[];

/**
 * Replays a run up to a violation and slices it.
 * @returns Null if the violation shows only at the end of a run, and so cannot be checked on a part of it.
 */
export function findCausalSlice(
  config: SimulationConfig,
  protocol: Protocol,
  steps: readonly RunInput[],
  { index }: Violation,
  property: Property,
): CausalSlice | null {
  if (!property.isSafety) return null;
  const { histories, history, trace, view } = replayWithHistories(config, protocol, steps, index);
  const events = buildEventGraph(trace, index);
  const slice = new Set(events.keys());
  const isViolated = (): boolean =>
    !holdsOrUndecided(property, {
      view: createSliceView(view, histories, slice),
      history: history.filter(({ event }) => slice.has(event)),
      hasEnded: false,
    });
  if (!isViolated()) return null;
  // Initialization is always included.
  const requiredEvents = new Set<number>([0]);
  for (let event = index; event > 0; event--) {
    if (!requiredEvents.has(event) && slice.delete(event) && isViolated()) continue;
    slice.add(event);
    requiredEvents.add(event);
    for (const predecessor of events.get(event)?.predecessors ?? []) requiredEvents.add(predecessor);
  }
  const sliceEvents = [...slice].filter((event) => event > 0).sort((a, b) => a - b);
  const stepCount = sliceEvents.filter((event) => events.get(event)?.isStep).length;
  return { events: sliceEvents, steps: stepCount + countLinkDuplicates(trace, slice) };
}

/** Counts link-level duplicates that were delivered. They occur within a send, but count as separate steps. */
function countLinkDuplicates(trace: readonly Entry[], slice: ReadonlySet<number>): number {
  return trace.filter((entry, i) => {
    if (entry.type !== 'duplicated' || !slice.has(entry.event)) return false;
    if (trace[i - 1]?.type === 'command' && trace[i - 1]?.event === entry.event) return false;
    const { copy, from, kind, nth, to } = entry;
    return trace.some(
      (e) =>
        e.type === 'delivered' &&
        slice.has(e.event) &&
        [e.copy, e.from, e.kind, e.nth, e.to].join() === [copy, from, kind, nth, to].join(),
    );
  }).length;
}

/** A property that throws is undecided, which does not count as a violation. */
function holdsOrUndecided(property: Property, run: TrialRun): boolean {
  try {
    return property.holds(run);
  } catch {
    return true;
  }
}

function replayWithHistories(
  config: SimulationConfig,
  protocol: Protocol,
  steps: readonly RunInput[],
  index: number,
) {
  const history: HistoryEvent[] = [];
  const simulation = new Simulation(config, protocol, { history });
  const ids = config.nodes.map(({ id }) => id);
  const histories = new Map<string, NodeHistory>(ids.map((id) => [id, []]));
  const recordNodes = (entryCount: number) => {
    const { nodes } = createLiveView(simulation);
    const changedNodes = new Set(simulation.trace.slice(entryCount).map(({ node }) => node));
    nodes.forEach((liveNode, i) => {
      if (entryCount > 0 && !changedNodes.has(liveNode.id)) return;
      const node = { ...(initialNodes[i] as NodeView), status: liveNode.status, ...cloneNodeData(liveNode) };
      histories.get(liveNode.id)?.push({ event: simulation.index, node });
    });
  };
  const initialNodes = simulation.view().nodes;
  recordNodes(0);
  for (
    let [inputIndex, entryCount] = [0, simulation.trace.length];
    simulation.index < index;
    entryCount = simulation.trace.length
  ) {
    const input = steps[inputIndex];
    if (input?.index === simulation.index) {
      simulation.apply(input.command, input.at);
      inputIndex++;
    } else if (!simulation.next()) break;
    recordNodes(entryCount);
  }
  return { histories, history, trace: simulation.trace, view: simulation.view() };
}

const cloneNodeData = ({ durable, state }: NodeView) => ({
  durable: clonePlain(durable as Json) as NodeView['durable'],
  state: clonePlain(state),
});

interface EventNode {
  /** The events that directly precede it. */
  readonly predecessors: ReadonlySet<number>;
  readonly isStep: boolean;
}

function buildEventGraph(trace: readonly Entry[], lastEvent: number): ReadonlyMap<number, EventNode> {
  const predecessors = findPredecessors(trace);
  const graph = new Map<number, { predecessors: Set<number>; isStep: boolean }>([
    [0, { predecessors: new Set(), isStep: false }],
  ]);
  trace.forEach((entry, i) => {
    const { event, type } = entry;
    if (event > lastEvent) return;
    const eventNode = graph.get(event) ?? { predecessors: new Set(), isStep: false };
    graph.set(event, eventNode);
    eventNode.isStep ||=
      STEP_TYPES.has(type) || (entry.type === 'command' && entry.command.verb === 'duplicate');
    for (const id of predecessors[i] ?? []) {
      const predecessorEvent = (trace[id] as Entry).event;
      if (predecessorEvent !== event) eventNode.predecessors.add(predecessorEvent);
    }
  });
  return graph;
}

/** Returns a view in which each node is in its state after its last event in the slice. */
function createSliceView(
  view: View,
  histories: ReadonlyMap<string, NodeHistory>,
  slice: ReadonlySet<number>,
): View {
  const nodes = view.nodes.map(({ id }) => {
    const history = histories.get(id) as NodeHistory;
    return (history.findLast(({ event }) => slice.has(event)) ?? history[0])?.node as NodeView;
  });
  return { ...view, nodes };
}
