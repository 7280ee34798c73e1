/**
 * Checks that a goal remains reachable from every state. Reachability follows only fault-free transitions: no
 * losses, duplicates or crashes. It does not show that the goal will eventually be reached.
 */

import { type Choice, SimulationError, type View } from '#/engine/sim';

const INITIAL_CAPACITY = 1 << 12;

/** A compact edge list for backward reachability: two integers per edge. */
class EdgeList {
  private from = new Int32Array(INITIAL_CAPACITY);
  private to = new Int32Array(INITIAL_CAPACITY);
  private count = 0;
  /** By state: 1 if it has an edge to a state beyond a bound. */
  private readonly truncated: number[] = [];

  add(from: number, to: number): void {
    if (from === to) return;
    if (this.count === this.from.length) {
      this.from = doubleCapacity(this.from);
      this.to = doubleCapacity(this.to);
    }
    this.from[this.count] = from;
    this.to[this.count++] = to;
  }

  /** Marks a state as having an edge out of the explored graph. */
  markTruncated(state: number): void {
    this.truncated[state] = 1;
  }

  isTruncated(state: number): boolean {
    return this.truncated[state] === 1;
  }

  /** Returns the incoming edges of all states in compressed sparse row format. */
  private indexByTarget(stateCount: number): { readonly starts: Int32Array; readonly sources: Int32Array } {
    const starts = new Int32Array(stateCount + 1);
    for (let e = 0; e < this.count; e++) (starts[(this.to[e] as number) + 1] as number)++;
    for (let s = 0; s < stateCount; s++) (starts[s + 1] as number) += starts[s] as number;
    const next = starts.slice();
    const sources = new Int32Array(this.count);
    for (let e = 0; e < this.count; e++) {
      const slot = (next[this.to[e] as number] as number)++;
      sources[slot] = this.from[e] as number;
    }
    return { starts, sources };
  }

  /** Returns, for each state, 1 if it is a target or has a path to one. */
  findStatesReaching(stateCount: number, isTarget: (state: number) => boolean): Uint8Array {
    const { starts, sources } = this.indexByTarget(stateCount);
    const reaches = new Uint8Array(stateCount);
    const stack: number[] = [];
    const visit = (state: number) => {
      if (reaches[state] === 1) return;
      reaches[state] = 1;
      stack.push(state);
    };
    for (let state = 0; state < stateCount; state++) if (isTarget(state)) visit(state);
    for (let state = stack.pop(); state !== undefined; state = stack.pop()) {
      const end = starts[state + 1] as number;
      for (let i = starts[state] as number; i < end; i++) visit(sources[i] as number);
    }
    return reaches;
  }
}

function doubleCapacity(array: Int32Array): Int32Array<ArrayBuffer> {
  const resized = new Int32Array(2 * array.length);
  resized.set(array);
  return resized;
}

/** A condition that must remain reachable. */
export interface Goal {
  /** Returns whether a state satisfies the goal. */
  readonly holds: (view: View) => boolean;
  /** Selects the states from which the goal must be reachable. Defaults to all. */
  readonly from?: (view: View) => boolean;
}

export interface GoalResult {
  /** Null if the exploration was incomplete and found no stuck state. */
  readonly holds: boolean | null;
  /** The number of states selected by `Goal.from`. */
  readonly checked: number;
  /**
   * The number of checked states from which the goal is unreachable. This is certain even if a bound was
   * reached.
   */
  readonly stuck: number;
  /** The number of checked states from which the goal could only be reached through unexplored states. */
  readonly undecided: number;
  /** A shortest path to a stuck state. */
  readonly path: readonly Choice[] | null;
}

const SELECTED = 1;
const SATISFIED = 2;

/** Records states and edges during an exploration, then computes the result for each goal. */
export class GoalChecker {
  private readonly edges = new EdgeList();
  private readonly goals: readonly (readonly [string, Goal])[];
  /** By goal, then by state: a combination of `SELECTED` and `SATISFIED`. */
  private readonly flags: number[][];

  constructor(
    goals: Readonly<Record<string, Goal>>,
    private readonly staysDown: boolean,
  ) {
    this.goals = Object.entries(goals);
    this.flags = this.goals.map(() => []);
  }

  /**
   * Evaluates the goals in a state.
   * @throws {SimulationError} If a goal gives different results for symmetric states.
   */
  evaluate(state: number, view: View): void {
    this.goals.forEach(([name, { holds, from }], i) => {
      const selectedFlag = from === undefined || from(view) ? SELECTED : 0;
      const flagBits = selectedFlag + (holds(view) ? SATISFIED : 0);
      const stateFlags = this.flags[i] as number[];
      if (stateFlags[state] !== undefined && stateFlags[state] !== flagBits) {
        throw new SimulationError(
          `Symmetry reduction failed: "${name}" distinguishes interchangeable nodes.`,
        );
      }
      stateFlags[state] = flagBits;
    });
  }

  /** Records an edge. A negative `to` means that the target is beyond a bound. */
  addEdge(from: number, to: number, choice: Choice): void {
    if (!this.isFaultFree(choice)) return;
    if (to < 0) this.edges.markTruncated(from);
    else this.edges.add(from, to);
  }

  private isFaultFree(choice: Choice): boolean {
    if (choice.do === 'lose' || choice.do === 'duplicate') return false;
    if (choice.do === 'restart') return !this.staysDown;
    return choice.crashAfter === undefined;
  }

  /**
   * Returns the result of each goal.
   * @param getOrbitSize Returns the number of symmetric states that a stored state represents.
   */
  getResults(
    stateCount: number,
    isComplete: boolean,
    pathTo: (state: number) => readonly Choice[],
    getOrbitSize: (state: number) => number,
  ): Record<string, GoalResult> {
    return Object.fromEntries(
      this.goals.map(([name], i) => {
        const stateFlags = this.flags[i] as number[];
        const hasFlag = (state: number, flag: number) => ((stateFlags[state] ?? 0) & flag) !== 0;
        const reachesGoal = this.edges.findStatesReaching(stateCount, (state) => hasFlag(state, SATISFIED));
        // An unevaluated state might satisfy the goal or lead anywhere.
        const reachesUnknown = this.edges.findStatesReaching(
          stateCount,
          (s) => stateFlags[s] === undefined || this.edges.isTruncated(s),
        );
        const counts = { checked: 0, stuck: 0, undecided: 0 };
        let firstStuck = -1;
        for (let state = 0; state < stateCount; state++) {
          if (!hasFlag(state, SELECTED)) continue;
          counts.checked += getOrbitSize(state);
          if (reachesGoal[state] === 1) continue;
          if (reachesUnknown[state] === 1) counts.undecided += getOrbitSize(state);
          else {
            counts.stuck += getOrbitSize(state);
            if (firstStuck < 0) firstStuck = state;
          }
        }
        let holds: boolean | null = null;
        if (counts.stuck > 0) holds = false;
        else if (isComplete) holds = true;
        return [name, { holds, ...counts, path: firstStuck < 0 ? null : pathTo(firstStuck) }];
      }),
    );
  }
}
