/**
 * Finds the failures that cause a harm. Coming before it isn't enough, or every failure would cause the harm of a race.
 * A failure causes a harm if it makes the harm possible, possible without any overlap of flows, or certain.
 */

import { FREE } from '../search/graph';
import { findShortestPaths, type ShortestPaths } from '../search/shortest-paths';
import { type FailureSite, INITIAL_STATE, type StateSpace } from '../search/state-space';
import { getScope } from './causes';

/** Which failures count as causes, given the states before and after one, and how their runs go on. */
interface Criterion {
  readonly isCause: (source: number, target: number) => boolean;
  readonly after: ShortestPaths;
}

/** The failures that can follow a first one at any site but some. `key` lists those sites. */
interface SecondFailures {
  readonly key: string;
  readonly before: ShortestPaths;
  readonly failureEdges: readonly number[];
}

const has = (paths: ShortestPaths, state: number): boolean => paths.countFailures(state) < Infinity;

export class CauseFinder {
  /** Where the first failure of a run can strike. */
  readonly firstSites: readonly FailureSite[];
  private readonly fromStart: ShortestPaths;
  private readonly firstFailures: readonly number[];
  private lastSecondFailures: SecondFailures | undefined;

  constructor(private readonly space: StateSpace) {
    this.fromStart = this.findPathsFromStart(new Set());
    this.firstFailures = this.listFailureEdges(this.fromStart, 0);
    const labels = new Set(this.firstFailures.map((edge) => space.graph.labels.get(edge)));
    this.firstSites = space.sites.filter((_, label) => labels.has(label));
  }

  /**
   * Returns paths to the `harmful` states: one for each pair of flows whose race causes the harm, one for each site at
   * which a single failure does, and some with two failures elsewhere.
   * @param ends The harmful states in which a path may end. They don't change what counts as a cause.
   */
  findPaths(harmful: readonly number[], ends: readonly number[]): number[][] {
    const { graph, sites } = this.space;
    const possible = this.findPathsTo(harmful, () => true);
    const after = ends.length === harmful.length ? possible : this.findPathsTo(ends, () => true);
    const isRace = has(possible, INITIAL_STATE);
    const avoidable = isRace ? this.findEscapes(harmful) : undefined;
    const singles = new Map<number, number[]>();
    const criteria = avoidable
      ? this.listRaceCriteria(harmful, ends, { possible, avoidable, after })
      : this.listCriteria(ends, after);
    for (const criterion of criteria)
      for (const [site, path] of this.selectPaths(this.firstFailures, this.fromStart, criterion))
        if (!singles.has(site)) singles.set(site, path);
    const paths = [...(isRace ? this.findRaces(ends) : []), ...singles.values()];
    if (isRace && this.space.searchedFailures < 2) return paths;

    const avoiding = new Set([...singles.keys(), ...this.space.listServiceCrashes()]);
    const { before, failureEdges } = this.findSecondFailures(avoiding);
    // In a flow that one failure breaks, a second is news only in the cards that handle the first.
    const scopes = sites.filter((_, label) => singles.has(label)).map(getScope);
    const isNews = sites.map(
      (site, label) =>
        !avoiding.has(label) && !(scopes.includes(getScope(site)) && this.firstSites.includes(site)),
    );
    const edges = failureEdges.filter((edge) => isNews[graph.labels.get(edge)]);
    // Almost any two failures give a race another chance.
    const isCause = (source: number, target: number) =>
      !has(possible, source) && !(avoidable && has(avoidable, target));
    return [...paths, ...this.selectPaths(edges, before, { after, isCause }).values()];
  }

  /** Keeps its last answer, which takes a pass over the whole graph, because each title of a harm asks the same. */
  private findSecondFailures(avoiding: ReadonlySet<number>): SecondFailures {
    const key = [...avoiding].sort((a, b) => a - b).join();
    if (this.lastSecondFailures?.key !== key) {
      const before = this.findPathsFromStart(avoiding);
      this.lastSecondFailures = { key, before, failureEdges: this.listFailureEdges(before, 1) };
    }
    return this.lastSecondFailures;
  }

  /** Returns a path for each pair of flows whose overlap is enough. There are none if the harm needs no overlap. */
  private findRaces(harmful: readonly number[]): number[][] {
    const { states } = this.space;
    const overlaps = new Map<number, string>();
    for (let id = 0; id < states.size && this.fromStart.countFailures(id) === 0; id++) {
      const flows = states.get(id).executions.map(({ flow }) => flow);
      if (flows.length <= 2) overlaps.set(id, flows.length === 2 ? flows.sort().join() : '');
    }
    const allow = (pair: string) =>
      this.findPathsTo(harmful, (id) => overlaps.get(id) === '' || overlaps.get(id) === pair);
    if (has(allow(''), INITIAL_STATE)) return [];
    return [...new Set(overlaps.values())].flatMap((pair) => {
      const paths = allow(pair);
      return has(paths, INITIAL_STATE) ? [paths.getEdges(INITIAL_STATE)] : [];
    });
  }

