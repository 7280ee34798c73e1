/**
 * Partial-order reduction with persistent sets (Godefroid 1996). In each state, it finds a set of nodes to
 * which no other node can ever send a message, and follows only the choices of those nodes: the other nodes
 * cannot interfere with them. Every terminal state is still found by a shortest path, but intermediate states
 * are skipped.
 *
 * A fault counts as a choice of the node it affects. Sharing one fault budget is sound: the total cost does
 * not depend on the order, and every fault has a fault-free alternative.
 */

import { type ChoiceGraph, type EdgeVisitor, SimulationError } from '#/engine/sim';

/** The analysis gives up after this many handlers, since the node states may be unbounded. */
const MAX_ANALYZED_HANDLERS = 5_000;

/**
 * Over-approximates the nodes that each node may ever send to. It runs every reachable state of a node
 * against every message addressed to that node, even if no real run delivers that message in that state.
 */
class SendAnalysis {
  /** By node state id: a bit mask of the nodes that it or any later state may send to. */
  private readonly receivers: number[] = [];
  /** By node state id: the node states that can transition to it. */
  private readonly predecessors: number[][] = [];
  /** By node index: the ids of its possible states, and of the messages it may receive. */
  private readonly nodeStateIds: number[][];
  private readonly messages: number[][];
  private readonly knownMessages = new Set<number>();
  private handlerCount = 0;

  constructor(
    private readonly graph: ChoiceGraph,
    initialRow: Int32Array,
  ) {
    const { nodeCount } = graph;
    if (nodeCount > 30) throw new SimulationError('Partial-order reduction supports at most 30 nodes.');
    this.nodeStateIds = Array.from({ length: nodeCount }, () => []);
    this.messages = Array.from({ length: nodeCount }, () => []);
    const worklist: (readonly [nodeStateId: number, message: number])[] = [];
    for (let i = 0; i < nodeCount; i++) this.addNodeState(initialRow[i] as number, worklist);
    this.addMessages(initialRow[nodeCount] as number, worklist);
    // The worklist is processed breadth first. Depth first would never end for a node that records every
    // message.
    for (const [nodeStateId, message] of worklist) this.analyzeHandler(nodeStateId, message, worklist);
    this.propagate();
  }

  /** Returns a bit mask of the nodes that a node in this state may still send to. */
  getReceivers(nodeStateId: number): number {
    return this.receivers[nodeStateId] ?? -1;
  }

  private addNodeState(nodeStateId: number, worklist: (readonly [number, number])[]): void {
    if (this.receivers[nodeStateId] !== undefined) return;
    this.receivers[nodeStateId] = 0;
    this.predecessors[nodeStateId] = [];
    const nodeIndex = this.graph.getNodeIndex(nodeStateId);
    this.nodeStateIds[nodeIndex]?.push(nodeStateId);
    worklist.push([nodeStateId, -1]);
    for (const message of this.messages[nodeIndex] ?? []) worklist.push([nodeStateId, message]);
  }

  /** Registers a multiset of sent messages, and returns a bit mask of their receivers. */
  private addMessages(multisetId: number, worklist: (readonly [number, number])[]): number {
    let receivers = 0;
    for (const message of this.graph.messagesIn(multisetId)) {
      const nodeIndex = this.graph.getReceiver(message);
      receivers |= 1 << nodeIndex;
      if (this.knownMessages.has(message)) continue;
      this.knownMessages.add(message);
      this.messages[nodeIndex]?.push(message);
      for (const nodeStateId of this.nodeStateIds[nodeIndex] ?? []) worklist.push([nodeStateId, message]);
    }
    return receivers;
  }

