/** Checks a read/write execution against a model definition, and minimizes and explains any violation. */

import { BudgetExceededError, BudgetTracker, formatBudgetExceeded } from '../budget-tracker';
import type { CheckOptions, CheckResult } from '../check-result';
import { at, type Execution, restrict } from './execution';
import { explainConflict } from './explain-conflict';
import { findSources, findUnwrittenRead, type Refutation, type SourcesResult } from './find-sources';
import { minimize } from './minimize';
import { type Assignment, type ModelDefinition, toHistoryIndices } from './model-definition';

/** Minimizing a counterexample gets an extra budget: the step budget divided by this. */
const MINIMIZE_BUDGET_DIVISOR = 4;

type Decision =
  | { readonly ok: true; readonly assignments: readonly Assignment[] }
  | { readonly ok: false; readonly part: Execution; readonly sources: Refutation };

/**
 * Finds the sources of one part's reads.
 * @throws {BudgetExceededError}
 */
function solvePart(definition: ModelDefinition, part: Execution, tracker: BudgetTracker): SourcesResult {
  // The clocks of one partial order and one fork of it.
  const bytes = 8 * part.ops.length * part.chains.length;
  tracker.allocate(bytes);
  const sources = findSources(part, definition.check, tracker);
  tracker.release(bytes);
  return sources;
}

/**
 * Gives each part a small share of the budget first, so that a hard part doesn't hide an easy violation in
 * another.
 */
function decide(definition: ModelDefinition, execution: Execution, tracker: BudgetTracker): Decision {
  const unwrittenRead = findUnwrittenRead(execution);
  if (unwrittenRead) return { ok: false, part: execution, sources: unwrittenRead };
  const parts = definition.split(execution);
  const sourcesByPart = new Map<Execution, SourcesResult>();
  for (const part of parts) {
    const sources = tracker.withShare(1 / (8 * parts.length), (share) => solvePart(definition, part, share));
    if (sources?.isFound === false) return { ok: false, part, sources };
    if (sources) sourcesByPart.set(part, sources);
  }
  for (const part of parts) {
    if (sourcesByPart.has(part)) continue;
    const sources = solvePart(definition, part, tracker);
    if (!sources.isFound) return { ok: false, part, sources };
    sourcesByPart.set(part, sources);
  }
  return {
    ok: true,
    assignments: parts.flatMap((part) => {
      const sources = sourcesByPart.get(part);
      return sources?.isFound ? [{ part, readsFrom: sources.readsFrom }] : [];
    }),
  };
}

/** Like `findSources`, but returns null if the budget runs out. */
function tryFindSources(
  definition: ModelDefinition,
  part: Execution,
  tracker: BudgetTracker,
): SourcesResult | null {
  try {
    return findSources(part, definition.check, tracker);
  } catch (error) {
    if (error instanceof BudgetExceededError) return null;
    throw error;
  }
}

function getSuspects(part: Execution, { conflictOps }: Refutation): number[] {
  const suspectSet = new Set(conflictOps);
  for (const op of conflictOps)
    for (const write of at(part.candidates, op)) if (write >= 0) suspectSet.add(write);
  return [...suspectSet].sort((x, y) => x - y);
}

function reportViolation(
  definition: ModelDefinition,
  { part, sources }: Extract<Decision, { ok: false }>,
  tracker: BudgetTracker,
): CheckResult {
  const { budget } = tracker;
  const minimizeTracker = new BudgetTracker({
    budget: { ...budget, steps: Math.ceil(budget.steps / MINIMIZE_BUDGET_DIVISOR) },
  });
  const restrictTo = (ops: readonly number[]): Execution => {
    const set = new Set(ops);
    return restrict(part, (op) => set.has(op));
  };
  const isViolation = (ops: readonly number[]): boolean | null => {
    const result = tryFindSources(definition, restrictTo(ops), minimizeTracker);
    return result && !result.isFound;
  };
  const suspects = getSuspects(part, sources);
  const allOps = part.ops.map((_, op) => op);
  const core = restrictTo(minimize(isViolation(suspects) === true ? suspects : allOps, isViolation));
  const coreResult = tryFindSources(definition, core, minimizeTracker);
  const duplicateNote = core.reads.some((read) => at(core.candidates, read).length > 1)
    ? '. Equal values were written more than once, and whichever was read, it fails; the last way tried'
    : '';
  const heading = `${definition.formatViolation(core)}${duplicateNote}`;
  return {
    verdict: 'violated',
    reason:
      coreResult && !coreResult.isFound
        ? explainConflict(heading, core, coreResult.conflict)
        : explainConflict(heading, part, sources.conflict),
    operations: toHistoryIndices(
      core,
      core.ops.map((_, op) => op),
    ).sort((x, y) => x - y),
    steps: tracker.steps + minimizeTracker.steps,
  };
}

/** Returns only the verdict, without a counterexample or witness. */
export function getVerdict(
  definition: ModelDefinition,
  execution: Execution,
  options: CheckOptions,
): CheckResult['verdict'] {
  try {
    return decide(definition, execution, new BudgetTracker(options)).ok ? 'ok' : 'violated';
  } catch (error) {
    if (error instanceof BudgetExceededError) return 'unknown';
    throw error;
  }
}

export function checkExecution(
  definition: ModelDefinition,
  execution: Execution,
  options: CheckOptions,
): CheckResult {
  const tracker = new BudgetTracker(options);
  try {
    const decision = decide(definition, execution, tracker);
    if (!decision.ok) return reportViolation(definition, decision, tracker);
    return {
      verdict: 'ok',
      reason: definition.okReason,
      operations: [],
      witness: definition.buildWitness(execution, decision.assignments),
      steps: tracker.steps,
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
