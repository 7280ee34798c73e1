/**
 * A bounded, explicit-state model checker. It explores every schedule of an untimed simulation breadth first,
 * so reported paths are shortest paths. States are compared in full, never by hash alone, and counts are
 * exact unless a reduction is enabled.
 */

import {
  type Choice,
  ChoiceGraph,
  type Edge,
  type EdgeVisitor,
  type HistoryEvent,
  type HistoryScope,
  SimulationError,
  type UntimedSimulation,
  type View,
} from '#/engine/sim';
import { type Goal, GoalChecker, type GoalResult } from './goals';
import { PartialOrderReduction } from './partial-order';
import { StateTable } from './state-table';
import { type Symmetry, SymmetryReduction } from './symmetry';

/** The number of states with one label, and a shortest path to one of them. */
interface StateGroup {
  readonly count: number;
  readonly path: readonly Choice[];
}

interface LabelCount {
  count: number;
  readonly firstState: number;
  /**
   * With symmetry reduction, the specific state that has the label, among those that `firstState` represents.
   * It is encoded as a row: one integer per component of the state. Otherwise null.
   */
  readonly row: Int32Array | null;
}

/** Counts states by label, remembering the first and therefore shallowest state of each. */
class LabelCounter {
  private readonly entries = new Map<string, LabelCount>();

  get size(): number {
    return this.entries.size;
  }

  add(label: string, state: number, row: Int32Array | null): void {
    const entry = this.entries.get(label);
    if (entry) entry.count++;
    else this.entries.set(label, { count: 1, firstState: state, row });
  }

  /** Returns the groups sorted by label. */
  toGroups(
    pathTo: (state: number, row: Int32Array | null) => readonly Choice[],
  ): Readonly<Record<string, StateGroup>> {
    const entries = [...this.entries].sort(([a], [b]) => (a < b ? -1 : 1));
    return Object.fromEntries(
      entries.map(([label, { count, firstState, row }]) => [label, { count, path: pathTo(firstState, row) }]),
    );
  }
}

const hasKeys = (record: object | undefined): boolean =>
  record !== undefined && Object.keys(record).length > 0;

/** Throws a SimulationError if a reduction is unsound for the requested checks. */
function validateReductions({
  symmetry,
  partialOrder,
  terminalChecks,
  invariants,
  goals,
  history = 'none',
}: ExploreOptions): void {
  if (partialOrder) {
    if (symmetry)
      throw new SimulationError('Partial-order reduction cannot be combined with symmetry reduction.');
    const checks = { ...terminalChecks, ...invariants, ...goals };
    if (hasKeys(checks)) {
      throw new SimulationError(
        `Partial-order reduction preserves only terminal states, so it cannot check ${formatKeys(checks)}.`,
      );
    }
  }
  if (symmetry && hasKeys(terminalChecks)) {
    throw new SimulationError(
      `Symmetry reduction cannot check ${formatKeys(terminalChecks)}: operation histories distinguish clients.`,
    );
  }
  if ((symmetry || partialOrder) && history !== 'none')
    throw new SimulationError('Neither reduction preserves the histories of runs.');
}

const formatKeys = (record: object | undefined): string =>
  Object.keys(record ?? {})
    .map((name) => `"${name}"`)
    .join(', ');

/** Returns whether a state satisfies a property. */
export type StatePredicate = (view: View, history: readonly HistoryEvent[]) => boolean;

export interface ExploreOptions {
  /** The maximum path length from the initial state. */
  readonly depth: number;
  /** The maximum number of states to store. */
  readonly states: number;
  /** Labels a terminal state, for `Exploration.outcomes`. */
  readonly classify?: (view: View, history: readonly HistoryEvent[]) => string;
  /** The part of the history that `classify` and the predicates receive. Defaults to none. */
  readonly history?: HistoryScope;
  /** Checked in every terminal state. */
  readonly terminalChecks?: Readonly<Record<string, StatePredicate>>;
  /** Checked in every state. */
  readonly invariants?: Readonly<Record<string, StatePredicate>>;
  /** Conditions that must remain reachable from every state. */
  readonly goals?: Readonly<Record<string, Goal>>;
  /** When checking goals, assume that crashed nodes never restart. */
  readonly staysDown?: boolean;
  /** Enables symmetry reduction over these nodes. */
  readonly symmetry?: Symmetry;
  /** Enables partial-order reduction, which preserves all terminal states but skips intermediate ones. */
  readonly partialOrder?: boolean;
  /** Stops at the first violation, leaving the exploration incomplete. */
  readonly stopAtViolation?: boolean;
}

