/**
 * Linearizability (Herlihy and Wing 1990): every operation appears to take effect atomically at some point
 * between its start and end, and the resulting sequence is legal for the object.
 */

import { BudgetTracker } from '../budget-tracker';
import { type Budget, type CheckOptions, type CheckResult, DEFAULT_BUDGET } from '../check-result';
import type { ObjectName } from '../names';
import { findHistoryError, getSequentialObject, type SequentialObject } from '../object-specs';
import type { History, HistoryOperation } from '../operation-history';
import { minimizeCounterexample, ViolationProbe } from './counterexample';
import { findLinearization, mergeLinearizations } from './find-linearization';

const BYTES_PER_MEGABYTE = 1024 * 1024;

function reportViolation(
  history: History,
  object: SequentialObject,
  keyIndices: readonly number[],
  involvedIndices: readonly number[],
  steps: number,
): CheckResult {
  const counterexample = minimizeCounterexample(history, object, keyIndices, involvedIndices);
  const conflictingPair = object.findConflictingPair?.(
    counterexample.map((index) => history.operations[index] as HistoryOperation),
  );
  const operations = conflictingPair
    ? counterexample.filter((_, position) => conflictingPair.includes(position))
    : counterexample;
  const reason = 'No order of these operations gives the right answers.';
  return { verdict: 'violated', reason, operations, steps };
}

/**
 * Like `decideLinearizable`, but skips the counterexample, which can cost more than the search.
 * @returns Null if the history is malformed or the budget runs out.
 * @sideTools
 */
export function isLinearizable(history: History, name: ObjectName, options: CheckOptions): boolean | null {
  const object = getSequentialObject(name);
  if (findHistoryError(history, object) !== null) return null;
  const { status } = findLinearization(history, object, new BudgetTracker(options));
  if (status === 'linearizable') return true;
  if (status === 'not-linearizable') return false;
  return null;
}

/** Returns the verdict, with a witness or a counterexample. It doesn't describe a violation, as a run's spec does that. */
export function decideLinearizable(
  history: History,
  name: ObjectName,
  options: CheckOptions = {},
): CheckResult {
  const object = getSequentialObject(name);
  const error = findHistoryError(history, object);
  if (error !== null) return { verdict: 'not-applicable', reason: error, operations: [], steps: 0 };
  const budget: Budget = { ...DEFAULT_BUDGET, ...options.budget };
  const tracker = new BudgetTracker({ budget });
  const outcome = findLinearization(history, object, tracker, options.onProgress);
  const { steps } = tracker;
  if (outcome.status === 'linearizable') {
    const order = mergeLinearizations(history.operations, outcome.orders);
    const reason = 'In this order, each operation at one moment of its interval, every answer is right.';
    return { verdict: 'ok', reason, operations: [], witness: [{ process: null, order }], steps };
  }
  if (outcome.status === 'not-linearizable')
    return reportViolation(history, object, outcome.indices, outcome.involvedIndices, steps);
  // The search ran out of budget, but one or two operations may still reveal a violation.
  for (const keyIndices of outcome.undecided) {
    const probe = new ViolationProbe(history, object, keyIndices);
    const involvedIndices = probe.probeSingles() ?? probe.probePairs();
    if (involvedIndices !== null) return reportViolation(history, object, keyIndices, involvedIndices, steps);
  }
  const [keyIndices] = outcome.undecided;
  const key = history.operations[keyIndices?.[0] ?? 0]?.key;
  const subject = `the ${keyIndices?.length} operations${object.isKeyed && key !== undefined ? ` on ${key}` : ''}`;
  const prefix =
    outcome.status === 'out-of-steps'
      ? `The budget of ${budget.steps} steps ran out`
      : `The memory budget of ${Math.ceil(budget.bytes / BYTES_PER_MEGABYTE)} MB ran out`;
  const reason = `${prefix} before every order of ${subject} was tried; none of those tried gives the right answers.`;
  return { verdict: 'unknown', reason, operations: [], steps };
}
