/**
 * A bounded, explicit-state model checker. It explores every schedule of an untimed simulation breadth first,
 * so reported paths are shortest paths. States are compared in full, never by hash alone, so counts are
 * exact.
 */

import {
  type Choice,
  ChoiceGraph,
  type Edge,
  type HistoryEvent,
  type HistoryScope,
  type UntimedSimulation,
  type View,
} from '#/engine/sim';
import { StateTable } from './state-table';

/** The number of states with one label, and a shortest path to one of them. */
interface StateGroup {
  readonly count: number;
  readonly path: readonly Choice[];
}

interface LabelCount {
  count: number;
  readonly firstState: number;
}

/** Counts states by label, remembering the first and therefore shallowest state of each. */
class LabelCounter {
  private readonly entries = new Map<string, LabelCount>();

  get size(): number {
    return this.entries.size;
  }

  add(label: string, state: number): void {
    const entry = this.entries.get(label);
    if (entry) entry.count++;
    else this.entries.set(label, { count: 1, firstState: state });
  }

  /** Returns the groups sorted by label. */
  toGroups(pathTo: (state: number) => readonly Choice[]): Readonly<Record<string, StateGroup>> {
    const entries = [...this.entries].sort(([a], [b]) => (a < b ? -1 : 1));
    return Object.fromEntries(
      entries.map(([label, { count, firstState }]) => [label, { count, path: pathTo(firstState) }]),
    );
  }
}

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
  /** Stops at the first violation, leaving the exploration incomplete. */
  readonly stopAtViolation?: boolean;
}

export interface Exploration {
  /** The number of states explored. */
  readonly states: number;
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
}

/** Explores all states reachable from the simulation's current state, which is mutated in the process. */
export function explore(simulation: UntimedSimulation, options: ExploreOptions): Exploration {
  return new Explorer(simulation, options).run();
}

type NamedPredicates = readonly (readonly [string, StatePredicate])[];

class Explorer {
  private readonly graph: ChoiceGraph;
  private readonly states: StateTable;
  /** By state: its parent in the search tree, and the edge from there. */
  private readonly parents: number[] = [];
  private readonly parentEdges: (Edge | null)[] = [];
  private edges = 0;
  private terminalStates = 0;
  private complete = true;
  private readonly outcomes = new LabelCounter();
  private readonly violations = new LabelCounter();
  private readonly terminalChecks: NamedPredicates;
  private readonly invariants: NamedPredicates;

  constructor(
    simulation: UntimedSimulation,
    private readonly options: ExploreOptions,
  ) {
    this.terminalChecks = Object.entries(options.terminalChecks ?? {});
    this.invariants = Object.entries(options.invariants ?? {});
    const graph = new ChoiceGraph(simulation, options.history ?? 'none');
    this.graph = graph;
    this.states = new StateTable(graph.width, (column, value) => graph.comparisonId(column, value));
  }

  run(): Exploration {
    this.graph.loadInitialState();
    this.addState(-1, null);
    let depth = 0;
    // States are numbered in discovery order, so each depth is a contiguous range.
    for (let [levelStart, levelEnd] = [0, 1]; levelStart < levelEnd && !this.shouldStop; ) {
      for (let state = levelStart; state < levelEnd && !this.shouldStop; state++) this.expand(state, depth);
      [levelStart, levelEnd] = [levelEnd, this.states.size];
      if (levelStart < levelEnd) depth++;
    }
    const pathTo = (state: number) => this.pathTo(state);
    return {
      states: this.states.size,
      edges: this.edges,
      depth,
      complete: this.complete && !this.shouldStop,
      terminalStates: this.terminalStates,
      outcomes: this.outcomes.toGroups(pathTo),
      violations: this.violations.toGroups(pathTo),
    };
  }

  private get shouldStop(): boolean {
    return this.options.stopAtViolation === true && this.violations.size > 0;
  }

  private expand(state: number, depth: number): void {
    const { graph, states } = this;
    if (this.invariants.length > 0) this.checkState(this.invariants, state, depth);
    const isWithinDepth = depth < this.options.depth;
    const edgeCount = graph.visitEdges(states.rows, state * graph.width, (edge) => {
      if (isWithinDepth) this.addState(state, edge);
    });
    if (edgeCount === 0) this.recordTerminalState(state, depth);
    else if (isWithinDepth) this.edges += edgeCount;
    else this.complete = false;
  }

  /** Adds the state in `graph.next`, unless it is known. The initial state has parent −1 and no edge. */
  private addState(parent: number, edge: Edge | null): void {
    const result = this.states.add(this.graph.next, this.options.states);
    if (result === 'full') this.complete = false;
    if (result !== 'added') return;
    this.parents.push(parent);
    this.parentEdges.push(edge);
  }

  /** Labels and checks a terminal state. */
  private recordTerminalState(state: number, depth: number): void {
    this.terminalStates++;
    const { classify } = this.options;
    if (classify) {
      const { view, history } = this.readState(state, depth);
      this.outcomes.add(classify(view, history), state);
    }
    if (this.terminalChecks.length > 0) this.checkState(this.terminalChecks, state, depth);
  }

  private checkState(predicates: NamedPredicates, state: number, depth: number): void {
    const { view, history } = this.readState(state, depth);
    for (const [name, holds] of predicates) {
      if (!holds(view, history)) this.violations.add(name, state);
    }
  }

  private readState(state: number, depth: number): { view: View; history: readonly HistoryEvent[] } {
    const { graph, states } = this;
    const offset = state * graph.width;
    return { view: graph.view(states.rows, offset, depth), history: graph.history(states.rows, offset) };
  }

  /** Returns a shortest path to a state. */
  private pathTo(state: number): readonly Choice[] {
    const pathEdges: Edge[] = [];
    for (let id = state; id > 0; id = this.parents[id] as number)
      pathEdges.push(this.parentEdges[id] as Edge);
    return this.graph.toChoices(pathEdges.reverse());
  }
}
