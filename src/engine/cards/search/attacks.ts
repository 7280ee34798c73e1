/** Reads attacks off an explored state space: the shortest of all, and the shortest through each failure site. */

import type { Move } from '../moves';
import type { Property } from '../promises';
import { FREE } from './graph';
import { findShortestPaths } from './shortest-paths';
import { type FailureSite, INITIAL_STATE, type StateSpace } from './state-space';

/** A run that breaks a property. */
export interface Attack {
  readonly property: Property;
  readonly failures: number;
  readonly moves: readonly Move[];
}

export interface FailureMark extends FailureSite {
  /** For each property that this failure helps to break, the shortest attack that needs it. Fewest failures first. */
  readonly attacks: readonly Attack[];
}

/** Returns one round of the cycle in which a run is stuck, which shows why it never finishes. */
function findCycle({ graph, states }: StateSpace, state: number): number[] {
  const first = graph.outgoing.listEdges(state).find((edge) => graph.labels.get(edge) === FREE);
  if (first === undefined) return [];
  const back = findShortestPaths(graph, states.size, {
    direction: 'incoming',
    roots: [state],
    maxFailures: 0,
  });
  return [first, ...back.getEdges(graph.getTarget(first))];
}

/**
 * Returns a function that finds the simplest path to any of some states: it has the fewest failures, crashes several
 * executions at once only if it must, and then has the fewest moves.
 */
function createPathFinder(space: StateSpace) {
  const { graph, states, searchedFailures } = space;
  const crashes = space.listServiceCrashes();
  const searches = (crashes.length > 0 ? [crashes, []] : [[]]).map((sites) =>
    findShortestPaths(graph, states.size, {
      direction: 'outgoing',
      roots: [INITIAL_STATE],
      maxFailures: searchedFailures + 1,
      avoiding: new Set(sites),
    }),
  );
  return (targets: readonly number[]) =>
    searches
      .map(({ countFailures, countMoves, getEdges }) => {
        const end = targets.reduce((best, id) =>
          (countFailures(id) - countFailures(best) || countMoves(id) - countMoves(best)) < 0 ? id : best,
        );
        return { end, failures: countFailures(end), edges: getEdges(end) };
      })
      .reduce((best, other) => (other.failures < best.failures ? other : best));
}

/** Returns the attack with the simplest path. Null if nothing is broken. */
export function findShortestAttack(space: StateSpace): Attack | null {
  const violations = [...space.violations];
  if (violations.length === 0) return null;
  const { end, failures, edges } = createPathFinder(space)(violations.flatMap(([, ids]) => ids));
  const [property] = violations.find(([, ids]) => ids.includes(end)) as [Property, number[]];
  const cycle = property === 'completion' ? findCycle(space, end) : [];
  return { property, failures, moves: space.getMoves([...edges, ...cycle]) };
}

/** Returns, by site, the shortest path through it to one of `targets` that has exactly this many failures. */
function findPathsBySite(
  { graph, states }: StateSpace,
  targets: readonly number[],
  failures: number,
  avoiding: ReadonlySet<number>,
): [site: number, edges: number[]][] {
  const limits = { maxFailures: failures - 1, avoiding };
  const before = findShortestPaths(graph, states.size, {
    ...limits,
    direction: 'outgoing',
    roots: [INITIAL_STATE],
  });
  const after = findShortestPaths(graph, states.size, { ...limits, direction: 'incoming', roots: targets });
  const best = new Map<number, { readonly edge: number; readonly moves: number }>();
  for (let edge = 0; edge < graph.edgeCount; edge++) {
    const site = graph.labels.get(edge);
    if (site === FREE || avoiding.has(site)) continue;
    const [source, target] = [graph.getSource(edge), graph.getTarget(edge)];
    if (before.countFailures(source) + 1 + after.countFailures(target) !== failures) continue;
    const moves = before.countMoves(source) + after.countMoves(target);
    if (moves < (best.get(site)?.moves ?? Infinity)) best.set(site, { edge, moves });
  }
  return [...best].map(([site, { edge }]) => [
    site,
    [...before.getEdges(graph.getSource(edge)), edge, ...after.getEdges(graph.getTarget(edge))],
  ]);
}

/**
 * Marks each failure site with the harm that needs it. Attacks with more failures avoid the sites that do the same
 * harm with fewer. Otherwise every failure would look harmful, in the company of one that is.
 */
export function createFailureMap(space: StateSpace): FailureMark[] {
  if (space.searchedFailures < 1) return [];
  const marks = space.sites.map((site) => ({ ...site, attacks: [] as Attack[] }));
  for (const [property, targets] of space.violations) {
    const markedSites = new Set<number>();
    for (let failures = 1; failures <= space.searchedFailures; failures++)
      for (const [site, edges] of findPathsBySite(space, targets, failures, markedSites)) {
        markedSites.add(site);
        const end = space.graph.getTarget(edges.at(-1) as number);
        const cycle = property === 'completion' ? findCycle(space, end) : [];
        marks[site]?.attacks.push({ property, failures, moves: space.getMoves([...edges, ...cycle]) });
      }
  }
  for (const { attacks } of marks) attacks.sort((a, b) => a.failures - b.failures);
  return marks;
}
