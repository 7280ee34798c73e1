import { FREE, type Graph, NONE } from './graph';

export interface ShortestPaths {
  /** Returns the failures on a state's path, or infinity if it has none. */
  countFailures(state: number): number;
  countMoves(state: number): number;
  /** Returns the edges of a state's path, in the order of a run. */
  getEdges(state: number): number[];
}

interface PathQuery {
  /** `outgoing` finds paths from the roots, and `incoming` paths to them. */
  readonly direction: 'outgoing' | 'incoming';
  readonly roots: readonly number[];
  readonly maxFailures: number;
  /** The failure sites that a path may not use. */
  readonly avoiding?: ReadonlySet<number>;
  /** Which states a path may use. By default, all. */
  readonly isAllowed?: (state: number) => boolean;
}

/** Finds each state's path with the fewest failures, and among those the fewest moves. */
export function findShortestPaths(graph: Graph, stateCount: number, query: PathQuery): ShortestPaths {
  const { direction, roots, maxFailures, avoiding, isAllowed } = query;
  const adjacency = graph[direction];
  const failureCounts = new Int8Array(stateCount).fill(NONE);
  const moveCounts = new Int32Array(stateCount);
  const parentEdges = new Int32Array(stateCount);

  // Edges wait in buckets, by the failures and then the moves of the path that they end.
  const buckets = Array.from({ length: maxFailures + 1 }, (): number[][] => []);
  const visit = (state: number, parentEdge: number, failures: number, moves: number) => {
    if (failureCounts[state] !== NONE || isAllowed?.(state) === false) return;
    failureCounts[state] = failures;
    moveCounts[state] = moves;
    parentEdges[state] = parentEdge;
    for (const edge of adjacency.listEdges(state)) {
      const label = graph.labels.get(edge);
      const byMoves = buckets[label === FREE ? failures : failures + 1];
      if (!byMoves || avoiding?.has(label)) continue;
      byMoves[moves + 1] ??= [];
      byMoves[moves + 1]?.push(edge);
    }
  };
  for (const root of roots) visit(root, NONE, 0, 0);
  for (const [failures, byMoves] of buckets.entries())
    for (let moves = 1; moves < byMoves.length; moves++)
      for (const edge of byMoves[moves]?.splice(0) ?? [])
        visit(adjacency.neighbour.get(edge), edge, failures, moves);

  const opposite = direction === 'outgoing' ? graph.incoming : graph.outgoing;
  return {
    countFailures: (state) => (failureCounts[state] === NONE ? Infinity : (failureCounts[state] as number)),
    countMoves: (state) => moveCounts[state] as number,
    getEdges(state) {
      const edges: number[] = [];
      for (let at = state; moveCounts[at]; at = opposite.neighbour.get(parentEdges[at] as number))
        edges.push(parentEdges[at] as number);
      return direction === 'outgoing' ? edges.reverse() : edges;
    },
  };
}
