/**
 * The state graph of an untimed simulation. A state is a row of interned ids (see `StateInterner`) and each
 * choice is an edge. A handler's result depends only on its node's state, its input and its `HandlerPath`, so
 * each combination runs once and is then memoized. Works with any subclass whose `take` changes only one node
 * and the messages in flight.
 */

import { createLiveView } from '../runtime/live-view';
import { getMessageName } from '../runtime/network';
import {
  copyMessage,
  type InFlightMessage,
  isMessage,
  type QueueItem,
  type SimulationState,
} from '../runtime/state';
import type { HistoryEvent } from '../trace/run-history';
import type { View } from '../view';
import { type InternedNode, StateInterner, StringInterner } from './state-interner';
import { getMessageKey } from './state-key';
import type { Choice, UntimedSimulation } from './untimed-simulation';

/**
 * How much of a run's history is part of its state: nothing, operations and crashes, or also
 * effects. Each step keeps more runs apart, and so gives more states.
 */
export type HistoryScope = 'none' | 'operations' | 'all';

/** Returns a key for a history event that ignores its time and id, or null if it is out of scope. */
function getEventKey(item: HistoryEvent, scope: HistoryScope): string | null {
  if (item.type === 'invoked') return `(${item.process}:${item.op}:${item.f}`;
  if (item.type === 'completed' || item.type === 'late')
    return `${item.type === 'late' ? '+' : ')'}${item.op}:${item.outcome}:${JSON.stringify(item.observation)}`;
  if (item.type === 'crashed' || item.type === 'restarted') return `${item.node} ${item.type}`;
  if (scope !== 'all') return null;
  if (item.type === 'persisted') return JSON.stringify([item.node, item.key, item.value]);
  return JSON.stringify([item.node, item.type === 'recorded' ? item.record : item.type]);
}

interface HistoryNode {
  readonly parent: number;
  readonly segment: number;
}

class HistoryInterner {
  private readonly historyIds = new StringInterner();
  private readonly nodes: HistoryNode[] = [{ parent: 0, segment: 0 }];
  private readonly segmentIds = new StringInterner();
  private readonly segments: (readonly HistoryEvent[])[] = [[]];

  constructor(private readonly scope: HistoryScope) {
    this.historyIds.intern('');
    this.segmentIds.intern('');
  }

  /** Interns the events of one transition that are in scope. Returns 0 if there are none. */
  internSegment(events: readonly HistoryEvent[]): number {
    const segment = events.filter((item) => getEventKey(item, this.scope) !== null);
    const id = this.segmentIds.intern(segment.map((item) => getEventKey(item, this.scope)).join());
    if (id === this.segments.length) this.segments.push(segment);
    return id;
  }

  /** Returns the id of a history extended by a segment. */
  append(history: number, segment: number): number {
    if (segment === 0) return history;
    const id = this.historyIds.intern(`${history},${segment}`);
    if (id === this.nodes.length) this.nodes.push({ parent: history, segment });
    return id;
  }

  /** Returns the events of a history. Their times, indexes and ids are synthetic and only reflect order. */
  getEvents(history: number): readonly HistoryEvent[] {
    const segments: (readonly HistoryEvent[])[] = [];
    for (let node = history; node !== 0; node = (this.nodes[node] as HistoryNode).parent) {
      segments.push(this.segments[(this.nodes[node] as HistoryNode).segment] as readonly HistoryEvent[]);
    }
    let id = 0;
    return segments
      .reverse()
      .flatMap((events, i) => events.map((item) => ({ ...item, id: id++, event: i, at: 1000 * i })));
  }
}

/**
 * A choice that can be reused in any state, because its message is identified by content rather than by
 * sequence number.
 */
export interface Edge {
  readonly choice: Choice;
  /** The interned message id, or −1. */
  readonly message: number;
}

interface Transition {
  readonly edge: Edge;
  /** The id of the node's state after the transition. */
  readonly to: number;
  /** The id of the multiset of messages sent; 0 if there are none. */
  readonly sends: number;
  readonly historySegment: number;
  readonly crashes: 0 | 1;
}

