/**
 * Sequential consistency (Lamport 1979): there is one legal order of all operations, across all keys, that
 * respects program order. Real time is ignored. An open operation may take effect anywhere after its
 * process's earlier operations, or not at all.
 */

import { BudgetExceededError, BudgetTracker, formatBudgetExceeded } from '../budget-tracker';
import type { CheckOptions, CheckResult } from '../check-result';
import { findLinearization, mergeLinearizations } from '../linearizable/find-linearization';
import type { ObjectName } from '../names';
import { findHistoryError, getSequentialObject, type SequentialObject } from '../object-specs';
import type { History } from '../operation-history';
import { at } from './execution';
import { type InterleavingInput, InterleavingSearch } from './interleaving-search';
import { minimize } from './minimize';
import { createSequentialProblem, type SequentialProblem } from './sequential-problem';

/** A typical history needs one or two steps per operation. */
const LINEARIZE_STEPS_PER_OP = 50;

/**
 * Looks briefly for a linearization, since that is also a sequentially consistent order.
 * @returns History indices, or null if none was found.
 */
function tryLinearize(
  history: History,
  object: SequentialObject,
  input: InterleavingInput,
  tracker: BudgetTracker,
): number[] | null {
  const steps = Math.min(tracker.stepsLeft, LINEARIZE_STEPS_PER_OP * input.indices.length);
  const subTracker = new BudgetTracker({ budget: { steps, bytes: tracker.bytesLeft } });
  const outcome = findLinearization(history, object, subTracker);
  tracker.addSteps(Math.min(subTracker.steps, steps));
  if (outcome.status !== 'linearizable') return null;
  const includedIndices = new Set(input.indices);
  const order = mergeLinearizations(history.operations, outcome.orders).filter((index) =>
    includedIndices.has(index),
  );
  return respectsChains(order, input) ? order : null;
}

/** Returns true if the order includes every completed operation and respects each chain. */
function respectsChains(
  order: readonly number[],
  { indices, chains, previous, openFlags }: InterleavingInput,
): boolean {
  const ranks = new Map(order.map((index, rank) => [index, rank]));
  const getRank = (op: number): number | undefined => ranks.get(at(indices, op));
  return chains.every((chain) =>
    chain.every((op, position) => {
      const opRank = getRank(op);
      if (opRank === undefined) return at(openFlags, op);
      const predecessor = position > 0 ? at(chain, position - 1) : (previous[op] as number);
      return predecessor < 0 || (getRank(predecessor) ?? Number.POSITIVE_INFINITY) < opRank;
    }),
  );
}

const OK_REASON = 'One order that keeps the order of each process explains every answer.';

type Decision =
  | { readonly order: readonly number[] }
  | { readonly problem: SequentialProblem; readonly involvedIndices: readonly number[] };

/**
 * The budget of a quick search. If it runs out, each read is first assigned a write to read from, which
 * narrows the search.
 */
const QUICK_SEARCH_STEPS_PER_OP = 20;

/**
 * Finds a legal order, or else the operations that are involved in the violation.
 * @param isFullHistory Enables the shortcut of trying a linearization first.
 */
function decide(
  history: History,
  object: SequentialObject,
  problem: SequentialProblem,
  tracker: BudgetTracker,
  isFullHistory: boolean,
): Decision {
  const opCount = problem.indices.length;
  tracker.addSteps(opCount + 1);
  const { conflict, input } = problem.prepare();
  if (conflict !== null) return { problem, involvedIndices: conflict };
  const linearization = isFullHistory ? tryLinearize(history, object, input, tracker) : null;
  if (linearization) return { order: linearization };
  const search = new InterleavingSearch(history, object, input, tracker);
  let order = search.find(QUICK_SEARCH_STEPS_PER_OP * (opCount + 1));
  if (order === undefined) {
    const resolved = tracker.withShare(1 / 3, (subTracker) => problem.resolveReadsFrom(subTracker));
    if (resolved?.conflict) return { problem, involvedIndices: resolved.conflict };
    if (resolved) {
      const resolvedOrder = tracker.withShare(1 / 3, (subTracker) =>
        new InterleavingSearch(history, object, resolved.input, subTracker).find(
          QUICK_SEARCH_STEPS_PER_OP * (opCount + 1),
        ),
      );
      if (resolvedOrder) return { order: resolvedOrder };
    }
    order = search.find(Number.POSITIVE_INFINITY);
  }
  search.close();
  return order ? { order } : { problem, involvedIndices: problem.indices };
}

/** Returns whether a subproblem has no legal order, or null if the budget runs out. */
function isViolation(
  history: History,
  object: SequentialObject,
  problem: SequentialProblem,
  tracker: BudgetTracker,
): boolean | null {
  try {
    return !('order' in decide(history, object, problem, tracker, false));
  } catch (error) {
    if (error instanceof BudgetExceededError) return null;
    throw error;
  }
}

export function checkSequential(history: History, name: ObjectName, options: CheckOptions = {}): CheckResult {
  const object = getSequentialObject(name);
  const error = findHistoryError(history, object);
  if (error !== null) return { verdict: 'not-applicable', reason: error, operations: [], steps: 0 };
  const tracker = new BudgetTracker(options);
  try {
    const problem = createSequentialProblem(history, object);
    const decision = decide(history, object, problem, tracker, true);
    if ('order' in decision) {
      const witness = [{ process: null, order: decision.order }];
      return { verdict: 'ok', reason: OK_REASON, operations: [], witness, steps: tracker.steps };
    }
    const minimizeTracker = new BudgetTracker({
      budget: { ...tracker.budget, steps: Math.ceil(tracker.budget.steps / 4) },
    });
    const isSubsetViolation = (indices: readonly number[]) =>
      isViolation(history, object, problem.restrict(indices), minimizeTracker);
    const involvedIndices =
      isSubsetViolation(decision.involvedIndices) === true ? decision.involvedIndices : problem.indices;
    const counterexample = problem.restrict(minimize(involvedIndices, isSubsetViolation));
    return {
      verdict: 'violated',
      reason: counterexample.explain(),
      operations: [...counterexample.indices].sort((x, y) => x - y),
      steps: tracker.steps + minimizeTracker.steps,
    };
  } catch (error) {
    if (!(error instanceof BudgetExceededError)) throw error;
    return {
      verdict: 'unknown',
      reason: formatBudgetExceeded(error.resource, tracker.budget),
      operations: [],
      steps: Math.min(tracker.steps, tracker.budget.steps),
    };
  }
}
