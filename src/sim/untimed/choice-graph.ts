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
import type { Entry } from '../trace/entry';
import { extractOperations, type OperationRecord } from '../trace/operations';
import type { View } from '../view';
import { NodeSwap } from './node-swap';
import { type NodePart, StateInterner, StringInterner } from './state-interner';
import { getMessageKey } from './state-key';
import type { Choice, UntimedSimulation } from './untimed-simulation';

/** Returns a key for an operation entry that ignores its time and id, or null for other entries. */
function getEntryKey(entry: Entry): string | null {
  if (entry.type === 'invoked') return `(${entry.process}:${entry.op}:${entry.f}`;
  if (entry.type !== 'completed' && entry.type !== 'late') return null;
  return `${entry.type === 'late' ? '+' : ')'}${entry.op}:${entry.outcome}:${JSON.stringify(entry.seen)}`;
}

interface HistoryNode {
  readonly parent: number;
  readonly segment: number;
}

class HistoryInterner {
  private readonly historyIds = new StringInterner();
  private readonly nodes: HistoryNode[] = [{ parent: 0, segment: 0 }];
  private readonly segmentIds = new StringInterner();
  private readonly entries: (readonly Entry[])[] = [[]];

  constructor() {
    this.historyIds.intern('');
    this.segmentIds.intern('');
  }

  /** Interns the operation entries of one transition. Returns 0 if there are none. */
  internSegment(entries: readonly Entry[]): number {
    const segment = entries.filter((entry) => getEntryKey(entry) !== null);
    const id = this.segmentIds.intern(segment.map(getEntryKey).join());
    if (id === this.entries.length) this.entries.push(segment);
    return id;
  }

  /** Returns the id of a history extended by a segment. */
  append(history: number, segment: number): number {
    if (segment === 0) return history;
    const id = this.historyIds.intern(`${history},${segment}`);
    if (id === this.nodes.length) this.nodes.push({ parent: history, segment });
    return id;
  }

  /** Returns the operations of a history. Their times are synthetic and only reflect order. */
  operations(history: number): readonly OperationRecord[] {
    const segments: (readonly Entry[])[] = [];
    for (let node = history; node !== 0; node = (this.nodes[node] as HistoryNode).parent) {
      segments.push(this.entries[(this.nodes[node] as HistoryNode).segment] as readonly Entry[]);
    }
    let id = 0;
    return extractOperations(
      segments
        .reverse()
        .flatMap((entries, i) => entries.map((entry) => ({ ...entry, id: id++, at: 1000 * i }))),
    );
  }
}

/** A choice that is independent of any state: its message is identified by content. */
export interface Move {
  readonly choice: Choice;
  /** The interned message id, or −1. */
  readonly message: number;
}

interface Transition {
  readonly move: Move;
  /** The node's part id after the transition. */
  readonly to: number;
  /** The id of the bag of messages sent; 0 is the empty bag. */
  readonly sends: number;
  readonly historySegment: number;
  readonly crashes: 0 | 1;
}

/** Receives the outgoing edges of a state. */
export interface EdgeVisitor {
  /** Called with the target state in `graph.next`, which is overwritten afterwards. */
  onEdge(move: Move): void;
  /** Called for a move that leaves the state unchanged. */
  onSelfLoop(): void;
}

export class ChoiceGraph {
  /** Row length: one part id per node, the bag in flight, three spent fault budgets, and the history id. */
  readonly width: number;
  readonly next: Int32Array;
  private readonly interner: StateInterner;
  private readonly histories = new HistoryInterner();
  private readonly base: SimulationState;
  /** The number of nodes. */
  readonly nodeCount: number;
  private seq = 0;
  private readonly localTransitions: (readonly Transition[] | undefined)[] = [];
  private readonly deliveryTransitions: Map<number, readonly Transition[]>[] = [];
  private readonly loseMoves: Move[] = [];
  private readonly duplicateMoves: Move[] = [];
  /** Every handler run so far, as a part id and a message id (−1 for timers, calls and restarts). */
  readonly handlers: (readonly [node: number, message: number])[] = [];

