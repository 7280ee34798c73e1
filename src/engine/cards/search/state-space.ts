import { applyMove, type Bound } from '../apply-move';
import {
  type FailureMove,
  getFailureKind,
  listExpiries,
  listFailureMoves,
  listFreeMoves,
  type Move,
} from '../moves';
import type { Item, Program, Slot, Step } from '../program';
import {
  listBrokenAtEnd,
  listBrokenBeforeExpiry,
  listBrokenInvariants,
  matchesFacts,
  type Property,
} from '../promises';
import type { FailureKind } from '../schema';
import { createInitialState, type Execution, getStep, type State } from '../state';
import { FREE, findBottomComponents, Graph } from './graph';
import { StateStore } from './state-store';

/** A kind of failure in one place. A crash or a slowdown comes just before its step. */
export interface FailureSite {
  readonly kind: FailureKind;
  /** A step, the item that vanishes, or the name of a service that crashes with several executions. */
  readonly place: Step | Item | string;
}

export function getFailureSite(program: Program, state: State, move: FailureMove): FailureSite {
  const kind = getFailureKind(move);
  if ('service' in move) return { kind, place: move.service };
  if ('slot' in move) return { kind, place: (program.slots[move.slot] as Slot).item };
  return { kind, place: getStep(program, state.executions[move.execution] as Execution) };
}

export const INITIAL_STATE = 0;

/**
 * The states of a design, explored in layers: all that need no failure, then all that need one, and so on. A state
 * doesn't remember the failures that led to it, so each is explored once. The edges have their sites.
 */
export class StateSpace {
  readonly graph = new Graph();
  readonly states: StateStore;
  readonly sites: FailureSite[] = [];
  /** The states that break each property. */
  readonly violations = new Map<Property, number[]>();
  /** The states in which a run can end. */
  readonly endings: number[] = [];
  /** The states in which only an expiry can make progress. */
  readonly idleStates = new Set<number>();
  readonly bounds = new Set<Bound>();
  readonly effectiveSteps = new Set<Step>();
  /** The most failures with which every run has been explored. */
  searchedFailures = -1;

  private layerStart = INITIAL_STATE;
  private readonly siteIds = new Map<FailureSite['place'], Partial<Record<FailureKind, number>>>();

  constructor(
    readonly program: Program,
    isReduced = true,
  ) {
    this.states = new StateStore(program, isReduced);
    this.states.add(createInitialState(program));
  }

  get estimatedBytes(): number {
    return this.states.estimatedBytes + this.graph.estimatedBytes;
  }

  /** Explores the runs with one more failure. Yields after each state. Don't call it again after stopping early. */
  *exploreLayer(): Generator<void> {
    const failures = this.searchedFailures + 1;
    if (failures > 0) yield* this.injectFailures();
    yield* this.exploreFreeMoves(failures);
    if (failures === 0 && this.violations.size === 0) this.checkPossibilities([...this.endings]);
    this.searchedFailures = failures;
  }

  /** Explores only what can follow one state without another failure. Use it after the first layer, instead of more. */
  *exploreFrom(state: State, failures: number): Generator<void> {
    this.layerStart = this.states.size;
    if (this.states.add(state) === this.layerStart) yield* this.exploreFreeMoves(failures);
  }

  /** Explores what follows the newest states without another failure, given that this many have led to them. */
  *exploreFreeMoves(failures: number): Generator<void> {
    const { program, states } = this;
    let next = this.layerStart;
    let endings: number[];
    do {
      for (; next < states.size; next++) {
        const state = states.get(next);
        const broken = listBrokenInvariants(program, state);
        this.addViolations(next, broken);
        if (broken.length === 0)
          for (const move of listFreeMoves(program, state)) this.addMove(next, state, move);
        yield;
      }
      endings = findBottomComponents(this.graph, this.layerStart, states.size)
        .flatMap((component) => this.selectQuietest(component))
        .filter((id) => !this.stopsAt(states.get(id)));
    } while (yield* this.addExpiries(endings));

    for (const id of endings) {
      this.endings.push(id);
      this.addViolations(id, listBrokenAtEnd(program, states.get(id), failures));
    }
  }

