/**
 * Symmetry reduction. States that differ only by a permutation of interchangeable nodes form an orbit, and
 * only one representative per orbit is explored. Symmetry is verified rather than assumed: the nodes must
 * start in equivalent states, and every handler must commute with swapping their names.
 */

import { type ChoiceGraph, type Edge, type NodeSwap, SimulationError } from '#/engine/sim';

/** Declares groups of interchangeable nodes, and the state keys whose arrays are unordered sets. */
export interface Symmetry {
  /** Node indexes. */
  readonly groups: readonly (readonly number[])[];
  readonly setKeys?: readonly string[];
}

/** Up to this many permutations, enumerating the whole orbit is cheap enough. */
const MAX_ENUMERATED_PERMUTATIONS = 6;

export class SymmetryReduction {
  /** Adjacent transpositions within each group, which generate all permutations. */
  private readonly swaps: readonly NodeSwap[];
  /** The groups of node indexes that are permuted. Empty if no two nodes start in equivalent states. */
  readonly groups: readonly (readonly number[])[];
  private readonly permutationCount: number;
  private verifiedHandlerCount = 0;
  /** For node states (index 0) and messages (index 1): the orbit id of each (id, node index) pair. */
  private readonly pairOrbits: readonly [number[], number[]] = [[], []];
  private pairOrbitCount = 0;
  private readonly signatureIds = new Map<string, number>();
  private readonly multisetSignatures: Map<number, number>[] = [];

  /** Splits the declared groups into classes of nodes with equivalent initial states. */
  constructor(
    private readonly graph: ChoiceGraph,
    initialRow: Int32Array,
    { groups, setKeys = [] }: Symmetry,
  ) {
    const isEquivalent = (a: number, b: number) => {
      const row = this.applySwap(graph.createSwap(a, b, setKeys), initialRow);
      return row.every((n, i) => n === initialRow[i]);
    };
    this.groups = groups
      .flatMap((nodeIndexes) => partition(nodeIndexes, isEquivalent))
      .filter((group) => group.length > 1);
    this.swaps = this.groups.flatMap((group) =>
      group.slice(1).map((b, i) => graph.createSwap(group[i] as number, b, setKeys)),
    );
    this.permutationCount = this.groups.reduce((product, group) => product * factorial(group.length), 1);
  }

  /**
   * Verifies the handlers run since the last call.
   * @throws {SimulationError} If a handler distinguishes interchangeable nodes.
   */
  verifyHandlers(): void {
    const { handlers } = this.graph;
    for (; this.verifiedHandlerCount < handlers.length; this.verifiedHandlerCount++) {
      const [node, message] = handlers[this.verifiedHandlerCount] as readonly [number, number];
      for (const swap of this.swaps) {
        // This also runs the swapped handler, which adds it to the list to be verified.
        if (this.graph.commutes(swap, node, message)) continue;
        const handler = this.graph.describeHandler(node, message);
        throw new SimulationError(
          `Symmetry reduction failed: ${handler} uses node names for more than equality.`,
        );
      }
    }
  }

  private applySwap(swap: NodeSwap, row: Int32Array): Int32Array {
    const swapped = row.slice();
    const { nodeCount } = this.graph;
    for (let i = 0; i < nodeCount; i++) swapped[swap.mapIndex(i)] = swap.mapNode(row[i] as number);
    swapped[nodeCount] = swap.mapMultiset(row[nodeCount] as number);
    return swapped;
  }

  /** Returns all states reachable by applying `swaps`, starting with `row` itself. */
  private closeUnderSwaps(row: Int32Array, swaps: readonly NodeSwap[]): readonly Int32Array[] {
    const rows = [row];
    const seen = new Set([row.join()]);
    for (const state of rows) {
      for (const swap of swaps) {
        const swapped = this.applySwap(swap, state);
        const key = swapped.join();
        if (seen.has(key)) continue;
        seen.add(key);
        rows.push(swapped);
      }
    }
    return rows;
  }

  /** Returns a state's orbit, including the state itself. */
  getOrbit(row: Int32Array): readonly Int32Array[] {
    return this.closeUnderSwaps(row, this.swaps);
  }

  /** Returns the canonical representative of a state's orbit, and the orbit's size. */
  canonicalize(row: Int32Array): { readonly row: Int32Array; readonly orbitSize: number } {
    if (this.permutationCount <= MAX_ENUMERATED_PERMUTATIONS) {
      const orbit = this.getOrbit(row);
      return { row: minRow(orbit), orbitSize: orbit.length };
    }
    let best = row;
    const signatures = new Map<number, number>();
    for (const nodeIndex of this.groups.flat()) signatures.set(nodeIndex, this.getSignature(row, nodeIndex));
    const getCurrentSignature = (nodeIndex: number) => signatures.get(nodeIndex) as number;
    // Sort the nodes by signature, then break ties by taking the smallest row.
    for (let isSorted = false; !isSorted; ) {
      isSorted = true;
      for (const swap of this.swaps) {
        const [a, b] = [getCurrentSignature(swap.a), getCurrentSignature(swap.b)];
        if (a <= b) continue;
        best = this.applySwap(swap, best);
        signatures.set(swap.a, b);
        signatures.set(swap.b, a);
        isSorted = false;
      }
    }
    const tiedSwaps = this.swaps.filter(
      (swap) => getCurrentSignature(swap.a) === getCurrentSignature(swap.b),
    );
    if (tiedSwaps.length === 0) return { row: best, orbitSize: this.permutationCount };
    let tiedPermutationCount = 1;
    for (const group of this.groups) {
      for (let i = 1, runLength = 1; i < group.length; i++) {
        runLength =
          getCurrentSignature(group[i] as number) === getCurrentSignature(group[i - 1] as number)
            ? runLength + 1
            : 1;
        tiedPermutationCount *= runLength;
      }
    }
    const tiedRows = this.closeUnderSwaps(best, tiedSwaps);
    return {
      row: minRow(tiedRows),
      orbitSize: (this.permutationCount * tiedRows.length) / tiedPermutationCount,
    };
  }

