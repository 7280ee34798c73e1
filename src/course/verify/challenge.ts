/** Verifies a challenge: the solution must meet the target, while the start and the near misses must not. */
import { formatCoverage } from '#/scenario/format-exploration';
import type { Variant } from '#/scenario/schema/scenario';
import { getFilledCells, listCells, type OutcomeTable } from '../grading/outcome-table';
import type { Challenge } from '../schema/challenge';
import type { ScenarioRunner } from './scenario-runner';
import { failed, failIfAny, unknown, type Verdict } from './verdict';

/** Explores the scenario and returns the cells that some schedule fills. */
function findReachableCells(
  runner: ScenarioRunner,
  { rows, columns, axes }: OutcomeTable,
): { readonly cells: readonly string[]; readonly complete: boolean; readonly coverage: string } {
  if (!axes) {
    const exploration = runner.explore();
    return {
      cells: Object.keys(exploration.outcomes),
      complete: exploration.complete,
      coverage: formatCoverage(exploration),
    };
  }
  const exploration = axes.values.map((value) =>
    runner.explore({ properties: axes.properties, variant: { params: { [axes.param]: value } } }),
  );
  return {
    cells: exploration.flatMap(({ violations }, i) =>
      columns.flatMap((column, j) =>
        Object.hasOwn(violations, axes.properties[j] ?? '') ? [`${rows[i]}, ${column}`] : [],
      ),
    ),
    complete: exploration.every(({ complete }) => complete),
    coverage: exploration
      .map((rowExploration, i) => `${rows[i]}: ${formatCoverage(rowExploration)}`)
      .join('; '),
  };
}

export function verifyChallenge(runner: ScenarioRunner, challenge: Challenge): Verdict {
  const { target } = challenge;
  return 'checks' in target
    ? verifyChecksTarget(runner, challenge, target)
    : verifyTableTarget(runner, challenge, target);
}

function verifyChecksTarget(
  runner: ScenarioRunner,
  challenge: Challenge,
  { checks, labels }: Extract<Challenge['target'], { checks: unknown }>,
): Verdict {
  const errors: string[] = [];
  if (labels && labels.length !== checks.length) {
    errors.push(`The target has ${checks.length} checks, but ${labels.length} labels.`);
  }
  const meetsTarget = (variant: Variant) => runner.getFailures(checks, variant).length === 0;
  if (meetsTarget(challenge.start ?? {})) errors.push('The start meets the challenge already.');
  challenge.solution.forEach((variant, i) => {
    const failures = runner.getFailures(checks, variant);
    if (failures.length > 0) errors.push(`Solution ${i + 1} does not meet the target. ${failures.join(' ')}`);
  });
  challenge.nearMisses.forEach(({ variant }, i) => {
    if (meetsTarget(variant)) errors.push(`Near miss ${i + 1} meets the target.`);
  });
  const nearMissCount = challenge.nearMisses.length;
  return failIfAny(
    errors,
    `The start does not meet it, the solution does, and ${nearMissCount} near misses do not.`,
  );
}

const quoteAll = (names: readonly string[]): string => names.map((name) => `"${name}"`).join(', ');

function verifyTableTarget(runner: ScenarioRunner, challenge: Challenge, table: OutcomeTable): Verdict {
  const { cells: reachable, complete, coverage } = findReachableCells(runner, table);
  const cells = listCells(table);
  const impossible = Object.keys(table.impossible);
  const collectCells = (variants: readonly Variant[]) =>
    new Set(
      variants.flatMap((variant) =>
        getFilledCells(table, runner.run(variant), runner.scenario, runner.module),
      ),
    );
  const solutionCells = collectCells(challenge.solution);
  const missedBySolution = reachable.filter((name) => !solutionCells.has(name));
  const errors: string[] = [];
  const report = (names: readonly string[], template: string) => {
    if (names.length > 0) errors.push(template.replace('%', quoteAll(names)));
  };
  report(
    reachable.filter((name) => !cells.includes(name)),
    'The table has no cell for %, which can be reached.',
  );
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
    return reachable.every((name) => filled.has(name));
  };
  if (meetsTarget([challenge.start ?? {}])) errors.push('The start meets the challenge already.');
  if (meetsTarget(challenge.nearMisses.map((d) => d.variant)))
    errors.push('The near misses together meet the target.');
  if (errors.length > 0) return failed(errors.join(' '));
  if (!complete) return unknown(`Explored ${coverage}; more cells may be reachable.`);
  return failIfAny(
    [],
    `Explored ${coverage}: ${reachable.length} of ${cells.length} cells can be reached, and the solution reaches them all.`,
  );
}
