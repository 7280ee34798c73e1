/** Verifies a lesson's claims by simulation, exploration, fuzzing or consistency checking. */

import { formatCoverage, formatPath } from '#/engine/analysis/format-exploration';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { createFormatContext } from '#/engine/presentation/labels';
import { formatChecks } from '#/engine/results/format-check';
import type { Exploration } from '#/engine/search';
import { formatUndecided } from '#/engine/search';
import type { Claim } from '../schema/claim';
import type { ScenarioRunner } from './scenario-runner';
import { failed, failIfAny, passed, unknown, type VerificationResult } from './verification-result';
import { verifySweep } from './verify-sweep';

type SurvivesClaim = Extract<Claim, { kind: 'survives' }>;

/** Keeps shrinking short: the author can minimize a counterexample with `lab fuzz`. */
const MAX_SHRINK_RUNS = 50;

export function verifySurvives(
  { scenario, module }: ScenarioRunner,
  claim: SurvivesClaim,
): VerificationResult {
  const { properties, schedules: requested, seed, variant = {} } = claim;
  const fuzzer = fuzzScenario(scenario, module, {
    variant,
    properties,
    schedules: requested,
    seed,
    maxShrinkRuns: MAX_SHRINK_RUNS,
  });
  let step = fuzzer.next();
  while (!step.done) step = fuzzer.next();
  const { counterexample, schedules, undecided } = step.value;
  if (counterexample) {
    const where =
      counterexample.scheduleNumber === 0
        ? 'without faults'
        : `in fault schedule ${counterexample.scheduleNumber}`;
    return failed(`“${counterexample.property}” is broken ${where}. ${counterexample.explanation.sentence}`);
  }
  if (undecided[0] !== undefined)
    return unknown(`Some runs could not be checked: ${formatUndecided(undecided[0])}`);
  if (schedules < requested) return unknown(`${schedules} of ${requested} fault schedules were tried.`);
  return passed(
    `Tried ${schedules} runs with random faults, from seed ${seed}: lost and late messages, cuts, crashes and the like, as far as the protocol allows for them. The claim held in all of them. That is no proof.`,
  );
}

type ClaimOf<K extends Claim['kind']> = Extract<Claim, { kind: K }>;

/** Verifies one claim. The `detail` of a passing result states the evidence. */
export function verifyClaim(runner: ScenarioRunner, claim: Claim): VerificationResult {
  switch (claim.kind) {
    case 'run':
      return verifyRun(runner, claim);
    case 'always':
      return verifyAlways(runner, claim);
    case 'sweep':
      return verifySweep(runner, claim);
    case 'survives':
      return verifySurvives(runner, claim);
  }
}

function verifyRun(runner: ScenarioRunner, claim: ClaimOf<'run'>): VerificationResult {
  const errors = runner.getFailures(claim.checks, claim.variant);
  return failIfAny(errors, `Checked in this run: ${formatChecks(claim.checks)}.`);
}

function verifyAlways(runner: ScenarioRunner, claim: ClaimOf<'always'>): VerificationResult {
  const exploration: Exploration = runner.explore(
    {
      properties: [claim.property],
      ...(claim.params ? { variant: { params: claim.params } } : {}),
      ...(claim.bounds ? { bounds: claim.bounds } : {}),
    },
    claim.spec,
  );
  const violation = exploration.violations[claim.property];
  const coverage = formatCoverage(exploration);
  // Invariants are checked in every state, and spec properties only in final states.
  const isInvariant = Object.hasOwn(runner.module.invariants ?? {}, claim.property);
  const total = isInvariant ? exploration.states : exploration.terminalStates;
  const unit = isInvariant ? 'states' : 'ways the run can end';
  if (violation) {
    const example = `${formatPath(violation.path, createFormatContext(runner.scenario, runner.module))}.`;
    return claim.holds
      ? failed(`It fails in ${violation.count} of ${total} ${unit}; first: ${example}`)
      : passed(
          `Explored ${coverage}. “${claim.property}” doesn’t hold in ${violation.count} of the ${total} ${unit}. For example: ${example}`,
        );
  }
  if (!exploration.complete) return unknown(`Explored ${coverage}; no violation so far.`);
  const detail = `Explored ${coverage}. “${claim.property}” holds in ${total === 1 ? `the only one of the ${unit}` : `all ${total} ${unit}`}.`;
  return claim.holds ? passed(detail) : failed(detail);
}