  private analyzeHandler(
    nodeStateId: number,
    message: number,
    worklist: (readonly [number, number])[],
  ): void {
    if (++this.handlerCount > MAX_ANALYZED_HANDLERS) {
      throw new SimulationError(
        'Partial-order reduction failed: the nodes have too many states to analyze in advance.',
      );
    }
    for (const { to, sends } of this.graph.getResults(nodeStateId, message)) {
      this.addNodeState(to, worklist);
      if (to !== nodeStateId) this.predecessors[to]?.push(nodeStateId);
      this.receivers[nodeStateId] =
        (this.receivers[nodeStateId] as number) | this.addMessages(sends, worklist);
    }
  }

  /** Propagates each node state's receivers to its predecessors, up to a fixed point. */
  private propagate(): void {
    const worklist = [...this.receivers.keys()].filter((nodeStateId) => this.receivers[nodeStateId]);
    for (let nodeStateId = worklist.pop(); nodeStateId !== undefined; nodeStateId = worklist.pop()) {
      const receivers = this.receivers[nodeStateId] as number;
      for (const predecessor of this.predecessors[nodeStateId] ?? []) {
        const knownReceivers = this.receivers[predecessor] as number;
        if ((knownReceivers | receivers) === knownReceivers) continue;
        this.receivers[predecessor] = knownReceivers | receivers;
        worklist.push(predecessor);
      }
    }
  }
}

export class PartialOrderReduction {
  private readonly sendAnalysis: SendAnalysis;
  /** Persistent sets, keyed by the nodes' receiver masks. */
  private readonly setCache = new Map<string, readonly number[]>();

  constructor(
    private readonly graph: ChoiceGraph,
    initialRow: Int32Array,
  ) {
    this.sendAnalysis = new SendAnalysis(graph, initialRow);
  }

  /** Like `ChoiceGraph.visitEdges`, but restricted to the smallest persistent set that makes progress. */
  visitEdges(states: Int32Array, offset: number, edges: EdgeVisitor): number {
    const { graph } = this;
    let edgeCount = 0;
    const countingVisitor: EdgeVisitor = {
      onEdge: (edge) => {
        edgeCount++;
        edges.onEdge(edge);
      },
      onSelfLoop: () => edges.onSelfLoop(),
    };
    for (const nodeMask of this.getPersistentSets(states, offset)) {
      // A set with only self-loops makes no progress, so try the next one.
      const count = graph.visitEdges(states, offset, countingVisitor, nodeMask);
      if (edgeCount > 0) return count;
    }
    return graph.visitEdges(states, offset, edges);
  }

  /** Returns bit masks of the node sets that no outside node can send to, smallest first. */
  private getPersistentSets(states: Int32Array, offset: number): readonly number[] {
    const { nodeCount } = this.graph;
    const receivers: number[] = [];
    for (let i = 0; i < nodeCount; i++)
      receivers.push(this.sendAnalysis.getReceivers(states[offset + i] as number));
    const key = receivers.join();
    let sets = this.setCache.get(key);
    if (sets === undefined) {
      sets = findPersistentSets(receivers);
      this.setCache.set(key, sets);
    }
    return sets;
  }
}

/** @param receivers By node: a bit mask of the nodes it may still send to. */
function findPersistentSets(receivers: readonly number[]): readonly number[] {
  const size = receivers.length;
  const nodeMasks = new Set<number>();
  for (let first = 0; first < size; first++) {
    let nodeMask = 1 << first;
    for (let hasGrown = true; hasGrown; ) {
      hasGrown = false;
      for (let i = 0; i < size; i++) {
        if ((nodeMask & (1 << i)) !== 0 || ((receivers[i] as number) & nodeMask) === 0) continue;
        nodeMask |= 1 << i;
        hasGrown = true;
      }
    }
    nodeMasks.add(nodeMask);
  }
  const allNodes = (1 << size) - 1;
  return [...nodeMasks]
    .filter((nodeMask) => nodeMask !== allNodes)
    .sort((a, b) => countBits(a) - countBits(b) || a - b);
}

function countBits(mask: number): number {
  let count = 0;
  for (let rest = mask; rest !== 0; rest &= rest - 1) count++;
  return count;
}