export interface Exploration {
  /** The number of states explored. */
  readonly states: number;
  /**
   * The number of states that would exist without symmetry reduction. The counts below also refer to
   * unreduced states. Null with partial-order reduction, where the number is unknown.
   */
  readonly representedStates: number | null;
  /** The groups of nodes found to be symmetric, by name. */
  readonly interchangeable: readonly (readonly string[])[];
  /** The number of edges followed. */
  readonly edges: number;
  /** The distance from the initial state to the furthest state. */
  readonly depth: number;
  /** False if a bound was reached, so that unexplored states may contain violations. */
  readonly complete: boolean;
  /** The number of states with no enabled choices. */
  readonly terminalStates: number;
  /** Terminal states grouped by their `classify` label, sorted by label. */
  readonly outcomes: Readonly<Record<string, StateGroup>>;
  /** States grouped by the property they violate. */
  readonly violations: Readonly<Record<string, StateGroup>>;
  readonly goals: Readonly<Record<string, GoalResult>>;
}

/**
 * Explores all states reachable from the simulation's current state, which is mutated in the process.
 * @throws {SimulationError} If a requested reduction is unsound for the protocol or the properties.
 */
export function explore(simulation: UntimedSimulation, options: ExploreOptions): Exploration {
  validateReductions(options);
  return new Explorer(simulation, options).run();
}

type NamedPredicates = readonly (readonly [string, StatePredicate])[];

class Explorer implements EdgeVisitor {
  private readonly graph: ChoiceGraph;
  private readonly states: StateTable;
  private readonly symmetry: SymmetryReduction | null = null;
  /** Enumerates a state's edges, with or without partial-order reduction. */
  private readonly edgeSource: Pick<ChoiceGraph, 'visitEdges'>;
  /** By state: its parent in the search tree, and the edge from there. */
  private readonly parents: number[] = [];
  private readonly parentEdges: (Edge | null)[] = [];
  /**
   * By state: the size of its orbit, the set of states that are symmetric to it. Empty without symmetry
   * reduction.
   */
  private readonly orbitSizes: number[] = [];
  /** The state being expanded, and whether its successors are within the depth bound. */
  private current = -1;
  private isWithinDepth = true;
  private edges = 0;
  private terminalStates = 0;
  private complete = true;
  private readonly outcomes = new LabelCounter();
  private readonly violations = new LabelCounter();
  private readonly terminalChecks: NamedPredicates;
  private readonly invariants: NamedPredicates;
  private readonly goalChecker: GoalChecker | null;

  constructor(
    private readonly simulation: UntimedSimulation,
    private readonly options: ExploreOptions,
  ) {
    this.terminalChecks = Object.entries(options.terminalChecks ?? {});
    this.invariants = Object.entries(options.invariants ?? {});
    const { goals = {}, staysDown = false, symmetry } = options;
    this.goalChecker = Object.keys(goals).length > 0 ? new GoalChecker(goals, staysDown) : null;
    const graph = new ChoiceGraph(simulation, options.history ?? 'none');
    this.graph = graph;
    this.states = new StateTable(graph.width, (column, value) => graph.comparisonId(column, value));
    graph.loadInitialState();
    this.edgeSource = options.partialOrder ? new PartialOrderReduction(graph, graph.next.slice()) : graph;
    if (symmetry) this.symmetry = new SymmetryReduction(graph, graph.next, symmetry);
  }

  run(): Exploration {
    this.addState(null);
    let depth = 0;
    // States are numbered in discovery order, so each depth is a contiguous range.
    for (let [levelStart, levelEnd] = [0, 1]; levelStart < levelEnd && !this.shouldStop; ) {
      this.isWithinDepth = depth < this.options.depth;
      for (let state = levelStart; state < levelEnd && !this.shouldStop; state++) this.expand(state, depth);
      this.symmetry?.verifyHandlers();
      [levelStart, levelEnd] = [levelEnd, this.states.size];
      if (levelStart < levelEnd) depth++;
    }
    const complete = this.complete && !this.shouldStop;
    const pathTo = (state: number, row?: Int32Array | null) => this.pathTo(state, row ?? null);
    const { size } = this.states;
    return {
      states: size,
      representedStates: this.representedStates,
      interchangeable: (this.symmetry?.groups ?? []).map((group) =>
        group.map((nodeIndex) => this.simulation.core.names[nodeIndex] as string),
      ),
      edges: this.edges,
      depth,
      complete,
      terminalStates: this.terminalStates,
      outcomes: this.outcomes.toGroups(pathTo),
      violations: this.violations.toGroups(pathTo),
      goals: this.goalChecker?.getResults(size, complete, pathTo, (state) => this.orbitSize(state)) ?? {},
    };
  }

