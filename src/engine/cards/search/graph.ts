/** A directed graph of numbered states, in typed arrays, because a search has millions of edges. */

/** No edge, or no state. */
export const NONE = -1;
/** The label of an edge that costs no failure. Any other label is the index of a failure site. */
export const FREE = -1;

const PAGE_BITS = 9;
const PAGE_SIZE = 1 << PAGE_BITS;

/** A growing array of integers, in pages, so that growing copies nothing. Unset entries are `NONE`. */
class IntArray {
  private readonly pages: Int32Array[] = [];

  get(index: number): number {
    return this.pages[index >>> PAGE_BITS]?.[index & (PAGE_SIZE - 1)] ?? NONE;
  }

  set(index: number, value: number): void {
    while (this.pages.length <= index >>> PAGE_BITS) this.pages.push(new Int32Array(PAGE_SIZE).fill(NONE));
    (this.pages[index >>> PAGE_BITS] as Int32Array)[index & (PAGE_SIZE - 1)] = value;
  }
}

/** The edges at each state in one direction, as linked lists with the newest edge first. */
class Adjacency {
  /** By state. */
  readonly firstEdge = new IntArray();
  /** By edge. */
  readonly nextEdge = new IntArray();
  /** By edge: the state at its other end. */
  readonly neighbour = new IntArray();

  add(edge: number, state: number, neighbour: number): void {
    this.nextEdge.set(edge, this.firstEdge.get(state));
    this.firstEdge.set(state, edge);
    this.neighbour.set(edge, neighbour);
  }

  listEdges(state: number): number[] {
    const edges: number[] = [];
    for (let edge = this.firstEdge.get(state); edge !== NONE; edge = this.nextEdge.get(edge))
      edges.push(edge);
    return edges.reverse();
  }
}

export class Graph {
  edgeCount = 0;
  readonly outgoing = new Adjacency();
  readonly incoming = new Adjacency();
  readonly labels = new IntArray();

  get estimatedBytes(): number {
    return this.edgeCount * 5 * Int32Array.BYTES_PER_ELEMENT;
  }

  addEdge(source: number, target: number, label: number): void {
    const edge = this.edgeCount++;
    this.outgoing.add(edge, source, target);
    this.incoming.add(edge, target, source);
    this.labels.set(edge, label);
  }

  getSource(edge: number): number {
    return this.incoming.neighbour.get(edge);
  }

  getTarget(edge: number): number {
    return this.outgoing.neighbour.get(edge);
  }
}

/**
 * Finds the bottom strongly connected components among the states from `start` up to, but not including, `end`:
 * the sets of states that all reach each other, and that no edge leaves. It takes linear time.
 */
export function findBottomComponents({ incoming, outgoing }: Graph, start: number, end: number): number[][] {
  const flood = ({ firstEdge, nextEdge, neighbour }: Adjacency, root: number, visited: Uint8Array) => {
    const reached = [root];
    visited[root] = 1;
    for (const state of reached)
      for (let edge = firstEdge.get(state); edge !== NONE; edge = nextEdge.get(edge)) {
        const next = neighbour.get(edge);
        if (next < start || visited[next]) continue;
        visited[next] = 1;
        reached.push(next);
      }
    return reached;
  };

  // A state is excluded once it is known to lead out of the range, or to a component that has been found.
  const excluded = new Uint8Array(end);
  for (let state = start; state < end; state++)
    if (!excluded[state] && outgoing.listEdges(state).some((edge) => outgoing.neighbour.get(edge) < start))
      flood(incoming, state, excluded);

  // No root reaches an earlier one. So a root that reaches no later one either is in a bottom component.
  const roots: number[] = [];
  const covered = excluded.slice();
  for (let state = end - 1; state >= start; state--) {
    if (covered[state]) continue;
    roots.push(state);
    flood(incoming, state, covered);
  }
  const components: number[][] = [];
  const collected = new Uint8Array(end);
  for (const root of roots.reverse()) {
    if (excluded[root]) continue;
    components.push(flood(outgoing, root, collected));
    flood(incoming, root, excluded);
  }
  return components;
}