/** Receives an outgoing edge. Its target state is in `graph.next`, which is overwritten afterwards. */
type EdgeVisitor = (edge: Edge) => void;

export class ChoiceGraph {
  /**
   * The row length: one state id per node, the id of the multiset of messages in flight, the counts of
   * losses, duplications and crashes, and the history id.
   */
  readonly width: number;
  readonly next: Int32Array;
  private readonly interner: StateInterner;
  private readonly histories: HistoryInterner;
  private readonly initialHistory: number;
  private readonly base: SimulationState;
  private readonly nodeCount: number;
  private seq = 0;
  private readonly localTransitions: (readonly Transition[] | undefined)[] = [];
  private readonly deliveryTransitions: Map<number, readonly Transition[]>[] = [];
  private readonly loseEdges: Edge[] = [];
  private readonly duplicateEdges: Edge[] = [];

  /**
   * @param simulation Is mutated by the graph and must not be used afterwards.
   * Its history, if it keeps one, starts that of every state.
   */
  constructor(
    private readonly simulation: UntimedSimulation,
    private readonly historyScope: HistoryScope,
  ) {
    this.histories = new HistoryInterner(historyScope);
    const initialEvents = historyScope === 'none' ? [] : (simulation.core.history ?? []);
    this.initialHistory = this.histories.append(0, this.histories.internSegment(initialEvents));
    simulation.core.history = null;
    this.interner = new StateInterner(simulation.redelivers);
    this.base = simulation.checkpoint();
    this.nodeCount = this.base.nodes.length;
    this.seq = this.base.seq;
    this.width = this.nodeCount + 5;
    this.next = new Int32Array(this.width);
  }

  /** Writes the initial state to `next`. */
  loadInitialState(): void {
    const { base, nodeCount, next } = this;
    for (let i = 0; i < nodeCount; i++) next[i] = this.interner.internNode(base, i);
    next[nodeCount] = this.interner.internMultiset(
      base.queue.filter(isMessage).map((m) => this.interner.internMessage(m)),
    );
    next[nodeCount + 1] = base.faultsUsed.lost;
    next[nodeCount + 2] = base.faultsUsed.duplicated;
    next[nodeCount + 3] = base.faultsUsed.crashes;
    next[nodeCount + 4] = this.initialHistory;
  }

  /** Maps a row's value in column `i` to the id used when comparing states. */
  comparisonId(i: number, value: number): number {
    return i < this.nodeCount ? (this.interner.comparisonIds[value] as number) : value;
  }

  /**
   * Visits every edge of the state at `offset` in `states`, except those that leave it unchanged.
   * @returns The number of edges, including those.
   */
  visitEdges(states: Int32Array, offset: number, visit: EdgeVisitor): number {
    const { next, interner, nodeCount, simulation } = this;
    const { budgets } = simulation;
    for (let i = 0; i < this.width; i++) next[i] = states[offset + i] as number;
    const inFlightId = next[nodeCount] as number;
    let count = 0;
    for (const messageId of interner.getDistinctMessages(inFlightId)) {
      const nodeIndex = (interner.messages[messageId] as InFlightMessage).to;
      const remainingId = simulation.redelivers ? inFlightId : interner.remove(inFlightId, messageId);
      for (const transition of this.getDeliveryTransitions(next[nodeIndex] as number, messageId))
        count += this.visitTransition(nodeIndex, remainingId, transition, visit);
      if ((next[nodeCount + 1] as number) < budgets.maxLost) {
        count += this.visitNetworkFault(
          interner.remove(inFlightId, messageId),
          nodeCount + 1,
          this.getLoseEdge(messageId),
          visit,
        );
      }
      if ((next[nodeCount + 2] as number) < budgets.maxDuplicated) {
        count += this.visitNetworkFault(
          interner.union(inFlightId, interner.internMultiset([messageId])),
          nodeCount + 2,
          this.getDuplicateEdge(messageId),
          visit,
        );
      }
    }
    for (let i = 0; i < nodeCount; i++) {
      for (const transition of this.getLocalTransitions(next[i] as number))
        count += this.visitTransition(i, inFlightId, transition, visit);
    }
    return count;
  }