  /**
   * Reconstructs the edges to a specific member of an orbit, last edge first.
   * @param ancestors The representatives on the path, last first.
   */
  reconstructEdges(row: Int32Array, ancestors: readonly Int32Array[]): Edge[] {
    const pathEdges: Edge[] = [];
    let target = row;
    for (const representative of ancestors) {
      const step = this.findEdgeTo(target, this.getOrbit(representative));
      pathEdges.push(step.edge);
      target = step.from;
    }
    return pathEdges;
  }

  private findEdgeTo(row: Int32Array, from: readonly Int32Array[]): { from: Int32Array; edge: Edge } {
    const { next } = this.graph;
    for (const state of from) {
      let foundEdge: Edge | null = null;
      const onEdge = (edge: Edge) => {
        if (foundEdge === null && next.every((n, i) => n === row[i])) foundEdge = edge;
      };
      this.graph.visitEdges(state, 0, { onEdge, onSelfLoop: () => {} });
      if (foundEdge !== null) return { from: state, edge: foundEdge };
    }
    throw new SimulationError('Internal error: no state in the orbit leads to the next state on the path.');
  }

  /** Returns a signature of a node within a state that is invariant under permutations. */
  private getSignature(row: Int32Array, nodeIndex: number): number {
    const { nodeCount } = this.graph;
    const ownOrbit = this.getPairOrbit(0, row[nodeIndex] as number, nodeIndex);
    const others: number[] = [];
    for (let i = 0; i < nodeCount; i++)
      if (i !== nodeIndex) others.push(this.getPairOrbit(0, row[i] as number, nodeIndex));
    const text = `${ownOrbit}:${others.sort((a, b) => a - b)}:${this.getMultisetSignature(row[nodeCount] as number, nodeIndex)}`;
    return intern(this.signatureIds, text);
  }

  private getMultisetSignature(multisetId: number, nodeIndex: number): number {
    this.multisetSignatures[nodeIndex] ??= new Map();
    const cached = (this.multisetSignatures[nodeIndex] as Map<number, number>).get(multisetId);
    if (cached !== undefined) return cached;
    const pairs = this.graph.messagesIn(multisetId).map((m) => this.getPairOrbit(1, m, nodeIndex));
    const signature = intern(this.signatureIds, `~${pairs.sort((a, b) => a - b)}`);
    this.multisetSignatures[nodeIndex]?.set(multisetId, signature);
    return signature;
  }

  /** Returns the orbit id of a node state (`kind` 0) or a message (`kind` 1) paired with a node index. */
  private getPairOrbit(kind: 0 | 1, id: number, nodeIndex: number): number {
    const { nodeCount } = this.graph;
    const orbitIds = this.pairOrbits[kind];
    const cached = orbitIds[id * nodeCount + nodeIndex];
    if (cached !== undefined) return cached;
    const orbitId = this.pairOrbitCount++;
    const worklist = [[id, nodeIndex] as const];
    orbitIds[id * nodeCount + nodeIndex] = orbitId;
    for (const [pairedId, index] of worklist) {
      for (const swap of this.swaps) {
        const swapped = [
          kind === 0 ? swap.mapNode(pairedId) : swap.mapMessage(pairedId),
          swap.mapIndex(index),
        ] as const;
        const slot = swapped[0] * nodeCount + swapped[1];
        if (orbitIds[slot] !== undefined) continue;
        orbitIds[slot] = orbitId;
        worklist.push(swapped);
      }
    }
    return orbitId;
  }
}

/** Partitions node indexes into equivalence classes. */
function partition(
  nodeIndexes: readonly number[],
  isEquivalent: (a: number, b: number) => boolean,
): number[][] {
  const classes: number[][] = [];
  for (const nodeIndex of nodeIndexes) {
    const group = classes.find(([first]) => isEquivalent(first as number, nodeIndex));
    if (group) group.push(nodeIndex);
    else classes.push([nodeIndex]);
  }
  return classes;
}

const factorial = (n: number): number => (n < 2 ? 1 : n * factorial(n - 1));

function intern(ids: Map<string, number>, text: string): number {
  const id = ids.get(text) ?? ids.size;
  ids.set(text, id);
  return id;
}

const minRow = (rows: readonly Int32Array[]): Int32Array => rows.reduce((a, b) => (isLess(b, a) ? b : a));

function isLess(a: Int32Array, b: Int32Array): boolean {
  for (let i = 0; i < a.length; i++) {
    if (a[i] !== b[i]) return (a[i] as number) < (b[i] as number);
  }
  return false;
}