  /** Finds the paths to an ending that avoid a harm. */
  private findEscapes(harmful: readonly number[]): ShortestPaths {
    const ids = new Set(harmful);
    return this.findPathsTo(this.space.endings, (id) => !ids.has(id));
  }

  /** If a harm needs a failure, each that leads there is a cause. Harm after an ok makes the better story. */
  private listCriteria(harmful: readonly number[], possible: ShortestPaths): Criterion[] {
    const afterOk = harmful.filter(
      (id) => has(this.fromStart, id) && this.space.states.get(id).users.every(({ told }) => told === 'ok'),
    );
    return [this.findPathsTo(afterOk), possible].map((after) => ({ after, isCause: () => true }));
  }

  /** Those that give the clearest stories come first. */
  private listRaceCriteria(
    harmful: readonly number[],
    ends: readonly number[],
    { possible, avoidable, after }: Record<'possible' | 'avoidable' | 'after', ShortestPaths>,
  ): Criterion[] {
    const { graph, states, searchedFailures } = this.space;
    const { fromStart } = this;
    if (searchedFailures < 1) return [];
    const isSerial = (id: number) =>
      has(fromStart, id) && states.get(id).executions.filter(({ status }) => status !== 'late').length <= 1;
    const serial = this.findPathsTo(harmful, isSerial);
    // A run that has recovered from its failure, and then loses the race, shows only the race.
    const isAffected = (id: number) =>
      fromStart.countFailures(id) === 1 || (has(fromStart, id) && !has(avoidable, id));
    // A lost reply is also a step, which may decide a race by itself.
    const staysAvoidable = (id: number) =>
      has(avoidable, id) &&
      graph.outgoing
        .listEdges(id)
        .every((edge) => graph.labels.get(edge) !== FREE || has(avoidable, graph.getTarget(edge)));
    return [
      {
        after: this.findPathsTo(ends, (id) => has(serial, id) && isAffected(id)),
        isCause: (source) => !has(serial, source) && isSerial(source),
      },
      { after: this.findPathsTo(ends, isAffected), isCause: (source) => !has(possible, source) },
      { after, isCause: (source, target) => !has(avoidable, target) && staysAvoidable(source) },
    ];
  }

  /** Returns, by site, the shortest path through one of these failures that meets a criterion. */
  private selectPaths(edges: readonly number[], before: ShortestPaths, { after, isCause }: Criterion) {
    const { graph } = this.space;
    const countMoves = (edge: number) =>
      before.countMoves(graph.getSource(edge)) + after.countMoves(graph.getTarget(edge));
    const best = new Map<number, number>();
    for (const edge of edges) {
      const [site, target] = [graph.labels.get(edge), graph.getTarget(edge)];
      if (!has(after, target) || countMoves(edge) > countMoves(best.get(site) ?? edge)) continue;
      if (isCause(graph.getSource(edge), target)) best.set(site, edge);
    }
    return new Map(
      [...best].map(([site, edge]) => [
        site,
        [...before.getEdges(graph.getSource(edge)), edge, ...after.getEdges(graph.getTarget(edge))],
      ]),
    );
  }

  /** Lists the failures that can follow this many others. */
  private listFailureEdges(before: ShortestPaths, failures: number): number[] {
    const { graph, states } = this.space;
    const edges: number[] = [];
    for (let id = 0; id < states.size; id++)
      if (before.countFailures(id) === failures)
        edges.push(...graph.outgoing.listEdges(id).filter((edge) => graph.labels.get(edge) !== FREE));
    return edges;
  }

  private findPathsFromStart(avoiding: ReadonlySet<number>): ShortestPaths {
    const { graph, states } = this.space;
    return findShortestPaths(graph, states.size, {
      direction: 'outgoing',
      roots: [INITIAL_STATE],
      maxFailures: 1,
      avoiding,
    });
  }

  /** Finds paths without failures. By default, they leave out the states that need more than one. */
  private findPathsTo(
    roots: readonly number[],
    isAllowed = (id: number) => has(this.fromStart, id),
  ): ShortestPaths {
    const { graph, states } = this.space;
    return findShortestPaths(graph, states.size, { direction: 'incoming', roots, maxFailures: 0, isAllowed });
  }
}