  /** Applies a node transition to `next`, visits it, and restores `next`. */
  private visitTransition(
    nodeIndex: number,
    remainingId: number,
    transition: Transition,
    visit: EdgeVisitor,
  ): number {
    const { next, nodeCount, interner } = this;
    const crashes = next[nodeCount + 3] as number;
    if (transition.crashes === 1 && crashes >= this.simulation.budgets.maxCrashes) return 0;
    const [nodeStateId, inFlightId, history] = [
      next[nodeIndex] as number,
      next[nodeCount] as number,
      next[nodeCount + 4] as number,
    ];
    const nextInFlightId =
      transition.sends === 0 ? remainingId : interner.union(remainingId, transition.sends);
    if (
      transition.to === nodeStateId &&
      nextInFlightId === inFlightId &&
      transition.historySegment === 0 &&
      transition.crashes === 0
    )
      return 1;
    next[nodeIndex] = transition.to;
    next[nodeCount] = nextInFlightId;
    next[nodeCount + 3] = crashes + transition.crashes;
    next[nodeCount + 4] = this.histories.append(history, transition.historySegment);
    visit(transition.edge);
    next[nodeIndex] = nodeStateId;
    next[nodeCount] = inFlightId;
    next[nodeCount + 3] = crashes;
    next[nodeCount + 4] = history;
    return 1;
  }

  /** Visits a loss or duplication, which increments the fault count in `budgetColumn`. */
  private visitNetworkFault(
    nextInFlightId: number,
    budgetColumn: number,
    edge: Edge,
    visit: EdgeVisitor,
  ): number {
    const { next, nodeCount } = this;
    const inFlightId = next[nodeCount] as number;
    next[nodeCount] = nextInFlightId;
    (next[budgetColumn] as number)++;
    visit(edge);
    next[nodeCount] = inFlightId;
    (next[budgetColumn] as number)--;
    return 1;
  }

  private getDeliveryTransitions(nodeStateId: number, message: number): readonly Transition[] {
    this.deliveryTransitions[nodeStateId] ??= new Map();
    const byMessage = this.deliveryTransitions[nodeStateId] as Map<number, readonly Transition[]>;
    let transitions = byMessage.get(message);
    if (transitions === undefined) {
      const m = copyMessage(this.interner.messages[message] as InFlightMessage);
      const choice: Choice = { do: 'deliver', message: getMessageName(this.simulation.core, m) };
      transitions = this.computeTransitions(this.isolateNode(nodeStateId, [m]), nodeStateId, message, [
        choice,
      ]);
      byMessage.set(message, transitions);
    }
    return transitions;
  }

  /** Returns the transitions that need no message: timers, calls and restarts. */
  private getLocalTransitions(nodeStateId: number): readonly Transition[] {
    let transitions = this.localTransitions[nodeStateId];
    if (transitions === undefined) {
      const state = this.isolateNode(nodeStateId, []);
      const { nodeIndex } = this.interner.nodes[nodeStateId] as InternedNode;
      const choices = this.simulation.adopt(state).choices();
      const nodeChoices = choices.filter((choice) => this.simulation.affectedNode(choice) === nodeIndex);
      transitions = this.computeTransitions(state, nodeStateId, -1, nodeChoices);
      this.localTransitions[nodeStateId] = transitions;
    }
    return transitions;
  }

  /** Builds a state in which only this node has pending tasks and messages. */
  private isolateNode(nodeStateId: number, messages: readonly InFlightMessage[]): SimulationState {
    const interned = this.interner.nodes[nodeStateId] as InternedNode;
    const nodes = this.base.nodes.slice();
    nodes[interned.nodeIndex] = interned.node;
    const queue: QueueItem[] = [...interned.tasks, ...messages];
    const faultsUsed = { lost: 0, duplicated: 0, crashes: 0 };
    return { ...this.base, seq: this.seq, nodes, queue, faultsUsed };
  }

