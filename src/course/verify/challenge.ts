/**
 * Tracks progress on a challenge's outcome table, and verifies challenges: the solution must meet the target,
 * while the start and the decoys must not.
 */

import type { ProtocolModule } from '#/protocols';
import { formatCoverage } from '#/scenario/explore';
import type { FinishedRun } from '#/scenario/finished-run';
import type { Scalar } from '#/scenario/knobs';
import type { Scenario, Variant } from '#/scenario/schema/scenario';
import type { Challenge } from '../schema/challenge';
import type { ScenarioRunner } from './scenario-runner';
import { type Finding, failed, failIfAny, unknown } from './verdict';

type Table = Extract<Challenge['target'], { outcomes: unknown }>;

/** Returns the outcome of each cell, row by row. */
export const listCells = (table: Pick<Table, 'rows' | 'columns'>): readonly string[] =>
  table.rows.flatMap((row) => table.columns.map((column) => `${row}, ${column}`));

/** Returns the cells that a finished run fills. */
export function getFilledCells(
  table: Pick<Table, 'rows' | 'columns' | 'by'>,
  run: Pick<FinishedRun, 'view' | 'operations'>,
  scenario: Pick<Scenario, 'observe'>,
  module: ProtocolModule,
): readonly string[] {
  if (!table.by) {
    const outcome = module.observers[scenario.observe ?? '']?.(run.view);
    return outcome === undefined ? [] : [outcome];
  }
  const { param, values, properties } = table.by;
  const row = table.rows[values.indexOf(run.view.params[param] as Scalar)];
  if (row === undefined) return [];
  const violated = table.columns.filter((_, i) => {
    const property = module.properties[properties[i] ?? ''];
    return property && !property.holds(run.view, run.operations);
  });
  return violated.map((column) => `${row}, ${column}`);
}

/** Explores the scenario and returns the cells that some schedule fills. */
function findReachableCells(
  runner: ScenarioRunner,
  { rows, columns, by }: Table,
): { readonly cells: readonly string[]; readonly complete: boolean; readonly coverage: string } {
  if (!by) {
    const exploration = runner.explore();
    return {
      cells: Object.keys(exploration.outcomes),
      complete: exploration.complete,
      coverage: formatCoverage(exploration),
    };
  }
  const exploration = by.values.map((value) =>
    runner.explore({ properties: by.properties, variant: { params: { [by.param]: value } } }),
  );
  return {
    cells: exploration.flatMap(({ violations }, i) =>
      columns.flatMap((column, j) =>
        Object.hasOwn(violations, by.properties[j] ?? '') ? [`${rows[i]}, ${column}`] : [],
      ),
    ),
    complete: exploration.every(({ complete }) => complete),
    coverage: exploration
      .map((rowExploration, i) => `${rows[i]}: ${formatCoverage(rowExploration)}`)
      .join('; '),
  };
}

/** Returns the status of each cell, and whether all reachable cells are filled. */
export function getTableProgress(
  table: Table,
  seen: ReadonlySet<string>,
): {
  readonly cells: readonly { readonly outcome: string; readonly status: 'seen' | 'open' | 'impossible' }[];
  readonly isMet: boolean;
} {
  const cells = listCells(table).map((outcome) => {
    const impossible = Object.hasOwn(table.impossible, outcome);
    return { outcome, status: seen.has(outcome) ? 'seen' : impossible ? 'impossible' : 'open' } as const;
  });
  return { cells, isMet: cells.every((cell) => cell.status !== 'open') };
}

export function verifyChallenge(runner: ScenarioRunner, challenge: Challenge): Finding {
  const { target } = challenge;
  return 'checks' in target
    ? verifyChecksTarget(runner, challenge, target)
    : verifyTableTarget(runner, challenge, target);
}

function verifyChecksTarget(
  runner: ScenarioRunner,
  challenge: Challenge,
  { checks, labels }: Extract<Challenge['target'], { checks: unknown }>,
): Finding {
  const errors: string[] = [];
  if (labels && labels.length !== checks.length) {
    errors.push(`It has ${checks.length} checks, and ${labels.length} labels.`);
  }
  const meetsTarget = (variant: Variant) => runner.getFailures(checks, variant).length === 0;
  if (meetsTarget(challenge.start ?? {})) errors.push('The start meets the challenge already.');
  challenge.solution.forEach((variant, i) => {
    const failures = runner.getFailures(checks, variant);
    if (failures.length > 0) errors.push(`Solution ${i + 1} does not meet it. ${failures.join(' ')}`);
  });
  challenge.decoys.forEach(({ variant }, i) => {
    if (meetsTarget(variant)) errors.push(`Decoy ${i + 1} meets it.`);
  });
  const decoys = challenge.decoys.length;
  return failIfAny(errors, `The start does not meet it, the solution does, and ${decoys} decoys do not.`);
}

const quoteAll = (names: readonly string[]): string => names.map((name) => `"${name}"`).join(', ');

function verifyTableTarget(runner: ScenarioRunner, challenge: Challenge, table: Table): Finding {
  const { cells: reachable, complete, coverage } = findReachableCells(runner, table);
  const cells = listCells(table);
  const impossible = Object.keys(table.impossible);
  const collectCells = (variants: readonly Variant[]) =>
    new Set(
      variants.flatMap((variant) =>
        getFilledCells(table, runner.run(variant), runner.scenario, runner.module),
      ),
    );
  const solved = collectCells(challenge.solution);
  const unreached = reachable.filter((name) => !solved.has(name));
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
    'Called impossible, and no cell of the table: %.',
  );
  report(
    impossible.filter((name) => reachable.includes(name)),
    'Called impossible, and reached: %.',
  );
  report(unreached, 'The solution does not reach %.');
  if (complete) {
    const unexplained = cells.filter((name) => !reachable.includes(name) && !impossible.includes(name));
    report(unexplained, 'No schedule reaches %, and the table does not say why.');
  }
  const meetsTarget = (variants: readonly Variant[]) => {
    const filled = collectCells(variants);
    return reachable.every((name) => filled.has(name));
  };
  if (meetsTarget([challenge.start ?? {}])) errors.push('The start meets the challenge already.');
  if (meetsTarget(challenge.decoys.map((d) => d.variant))) errors.push('The decoys together meet it.');
  if (errors.length > 0) return failed(errors.join(' '));
  if (!complete) return unknown(`Explored ${coverage}; more cells may be reachable.`);
  return failIfAny(
    [],
    `Explored ${coverage}: ${reachable.length} of ${cells.length} cells can be reached, and the solution reaches them all.`,
  );
}