  /**
   * @param simulation Is mutated by the graph and must not be used afterwards.
   * @param tracksHistory Whether the operation history is part of the state.
   */
  constructor(
    private readonly simulation: UntimedSimulation,
    private readonly tracksHistory: boolean,
  ) {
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
    next[nodeCount] = this.interner.internBag(
      base.queue.filter(isMessage).map((m) => this.interner.internMessage(m)),
    );
    next[nodeCount + 1] = base.spent.lost;
    next[nodeCount + 2] = base.spent.duplicated;
    next[nodeCount + 3] = base.spent.crashes;
    next[nodeCount + 4] = 0;
  }

  /** Maps a row's value in column `i` to the id used when comparing states. */
  comparisonId(i: number, value: number): number {
    return i < this.nodeCount ? (this.interner.comparisonIds[value] as number) : value;
  }

  /**
   * Visits every edge of the state at offset `at` in `states`.
   * @param nodeMask Restricts the choices to these nodes. A network fault counts towards the message's
   * receiver.
   * @returns The number of edges.
   */
  visitEdges(states: Int32Array, at: number, edges: EdgeVisitor, nodeMask = -1): number {
    const { next, interner, nodeCount, simulation } = this;
    const { budgets } = simulation;
    for (let i = 0; i < this.width; i++) next[i] = states[at + i] as number;
    const bag = next[nodeCount] as number;
    let count = 0;
    for (const m of interner.getDistinctMessages(bag)) {
      const nodeIndex = (interner.messages[m] as InFlightMessage).to;
      if ((nodeMask & (1 << nodeIndex)) === 0) continue;
      const remaining = simulation.redelivers ? bag : interner.remove(bag, m);
      for (const transition of this.getDeliveryTransitions(next[nodeIndex] as number, m))
        count += this.visitTransition(nodeIndex, remaining, transition, edges);
      if ((next[nodeCount + 1] as number) < budgets.maxLost) {
        count += this.visitNetworkFault(interner.remove(bag, m), nodeCount + 1, this.getLoseMove(m), edges);
      }
      if ((next[nodeCount + 2] as number) < budgets.maxDuplicated) {
        count += this.visitNetworkFault(
          interner.union(bag, interner.internBag([m])),
          nodeCount + 2,
          this.getDuplicateMove(m),
          edges,
        );
      }
    }
    for (let i = 0; i < nodeCount; i++) {
      if ((nodeMask & (1 << i)) === 0) continue;
      for (const transition of this.getLocalTransitions(next[i] as number))
        count += this.visitTransition(i, bag, transition, edges);
    }
    return count;
  }

  /** Applies a node transition to `next`, visits it, and restores `next`. */
  private visitTransition(
    nodeIndex: number,
    remaining: number,
    transition: Transition,
    edges: EdgeVisitor,
  ): number {
    const { next, nodeCount, interner } = this;
    const crashes = next[nodeCount + 3] as number;
    if (transition.crashes === 1 && crashes >= this.simulation.budgets.maxCrashes) return 0;
    const [node, bag, history] = [
      next[nodeIndex] as number,
      next[nodeCount] as number,
      next[nodeCount + 4] as number,
    ];
    const after = transition.sends === 0 ? remaining : interner.union(remaining, transition.sends);
    if (
      transition.to === node &&
      after === bag &&
      transition.historySegment === 0 &&
      transition.crashes === 0
    ) {
      edges.onSelfLoop();
      return 1;
    }
    next[nodeIndex] = transition.to;
    next[nodeCount] = after;
    next[nodeCount + 3] = crashes + transition.crashes;
    next[nodeCount + 4] = this.histories.append(history, transition.historySegment);
    edges.onEdge(transition.move);
    next[nodeIndex] = node;
    next[nodeCount] = bag;
    next[nodeCount + 3] = crashes;
    next[nodeCount + 4] = history;
    return 1;
  }