  /** Runs each choice along every handler path. */
  private computeTransitions(
    state: SimulationState,
    nodeStateId: number,
    message: number,
    choices: readonly Choice[],
  ): readonly Transition[] {
    const { simulation } = this;
    const { nodeIndex } = this.interner.nodes[nodeStateId] as InternedNode;
    const transitions: Transition[] = [];
    for (const first of choices) {
      const pending: Choice[] = [first];
      for (let choice = pending.pop(); choice; choice = pending.pop()) {
        const events: HistoryEvent[] | null = this.historyScope === 'none' ? null : [];
        simulation.core.history = events;
        // Sequence numbers identify timers, so they must never be reused.
        state.seq = this.seq;
        const stats = simulation.takeFrom(state, choice);
        simulation.core.history = null;
        const { state: nextState } = simulation.core;
        this.seq = nextState.seq;
        const sent = nextState.queue.filter(isMessage).map((m) => this.interner.internMessage(m));
        transitions.push({
          edge: { choice, message },
          to: this.interner.internNode(nextState, nodeIndex),
          // With redelivery, the delivered message is still queued, but the handler did not send it.
          sends: this.interner.internMultiset(sent.filter((m) => m !== message)),
          historySegment: events === null ? 0 : this.histories.internSegment(events),
          crashes: nextState.faultsUsed.crashes === 0 ? 0 : 1,
        });
        pending.push(...simulation.alternatives(choice, stats));
      }
    }
    return transitions;
  }

  private getLoseEdge(messageId: number): Edge {
    this.loseEdges[messageId] ??= {
      choice: { do: 'lose', message: this.getMessageName(messageId) },
      message: messageId,
    };
    return this.loseEdges[messageId] as Edge;
  }

  private getDuplicateEdge(messageId: number): Edge {
    this.duplicateEdges[messageId] ??= {
      choice: { do: 'duplicate', message: this.getMessageName(messageId) },
      message: messageId,
    };
    return this.duplicateEdges[messageId] as Edge;
  }

  private getMessageName(messageId: number) {
    return getMessageName(this.simulation.core, this.interner.messages[messageId] as InFlightMessage);
  }

  /**
   * Returns a view of the state at `offset`, valid until the next call. States record neither times nor
   * message totals, so the view uses placeholders that keep the message counts consistent.
   */
  view(states: Int32Array, offset: number, depth: number): View {
    const { base, interner, nodeCount, simulation } = this;
    const internedNodes = Array.from(
      { length: nodeCount },
      (_, i) => interner.nodes[states[offset + i] as number] as InternedNode,
    );
    const messages = interner.getMessages(states[offset + nodeCount] as number).map((m, nth) => {
      return { ...copyMessage(interner.messages[m] as InFlightMessage), nth: nth + 1, copy: 0 };
    });
    const [lost, duplicated, crashes] = states.slice(offset + nodeCount + 1, offset + nodeCount + 4);
    simulation.adopt({
      ...base,
      index: depth,
      now: base.now + 1000 * (depth + 1),
      nodes: internedNodes.map(({ node }) => node),
      queue: [...internedNodes.flatMap(({ tasks }) => tasks), ...messages],
      counts: { sent: messages.length, duplicated: 0, delivered: 0, dropped: 0 },
      faultsUsed: { lost: lost as number, duplicated: duplicated as number, crashes: crashes as number },
    });
    return createLiveView(simulation);
  }

  history(states: Int32Array, offset: number): readonly HistoryEvent[] {
    return this.histories.getEvents(states[offset + this.width - 1] as number);
  }

  /** Converts edges to choices that can be replayed in order from the initial state. */
  toChoices(pathEdges: readonly Edge[]): readonly Choice[] {
    const { core } = this.simulation.restore(this.base);
    return pathEdges.map(({ choice: template, message }) => {
      let choice = template;
      if (message >= 0 && 'message' in template) {
        const key = getMessageKey(this.interner.messages[message] as InFlightMessage);
        const candidates = core.state.queue.filter(
          (p): p is InFlightMessage => isMessage(p) && getMessageKey(p) === key,
        );
        candidates.sort((a, b) => a.seq - b.seq);
        choice = { ...template, message: getMessageName(core, candidates[0] as InFlightMessage) };
      }
      this.simulation.take(choice);
      return choice;
    });
  }
}