  /**
   * Turns a path from the initial state into moves. A stored state stands for several, so this plays the path on
   * the interpreter, and picks each move by where it leads.
   */
  getMoves(edges: readonly number[]): Move[] {
    const { program, graph } = this;
    let state = createInitialState(program);
    return edges.map((edge) => {
      const label = graph.labels.get(edge);
      const candidates =
        label === FREE
          ? [...listFreeMoves(program, state), ...listExpiries(state)]
          : listFailureMoves(program, state).filter((move) => this.getSiteId(state, move) === label);
      for (const move of candidates) {
        const next = applyMove(program, state, move).state;
        if (this.states.find(next) !== graph.getTarget(edge)) continue;
        state = next;
        return move;
      }
      throw new Error('The search has merged states that behave differently.');
    });
  }

  /** Lists the sites at which several executions crash together. */
  listServiceCrashes(): number[] {
    return this.sites.flatMap(({ place }, site) => (typeof place === 'string' ? site : []));
  }

  private stopsAt(state: State): boolean {
    return listBrokenInvariants(this.program, state).length > 0;
  }

  private *injectFailures(): Generator<void> {
    const { program, states, layerStart: previousStart } = this;
    this.layerStart = states.size;
    for (let id = previousStart; id < this.layerStart; id++) {
      const state = states.get(id);
      if (this.stopsAt(state)) continue;
      for (const move of listFailureMoves(program, state))
        this.addMove(id, state, move, this.getSiteId(state, move));
      yield;
    }
  }

  private addMove(id: number, before: State, move: Move, label = FREE): void {
    const { state, step, outcome, value, bound } = applyMove(this.program, before, move);
    if (bound) this.bounds.add(bound);
    const writesNothing = step && 'write' in step.card && value === null && state.rows === before.rows;
    if (step && outcome === 'ok' && !writesNothing) this.effectiveSteps.add(step);
    this.graph.addEdge(id, this.states.add(state), label);
  }

  private addViolations(id: number, properties: readonly Property[]): void {
    for (const property of properties) {
      const ids = this.violations.get(property) ?? [];
      ids.push(id);
      this.violations.set(property, ids);
    }
  }

  /** Timers never stop, so the end of a run is a cycle. It is judged where the least is under way. */
  private selectQuietest(component: readonly number[]): number[] {
    const loads = component.map((id) => {
      const { executions, messages } = this.states.get(id);
      return executions.length + messages.length;
    });
    const minLoad = loads.reduce((min, load) => Math.min(min, load));
    return component.filter((_, i) => loads[i] === minLoad);
  }

  /** Lets time pass in states that would otherwise be endings. Returns whether anything new has expired. */
  private *addExpiries(endings: readonly number[]): Generator<void, boolean> {
    const { program, idleStates } = this;
    const idleBefore = idleStates.size;
    for (const id of endings) {
      const state = this.states.get(id);
      const expiries = listExpiries(state);
      if (expiries.length === 0 || idleStates.has(id)) continue;
      idleStates.add(id);
      this.addViolations(id, listBrokenBeforeExpiry(program, state));
      for (const move of expiries) this.addMove(id, state, move);
      yield;
    }
    return idleStates.size > idleBefore;
  }

  private checkPossibilities(endings: number[]): void {
    const { program, states } = this;
    const candidates = [...endings, ...this.idleStates];
    for (const promise of program.design.promises)
      if (
        'possible' in promise &&
        !candidates.some((id) => matchesFacts(program, states.get(id), promise.possible))
      )
        this.violations.set(promise, endings);
  }

  private getSiteId(state: State, move: FailureMove): number {
    const { kind, place } = getFailureSite(this.program, state, move);
    const ids = this.siteIds.get(place) ?? {};
    this.siteIds.set(place, ids);
    ids[kind] ??= this.sites.push({ kind, place }) - 1;
    return ids[kind];
  }
}
