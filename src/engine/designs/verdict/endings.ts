/** Reads the different final states off a state space, each with the runs that lead there. */

import { applyMove } from '../apply-move';
import type { Move } from '../moves';
import type { Program } from '../program';
import { isFinished, listBrokenInvariants, type Property } from '../promises';
import { findCycle } from '../search/attacks';
import { FREE } from '../search/graph';
import { findShortestPaths, type ShortestPaths } from '../search/shortest-paths';
import { type FailureSite, INITIAL_STATE, type StateSpace } from '../search/state-space';
import { createInitialState, type State } from '../state';
import { type Run, settle } from './serial-runs';

/** Each takes a pass over the graph. A design with this many is never green. */
export const MAX_ENDINGS = 1000;

interface SiteRun extends Run {
  readonly site: FailureSite;
}

/** A final state, with the run there that has the fewest failures, and then the fewest moves. */
export interface Ending extends Run {
  readonly key: string;
  readonly failures: number;
  readonly broken: readonly Property[];
  /** Nothing more happens until a row expires. */
  readonly isBeforeExpiry: boolean;
  /** A run for each site at which a single failure can lead here. */
  readonly siteRuns: readonly SiteRun[];
}

/** The search stops at a broken invariant. This lets the run go on, to show what its users see, if the harm stays in sight. */
function playOut(program: Program, moves: readonly Move[]): Run {
  const state = moves.reduce(
    (before, move) => applyMove(program, before, move).state,
    createInitialState(program),
  );
  const [broken] = listBrokenInvariants(program, state);
  const settled = broken && settle(program, { moves, state });
  return settled && listBrokenInvariants(program, settled.state).includes(broken)
    ? settled
    : { moves, state };
}

/** Runs that are cut short or stuck have countless states, so only what they break tells them apart. */
function getKey(program: Program, state: State, broken: readonly Property[]): string {
  if (broken.length > 0 && (!isFinished(state) || listBrokenInvariants(program, state).length > 0))
    return JSON.stringify(broken);
  const users = state.users.map(({ told, askedAfter }) => [told, askedAfter]);
  return JSON.stringify([users, state.effects, state.rows, state.expiredSlots]);
}

function groupFinalStates({ program, states, violations, endings, idleStates }: StateSpace) {
  const brokenById = new Map<number, Property[]>();
  for (const [property, ids] of violations)
    for (const id of ids) brokenById.set(id, [...(brokenById.get(id) ?? []), property]);
  const waiting = [...idleStates].filter((id) => isFinished(states.get(id)));
  const groups = new Map<string, { broken: Property[]; ids: number[] }>();
  for (const id of new Set([...brokenById.keys(), ...endings, ...waiting])) {
    const broken = brokenById.get(id) ?? [];
    const key = getKey(program, states.get(id), broken);
    if (!groups.has(key) && groups.size < MAX_ENDINGS) groups.set(key, { broken, ids: [] });
    groups.get(key)?.ids.push(id);
  }
  return groups;
}

/** Returns a function that finds, for each site, the shortest path to some states whose only failure is there. */
function createSitePathFinder({ graph, states }: StateSpace, before: ShortestPaths) {
  const firstFailures: number[] = [];
  for (let id = 0; id < states.size && before.countFailures(id) === 0; id++)
    firstFailures.push(...graph.outgoing.listEdges(id).filter((edge) => graph.labels.get(edge) !== FREE));
  // States are numbered layer by layer, so this leaves out those that need more failures.
  let stateCount = 0;
  while (stateCount < states.size && before.countFailures(stateCount) <= 1) stateCount++;

  return (targets: readonly number[]): [site: number, edges: number[]][] => {
    const after = findShortestPaths(graph, stateCount, {
      direction: 'incoming',
      roots: targets,
      maxFailures: 0,
    });
    const countMoves = (edge: number) =>
      before.countMoves(graph.getSource(edge)) + after.countMoves(graph.getTarget(edge));
    const best = new Map<number, number>();
    for (const edge of firstFailures) {
      if (after.countFailures(graph.getTarget(edge)) !== 0) continue;
      const site = graph.labels.get(edge);
      if (countMoves(edge) <= countMoves(best.get(site) ?? edge)) best.set(site, edge);
    }
    return [...best].map(([site, edge]) => [
      site,
      [...before.getEdges(graph.getSource(edge)), edge, ...after.getEdges(graph.getTarget(edge))],
    ]);
  };
}

/**
 * Lists up to `MAX_ENDINGS` endings. Their `failures` are counted from the space's root.
 * @param prefix The moves that lead to that root.
 */
export function listEndings(space: StateSpace, prefix: readonly Move[] = []): Ending[] {
  const { program, graph, states, searchedFailures } = space;
  const paths = findShortestPaths(graph, states.size, {
    direction: 'outgoing',
    roots: [INITIAL_STATE],
    maxFailures: searchedFailures + 1,
  });
  const { countFailures, countMoves } = paths;
  const findSitePaths = createSitePathFinder(space, paths);
  const toRun = (edges: readonly number[]) => playOut(program, [...prefix, ...space.getMoves(edges)]);
  const finalIds = new Set(space.endings);
  return [...groupFinalStates(space)].map(([key, { broken, ids }]) => {
    const nearest = ids.reduce((best, id) =>
      (countFailures(id) - countFailures(best) || countMoves(id) - countMoves(best)) < 0 ? id : best,
    );
    const failures = countFailures(nearest);
    const cycle = broken.includes('completion') ? findCycle(space, nearest) : [];
    const sitePaths = failures <= 1 && searchedFailures >= 1 ? findSitePaths(ids) : [];
    return {
      ...toRun([...paths.getEdges(nearest), ...cycle]),
      key,
      failures,
      broken,
      isBeforeExpiry: space.idleStates.has(nearest) && !finalIds.has(nearest),
      siteRuns: sitePaths.map(([site, edges]) => ({
        ...toRun(edges),
        site: space.sites[site] as FailureSite,
      })),
    };
  });
}
