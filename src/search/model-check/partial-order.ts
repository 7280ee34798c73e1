/**
 * Partial-order reduction with persistent sets (Godefroid 1996). Only the choices of a set of nodes that no
 * outside node can ever send to are followed, since nothing else can interfere with them. Every terminal
 * state is still found by a shortest path, but intermediate states are skipped.
 *
 * A fault counts as a choice of the node it affects. Sharing one fault budget is sound: the total cost does
 * not depend on the order, and every fault has a fault-free alternative.
 */

import { type ChoiceGraph, type EdgeVisitor, SimulationError } from '#/sim';

/** The analysis gives up after this many handlers, since the node states may be unbounded. */
const MAX_ANALYZED_HANDLERS = 5_000;

/**
 * Over-approximates the nodes that each node may ever send to, by running every reachable node state against
 * every message that could be sent to it, whether or not the two can meet.
 */
export class SendAnalysis {
  /** By part: a bit mask of the nodes that it or any of its successors may send to. */
  private readonly receivers: number[] = [];
  /** By part: the parts that can transition to it. */
  private readonly predecessors: number[][] = [];
  /** By node: its possible parts, and the messages it may receive. */
  private readonly parts: number[][];
  private readonly messages: number[][];
  private readonly knownMessages = new Set<number>();
  private handlerCount = 0;

  constructor(
    private readonly graph: ChoiceGraph,
    start: Int32Array,
  ) {
    const { nodeCount } = graph;
    if (nodeCount > 30) throw new SimulationError('Partial-order reduction supports at most 30 nodes.');
    this.parts = Array.from({ length: nodeCount }, () => []);
    this.messages = Array.from({ length: nodeCount }, () => []);
    const worklist: (readonly [part: number, message: number])[] = [];
    for (let i = 0; i < nodeCount; i++) this.addPart(start[i] as number, worklist);
    this.addMessages(start[nodeCount] as number, worklist);
    // Breadth first, or a node that records every message would lead down one endless path.
    for (const [part, message] of worklist) this.analyzeHandler(part, message, worklist);
    this.propagate();
  }

  /** Returns a bit mask of the nodes that a node in this part may still send to. */
  getReceivers(part: number): number {
    return this.receivers[part] ?? -1;
  }

  private addPart(part: number, worklist: (readonly [number, number])[]): void {
    if (this.receivers[part] !== undefined) return;
    this.receivers[part] = 0;
    this.predecessors[part] = [];
    const nodeIndex = this.graph.getNodeIndex(part);
    this.parts[nodeIndex]?.push(part);
    worklist.push([part, -1]);
    for (const message of this.messages[nodeIndex] ?? []) worklist.push([part, message]);
  }

  /** Returns a bit mask of the messages' receivers. */
  private addMessages(bag: number, worklist: (readonly [number, number])[]): number {
    let receivers = 0;
    for (const message of this.graph.messagesIn(bag)) {
      const nodeIndex = this.graph.getReceiver(message);
      receivers |= 1 << nodeIndex;
      if (this.knownMessages.has(message)) continue;
      this.knownMessages.add(message);
      this.messages[nodeIndex]?.push(message);
      for (const part of this.parts[nodeIndex] ?? []) worklist.push([part, message]);
    }
    return receivers;
  }

  private analyzeHandler(part: number, message: number, worklist: (readonly [number, number])[]): void {
    if (++this.handlerCount > MAX_ANALYZED_HANDLERS) {
      throw new SimulationError(
        'Partial-order reduction failed: the nodes have too many states to analyze in advance.',
      );
    }
    for (const { to, sends } of this.graph.getResults(part, message)) {
      this.addPart(to, worklist);
      if (to !== part) this.predecessors[to]?.push(part);
      this.receivers[part] = (this.receivers[part] as number) | this.addMessages(sends, worklist);
    }
  }

  /** Propagates each part's receivers to its predecessors, up to a fixed point. */
  private propagate(): void {
    const worklist = [...this.receivers.keys()].filter((part) => this.receivers[part]);
    for (let part = worklist.pop(); part !== undefined; part = worklist.pop()) {
      const receivers = this.receivers[part] as number;
      for (const predecessor of this.predecessors[part] ?? []) {
        const known = this.receivers[predecessor] as number;
        if ((known | receivers) === known) continue;
        this.receivers[predecessor] = known | receivers;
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
    start: Int32Array,
  ) {
    this.sendAnalysis = new SendAnalysis(graph, start);
  }

  /** Like `ChoiceGraph.visitEdges`, but restricted to the smallest persistent set that makes progress. */
  visitEdges(states: Int32Array, at: number, edges: EdgeVisitor): number {
    const { graph } = this;
    let moveCount = 0;
    const countingVisitor: EdgeVisitor = {
      onEdge: (move) => {
        moveCount++;
        edges.onEdge(move);
      },
      onSelfLoop: () => edges.onSelfLoop(),
    };
    for (const nodeMask of this.getPersistentSets(states, at)) {
      // A set with only self-loops makes no progress, so try the next one.
      const count = graph.visitEdges(states, at, countingVisitor, nodeMask);
      if (moveCount > 0) return count;
    }
    return graph.visitEdges(states, at, edges);
  }

  /** Returns bit masks of the node sets that no outside node can send to, smallest first. */
  private getPersistentSets(states: Int32Array, at: number): readonly number[] {
    const { nodeCount } = this.graph;
    const receivers: number[] = [];
    for (let i = 0; i < nodeCount; i++)
      receivers.push(this.sendAnalysis.getReceivers(states[at + i] as number));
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
  const found = new Set<number>();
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
    found.add(nodeMask);
  }
  const allNodes = (1 << size) - 1;
  return [...found]
    .filter((nodeMask) => nodeMask !== allNodes)
    .sort((a, b) => countBits(a) - countBits(b) || a - b);
}

function countBits(mask: number): number {
  let count = 0;
  for (let rest = mask; rest !== 0; rest &= rest - 1) count++;
  return count;
}