  private get shouldStop(): boolean {
    return this.options.stopAtViolation === true && this.violations.size > 0;
  }

  private get representedStates(): number | null {
    if (this.options.partialOrder) return null;
    return this.symmetry ? this.orbitSizes.reduce((sum, weight) => sum + weight, 0) : this.states.size;
  }

  private orbitSize(state: number): number {
    return this.orbitSizes[state] ?? 1;
  }

  private expand(state: number, depth: number): void {
    const { graph, states } = this;
    if (this.invariants.length > 0) this.checkState(this.invariants, state, depth);
    if (this.goalChecker) {
      this.forEachInOrbit(state, (rows, offset) =>
        this.goalChecker?.evaluate(state, graph.view(rows, offset, depth)),
      );
    }
    this.current = state;
    const edgeCount = this.edgeSource.visitEdges(states.rows, state * graph.width, this);
    if (edgeCount === 0) this.recordTerminalState(state, depth);
    else if (this.isWithinDepth) this.edges += edgeCount;
    else this.complete = false;
  }

  onEdge(edge: Edge): void {
    if (this.isWithinDepth) this.addState(edge);
    else this.goalChecker?.addEdge(this.current, -1, edge.choice);
  }

  onSelfLoop(): void {}

  private addState(edge: Edge | null): void {
    const representative = this.symmetry?.canonicalize(this.graph.next);
    const state = this.states.add(representative?.row ?? this.graph.next, this.options.states);
    // -2 means that the table is full, and -1 that the state was already in it.
    if (state === -2) this.complete = false;
    if (this.goalChecker && edge) this.goalChecker.addEdge(this.current, this.states.lastId, edge.choice);
    if (state < 0) return;
    this.parents.push(this.current);
    this.parentEdges.push(edge);
    if (representative) this.orbitSizes.push(representative.orbitSize);
  }

  /** Labels and checks a terminal state. */
  private recordTerminalState(state: number, depth: number): void {
    this.terminalStates += this.orbitSize(state);
    const { classify } = this.options;
    if (classify) {
      this.forEachInOrbit(state, (rows, offset, row) => {
        this.outcomes.add(
          classify(this.graph.view(rows, offset, depth), this.graph.history(rows, offset)),
          state,
          row,
        );
      });
    }
    if (this.terminalChecks.length > 0) this.checkState(this.terminalChecks, state, depth);
  }

  private checkState(predicates: NamedPredicates, state: number, depth: number): void {
    this.forEachInOrbit(state, (rows, offset, row) => {
      const view = this.graph.view(rows, offset, depth);
      const history = this.graph.history(rows, offset);
      for (const [name, holds] of predicates) {
        if (!holds(view, history)) this.violations.add(name, state, row);
      }
    });
  }

  /** Visits every state in a representative's orbit, since predicates may distinguish symmetric nodes. */
  private forEachInOrbit(
    state: number,
    visit: (rows: Int32Array, offset: number, row: Int32Array | null) => void,
  ): void {
    const { rows } = this.states;
    const offset = state * this.graph.width;
    if (this.symmetry === null) visit(rows, offset, null);
    else
      for (const row of this.symmetry.getOrbit(rows.slice(offset, offset + this.graph.width)))
        visit(row, 0, row);
  }

  /** Returns a shortest path to a state, or to the member `row` of its orbit. */
  private pathTo(state: number, row: Int32Array | null): readonly Choice[] {
    const chain: number[] = [];
    for (let id = state; id > 0; id = this.parents[id] as number) chain.push(id);
    const getAncestorRows = () => chain.map((id) => this.getRow(this.parents[id] as number));
    const pathEdges = this.symmetry
      ? this.symmetry.reconstructEdges(row ?? this.getRow(state), getAncestorRows())
      : chain.map((id) => this.parentEdges[id] as Edge);
    return this.graph.toChoices(pathEdges.reverse());
  }

  private getRow(state: number): Int32Array {
    return this.states.rows.slice(state * this.graph.width, (state + 1) * this.graph.width);
  }
}
