/** The breadth-first search behind par, hints, dead ends and attacks. */

import type { Judge } from './judge';
import type { ManualNetwork, Position } from './manual-network';
import { PositionKeys } from './position-keys';

/** A position that the search has reached, by a shortest way. */
export interface SearchNode {
  readonly parent: SearchNode | null;
  readonly move: string;
  readonly depth: number;
  readonly isWon: boolean;
}

export interface Search {
  readonly network: ManualNetwork;
  readonly from: Position;
  readonly isWon: (judge: Judge) => boolean;
}

export interface SearchEdge {
  /** Null for the first edge, which only leads to the start. */
  readonly from: SearchNode | null;
  readonly move: string;
  readonly to: SearchNode;
  /** False if another way has reached `to` before. */
  readonly isNew: boolean;
}

/** Yields every move from every reachable position, nearest first. It doesn't go on after a win. */
export function* explore({ network, from, isWon }: Search): Generator<SearchEdge> {
  const keys = new PositionKeys(network.scenario.nodes.map(({ id }) => id));
  const root: SearchNode = { parent: null, move: '', depth: 0, isWon: isWon(network.createJudge(from)) };
  const first = { node: root, position: from, key: keys.getKey(from) };
  const seen = new Map([[first.key.text, root]]);
  yield { from: null, move: '', to: root, isNew: true };
  let layer = root.isWon ? [] : [first];
  while (layer.length > 0) {
    const nextLayer: typeof layer = [];
    for (const current of layer) {
      for (const move of network.listMoves(current.position)) {
        const position = network.play(current.position, move);
        const key = keys.getKey(position, current.key);
        const known = seen.get(key.text);
        const node = known ?? {
          parent: current.node,
          move: move.id,
          depth: current.node.depth + 1,
          isWon: isWon(network.createJudge(position)),
        };
        if (!known) seen.set(key.text, node);
        if (!known && !node.isWon) nextLayer.push({ node, position, key });
        yield { from: current.node, move: move.id, to: node, isNew: !known };
      }
    }
    layer = nextLayer;
  }
}

/** Returns the ids of the moves that lead to a node. */
export const getPath = ({ parent, move }: SearchNode): string[] => (parent ? [...getPath(parent), move] : []);

export type SearchResult = { readonly states: number } & (
  | { readonly outcome: 'win'; readonly moves: readonly string[] }
  | { readonly outcome: 'none' }
  /** A limit was reached. No win has `searchedMoves` moves or fewer. */
  | { readonly outcome: 'unfinished'; readonly searchedMoves: number }
);

/** Finds a shortest win, visiting at most `maxStates` positions. */
export function solve(search: Search, maxStates: number, maxMoves = Number.POSITIVE_INFINITY): SearchResult {
  let states = 0;
  for (const { to, isNew } of explore(search)) {
    if (!isNew) continue;
    if (states >= maxStates || to.depth > maxMoves)
      return { outcome: 'unfinished', searchedMoves: to.depth - 1, states };
    states++;
    if (to.isWon) return { outcome: 'win', moves: getPath(to), states };
  }
  return { outcome: 'none', states };
}
