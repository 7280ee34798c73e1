import type { Bound } from '../apply-move';
import type { CompiledFlow, Instruction, Program, Step } from '../program';
import type { Answer } from '../schema';
import { type Attack, createFailureMap, type FailureMark, findShortestAttack } from './attacks';
import { StateSpace } from './state-space';

export const DEFAULT_MAX_FAILURES = 2;
/** Leaves room within 256 MB for the passes over the finished graph. */
const DEFAULT_MAX_BYTES = 200_000_000;
/** Once a design is known to break, this much more is spent on its failure map. */
const MAP_BYTES = 30_000_000;
const STATES_PER_SLICE = 500;

export interface CheckOptions {
  readonly maxFailures?: number;
  /** Limits an estimate that counts states and edges, so the verdict is the same on every machine. */
  readonly maxBytes?: number;
  /** False stops at the first attack, which has the fewest failures but may not be the shortest. */
  readonly needsMap?: boolean;
  /** False turns the reductions off, to test and measure them. */
  readonly isReduced?: boolean;
}

export interface DesignReport {
  /** `holds` only if every run with up to `maxFailures` was explored. */
  readonly verdict: 'holds' | 'breaks' | 'too large';
  readonly maxFailures: number;
  /** The most failures with which every run was explored, or -1. The map covers this many. */
  readonly searchedFailures: number;
  readonly stateCount: number;
  /** Null unless it breaks. No attack has fewer failures. */
  readonly attack: Attack | null;
  /** Empty if it breaks without any failure. */
  readonly failureMap: readonly FailureMark[];
  readonly bounds: readonly Bound[];
  /** If it holds: the steps that no run reached, or that were refused or rolled back in every run. */
  readonly ineffectiveSteps: readonly Step[];
  /** If it holds: all that a user can be left with. */
  readonly finalAnswers: readonly Answer[];
}

/** Explores further layers, until a race is found or the budget is spent. Yields the number of states so far. */
function* explore(space: StateSpace, options: CheckOptions): Generator<number> {
  const { maxFailures = DEFAULT_MAX_FAILURES, maxBytes = DEFAULT_MAX_BYTES, needsMap = true } = options;
  const mapBytes = needsMap ? MAP_BYTES : 0;
  let limitBytes = maxBytes;
  let count = 0;
  const isDecided = () => space.violations.size > 0;
  const hasRace = () => space.searchedFailures <= 0 && isDecided();
  while (space.searchedFailures < maxFailures && !hasRace()) {
    for (const _ of space.exploreLayer()) {
      if (isDecided()) limitBytes = Math.min(limitBytes, space.estimatedBytes + mapBytes);
      if (space.estimatedBytes > limitBytes) return;
      if (++count % STATES_PER_SLICE === 0) yield space.states.size;
    }
  }
}

/** Like `checkDesign`, in slices. Yields the number of states so far. To cancel it, stop iterating. */
export function* searchDesign(program: Program, options: CheckOptions = {}): Generator<number, DesignReport> {
  const space = new StateSpace(program, options.isReduced);
  yield* explore(space, options);
  return createReport(space, options);
}

/** Whether a statement changes a row in a transaction that stops on every way to its commit. */
function isAlwaysRolledBack({ flows }: Program, step: Step): boolean {
  if (step.kind !== 'statement' || !step.isTransactional || 'read' in step.card) return false;
  const { code } = flows.find(({ name }) => name === step.flow) as CompiledFlow;
  const reached = new Set([code.indexOf(step)]);
  for (const pc of reached) {
    const instruction = code[pc] as Instruction;
    if (instruction.kind === 'commit') return false;
    if ('target' in instruction) reached.add(instruction.target);
    if (instruction.kind !== 'stop' && instruction.kind !== 'jump') reached.add(pc + 1);
  }
  return true;
}

function createReport(space: StateSpace, options: CheckOptions): DesignReport {
  const { maxFailures = DEFAULT_MAX_FAILURES, needsMap = true } = options;
  const { program } = space;
  const attack = findShortestAttack(space);
  const isComplete = space.searchedFailures === maxFailures;
  const report: DesignReport = {
    verdict: attack ? 'breaks' : 'too large',
    maxFailures,
    searchedFailures: space.searchedFailures,
    stateCount: space.states.size,
    attack,
    failureMap: needsMap && attack?.failures !== 0 ? createFailureMap(space) : [],
    bounds: [...space.bounds],
    ineffectiveSteps: [],
    finalAnswers: [],
  };
  if (attack || !isComplete) return report;
  return {
    ...report,
    verdict: 'holds',
    ineffectiveSteps: program.steps.filter(
      (step) => !space.effectiveSteps.has(step) || isAlwaysRolledBack(program, step),
    ),
    finalAnswers: [
      ...new Set(space.endings.flatMap((id) => space.states.get(id).users.map(({ told }) => told))),
    ],
  };
}

/** Tries every order of events with up to `maxFailures` failures (default 2), fewest first. The report can be cloned. */
export function checkDesign(program: Program, options?: CheckOptions): DesignReport {
  return finishSearch(searchDesign(program, options));
}

/** Runs all slices of a search at once. */
export function finishSearch<Result>(search: Generator<unknown, Result>): Result {
  for (;;) {
    const next = search.next();
    if (next.done) return next.value;
  }
}
