/** Verifies a challenge: the solution must meet the target within the rules, and shortcuts must not. */
import { formatCoverage } from '#/engine/scenario/format-exploration';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { findBrokenRules, toAttempt } from '../grading/challenge';
import {
  findCell,
  findRunCell,
  getOutcomeFacts,
  listCells,
  type OutcomeTable,
} from '../grading/outcome-table';
import type { Challenge, Condition } from '../schema/challenge';
import type { ScenarioRunner } from './scenario-runner';
import { listShortcuts, type ShownVariants } from './shortcuts';
import { failed, failIfAny, unknown, type Verdict } from './verdict';

export function verifyChallenge(
  runner: ScenarioRunner,
  challenge: Challenge,
  examples: ShownVariants = {},
): Verdict {
  const { target, allowed, solution } = challenge;
  const { scenario } = runner;
  const findUnknown = (noun: string, ids: readonly string[] = [], known: readonly { id: string }[] = []) =>
    ids.filter((id) => !known.some((item) => item.id === id)).map((id) => `No ${noun} has the id ${id}.`);
  const errors = [
    ...findUnknown('knob', allowed.knobs, scenario.knobs),
    ...findUnknown('action', allowed.actions, scenario.actions),
    ...solution.flatMap((variant, i) =>
      findVariantErrors(challenge, scenario, variant).map(
        (text) => `Solution ${i + 1} breaks a rule. ${text}`,
      ),
    ),
  ];
  if (errors.length > 0) return failed(errors.join(' '));
  return 'conditions' in target
    ? verifyConditions(runner, challenge, target.conditions, examples)
    : verifyTableTarget(runner, challenge, target, examples);
}

/** Returns the reasons why a learner who follows the rules can't produce a variant. */
function findVariantErrors(challenge: Challenge, scenario: Scenario, variant: Variant): readonly string[] {
  const attempt = toAttempt(challenge.start ?? {}, variant, scenario);
  return attempt
    ? findBrokenRules(challenge, scenario, attempt)
    : ['It changes the seed, parameters, rules, workload or script of the start.'];
}

function verifyConditions(
  runner: ScenarioRunner,
  challenge: Challenge,
  conditions: readonly Condition[],
  examples: ShownVariants,
): Verdict {
  const errors: string[] = [];
  const checks = conditions.map(({ check }) => check);
  const meetsTarget = (variant: Variant) => runner.getFailures(checks, variant).length === 0;
  if (meetsTarget(challenge.start ?? {})) errors.push('The start meets the challenge already.');
  challenge.solution.forEach((variant, i) => {
    const failures = runner.getFailures(checks, variant);
    if (failures.length > 0) errors.push(`Solution ${i + 1} does not meet the target. ${failures.join(' ')}`);
  });
  challenge.nearMisses.forEach(({ variant }, i) => {
    const [brokenRule] = findVariantErrors(challenge, runner.scenario, variant);
    if (brokenRule) errors.push(`Near miss ${i + 1} breaks a rule. ${brokenRule}`);
    else if (meetsTarget(variant)) errors.push(`Near miss ${i + 1} meets the target.`);
  });
  const shortcuts = listShortcuts(challenge, runner.scenario, examples);
  for (const [description, variant] of shortcuts)
    if (meetsTarget(variant)) errors.push(`${description} solves the challenge.`);
  return failIfAny(
    errors,
    `The solution meets it. The start, ${challenge.nearMisses.length} near misses and ${shortcuts.length} shortcuts do not.`,
  );
}

const quoteAll = (names: readonly string[]): string => names.map((name) => `"${name}"`).join(', ');

function verifyTableTarget(
  runner: ScenarioRunner,
  challenge: Challenge,
  table: OutcomeTable,
  examples: ShownVariants,
): Verdict {
  const exploration = runner.explore({ outcomeFacts: getOutcomeFacts(table) });
  const { complete } = exploration;
  // A table may leave out the ordinary outcomes.
  const reachable = Object.keys(exploration.outcomes).flatMap((outcome) => findCell(table, outcome) ?? []);
  const coverage = formatCoverage(exploration);
  const cells = listCells(table);
  const impossible = Object.keys(table.impossible);
  const collectCells = (variants: readonly Variant[]) =>
    new Set(
      variants.map((variant) => findRunCell(table, runner.run(variant), runner.scenario, runner.module)),
    );
  const solutionCells = collectCells(challenge.solution);
  const missedBySolution = reachable.filter((name) => !solutionCells.has(name));
  const errors: string[] = [];
  const report = (names: readonly string[], template: string) => {
    if (names.length > 0) errors.push(template.replace('%', quoteAll(names)));
  };
  report(
    impossible.filter((name) => !cells.includes(name)),
    'These are marked as impossible, but are not cells of the table: %.',
  );
  report(
    impossible.filter((name) => reachable.includes(name)),
    'These are marked as impossible, but are reachable: %.',
  );
  report(missedBySolution, 'The solution does not reach %.');
  if (complete) {
    const unexplained = cells.filter((name) => !reachable.includes(name) && !impossible.includes(name));
    report(unexplained, 'No schedule reaches %, but `impossible` does not explain why.');
  }
  const meetsTarget = (variants: readonly Variant[]) => {
    const filled = collectCells(variants);
    return cells.every((name) => impossible.includes(name) || filled.has(name));
  };
  if (meetsTarget([challenge.start ?? {}])) errors.push('The start meets the challenge already.');
  if (meetsTarget(challenge.nearMisses.map((d) => d.variant)))
    errors.push('The near misses together meet the target.');
  if (meetsTarget(listShortcuts(challenge, runner.scenario, examples).map(([, variant]) => variant)))
    errors.push('The opening steps and the other shortcuts together meet the target.');
  if (errors.length > 0) return failed(errors.join(' '));
  if (!complete) return unknown(`Explored ${coverage}; more cells may be reachable.`);
  return failIfAny(
    [],
    `Explored ${coverage}: ${reachable.length} of ${cells.length} cells can be reached, and the solution reaches them all.`,
  );
}