  /** Visits a loss or duplication, which spends one unit of the budget in column `budget`. */
  private visitNetworkFault(after: number, budget: number, move: Move, edges: EdgeVisitor): number {
    const { next, nodeCount } = this;
    const bag = next[nodeCount] as number;
    next[nodeCount] = after;
    (next[budget] as number)++;
    edges.onEdge(move);
    next[nodeCount] = bag;
    (next[budget] as number)--;
    return 1;
  }

  private getDeliveryTransitions(node: number, message: number): readonly Transition[] {
    this.deliveryTransitions[node] ??= new Map();
    const byMessage = this.deliveryTransitions[node] as Map<number, readonly Transition[]>;
    let found = byMessage.get(message);
    if (found === undefined) {
      const m = copyMessage(this.interner.messages[message] as InFlightMessage);
      const choice: Choice = { do: 'deliver', message: getMessageName(this.simulation.core, m) };
      found = this.computeTransitions(this.isolateNode(node, [m]), node, message, [choice]);
      byMessage.set(message, found);
      this.handlers.push([node, message]);
    }
    return found;
  }

  /** Returns the transitions that need no message: timers, calls and restarts. */
  private getLocalTransitions(node: number): readonly Transition[] {
    let found = this.localTransitions[node];
    if (found === undefined) {
      const state = this.isolateNode(node, []);
      const { nodeIndex } = this.interner.nodes[node] as NodePart;
      const choices = this.simulation.adopt(state).choices();
      const nodeChoices = choices.filter((choice) => this.simulation.affectedNode(choice) === nodeIndex);
      found = this.computeTransitions(state, node, -1, nodeChoices);
      this.localTransitions[node] = found;
      this.handlers.push([node, -1]);
    }
    return found;
  }

  /** Builds a state in which only this node has pending tasks and messages. */
  private isolateNode(node: number, messages: readonly InFlightMessage[]): SimulationState {
    const part = this.interner.nodes[node] as NodePart;
    const nodes = this.base.nodes.slice();
    nodes[part.nodeIndex] = part.node;
    const queue: QueueItem[] = [...part.tasks, ...messages];
    const spent = { lost: 0, duplicated: 0, crashes: 0 };
    return { ...this.base, seq: this.seq, nodes, queue, spent };
  }

  /** Runs each choice along every handler path. */
  private computeTransitions(
    state: SimulationState,
    node: number,
    message: number,
    choices: readonly Choice[],
  ): readonly Transition[] {
    const { simulation } = this;
    const { nodeIndex } = this.interner.nodes[node] as NodePart;
    const found: Transition[] = [];
    for (const first of choices) {
      const pending: Choice[] = [first];
      for (let choice = pending.pop(); choice; choice = pending.pop()) {
        const entries: Entry[] | null = this.tracksHistory ? [] : null;
        // Sequence numbers identify timers, so they must never be reused.
        state.seq = this.seq;
        const stats = simulation.takeFrom(state, choice, entries);
        const { state: s } = simulation.core;
        this.seq = s.seq;
        const sent = s.queue.filter(isMessage).map((m) => this.interner.internMessage(m));
        found.push({
          move: { choice, message },
          to: this.interner.internNode(s, nodeIndex),
          // With redelivery, the delivered message is still queued, but the handler did not send it.
          sends: this.interner.internBag(sent.filter((m) => m !== message)),
          historySegment: entries === null ? 0 : this.histories.internSegment(entries),
          crashes: s.spent.crashes === 0 ? 0 : 1,
        });
        pending.push(...simulation.alternatives(choice, stats));
      }
    }
    return found;
  }

  /** Returns a handler's possible results: the node's next part id and the bag of messages sent. */
  getResults(node: number, message: number): readonly { readonly to: number; readonly sends: number }[] {
    return message < 0 ? this.getLocalTransitions(node) : this.getDeliveryTransitions(node, message);
  }

  /** Returns the index of the node that a part belongs to. */
  getNodeIndex(part: number): number {
    return (this.interner.nodes[part] as NodePart).nodeIndex;
  }

  getReceiver(message: number): number {
    return (this.interner.messages[message] as InFlightMessage).to;
  }

  /** Creates the permutation that swaps two nodes. */
  createSwap(a: number, b: number, sets: readonly string[]): NodeSwap {
    return new NodeSwap(this.interner, this.simulation.core.names, a, b, new Set(sets));
  }

  /** Returns whether running a handler commutes with swapping two node names. Operations are ignored. */
  commutes(swap: NodeSwap, node: number, message: number): boolean {
    const toKey = (to: number, sends: number, crashes: number) => `${to},${sends},${crashes}`;
    const original =
      message < 0 ? this.getLocalTransitions(node) : this.getDeliveryTransitions(node, message);
    const swapped =
      message < 0
        ? this.getLocalTransitions(swap.mapNode(node))
        : this.getDeliveryTransitions(swap.mapNode(node), swap.mapMessage(message));
    const renamed = original
      .map((transition) =>
        toKey(swap.mapNode(transition.to), swap.mapBag(transition.sends), transition.crashes),
      )
      .sort();
    const found = swapped
      .map((transition) => toKey(transition.to, transition.sends, transition.crashes))
      .sort();
    return renamed.join(';') === found.join(';');
  }

  /** Returns the message ids in a bag. */
  messagesIn(bag: number): readonly number[] {
    return this.interner.getMessages(bag);
  }

  /** Describes a handler for error messages. */
  describeHandler(node: number, message: number): string {
    const { names } = this.simulation.core;
    const name = names[(this.interner.nodes[node] as NodePart).nodeIndex];
    if (message < 0) return `a timer, call or restart handler of ${name}`;
    const { kind, from } = this.interner.messages[message] as InFlightMessage;
    return `the handler of ${name} for ${kind} from ${names[from]}`;
  }

  private getLoseMove(m: number): Move {
    this.loseMoves[m] ??= { choice: { do: 'lose', message: this.getMessageName(m) }, message: m };
    return this.loseMoves[m] as Move;
  }

  private getDuplicateMove(m: number): Move {
    this.duplicateMoves[m] ??= { choice: { do: 'duplicate', message: this.getMessageName(m) }, message: m };
    return this.duplicateMoves[m] as Move;
  }

  private getMessageName(m: number) {
    return getMessageName(this.simulation.core, this.interner.messages[m] as InFlightMessage);
  }

  /**
   * Returns a view of the state at offset `at`, valid until the next call. States record neither times nor
   * message totals, so the view uses placeholders that keep the ledger balanced.
   */
  view(states: Int32Array, at: number, depth: number): View {
    const { base, interner, nodeCount, simulation } = this;
    const nodeParts = Array.from(
      { length: nodeCount },
      (_, i) => interner.nodes[states[at + i] as number] as NodePart,
    );
    const messages = interner.getMessages(states[at + nodeCount] as number).map((m, nth) => {
      return { ...copyMessage(interner.messages[m] as InFlightMessage), nth: nth + 1, copy: 0 };
    });
    const [lost, duplicated, crashes] = states.slice(at + nodeCount + 1, at + nodeCount + 4);
    simulation.adopt({
      ...base,
      index: depth,
      now: base.now + depth,
      nodes: nodeParts.map(({ node }) => node),
      queue: [...nodeParts.flatMap(({ tasks }) => tasks), ...messages],
      counts: { sent: messages.length, duplicated: 0, delivered: 0, dropped: 0 },
      spent: { lost: lost as number, duplicated: duplicated as number, crashes: crashes as number },
    });
    return createLiveView(simulation);
  }

  operations(states: Int32Array, at: number): readonly OperationRecord[] {
    return this.histories.operations(states[at + this.width - 1] as number);
  }

  /** Converts moves to choices that can be replayed in order from the initial state. */
  toChoices(moves: readonly Move[]): readonly Choice[] {
    const { core } = this.simulation.restore(this.base);
    return moves.map(({ choice: template, message }) => {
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
