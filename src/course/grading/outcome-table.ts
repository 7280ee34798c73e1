/** Grades a challenge whose target is a table of outcomes, which the learner fills with several runs. */
import type { ProtocolModule } from '#/protocols';
import type { FinishedRun } from '#/scenario/finished-run';
import type { Scalar } from '#/scenario/knobs';
import type { Scenario } from '#/scenario/schema/scenario';
import type { Challenge } from '../schema/challenge';

export type OutcomeTable = Extract<Challenge['target'], { outcomes: unknown }>;

/** Returns the outcome of each cell, row by row. */
export const listCells = (table: Pick<OutcomeTable, 'rows' | 'columns'>): readonly string[] =>
  table.rows.flatMap((row) => table.columns.map((column) => `${row}, ${column}`));

/** Returns the cells that a finished run fills. A run in which a disk is lost fills none. */
export function getFilledCells(
  table: Pick<OutcomeTable, 'rows' | 'columns' | 'axes'>,
  run: Pick<FinishedRun, 'view' | 'operations' | 'history'>,
  scenario: Pick<Scenario, 'observe'>,
  module: ProtocolModule,
): readonly string[] {
  // Observers and properties read the nodes' disks, so they would misjudge such a run.
  if (run.history.some((item) => item.type === 'crashed' && item.disk === 'lost')) return [];
  if (!table.axes) {
    const outcome = module.observers[scenario.observe ?? '']?.(run.view);
    return outcome === undefined ? [] : [outcome];
  }
  const { param, values, properties } = table.axes;
  const row = table.rows[values.indexOf(run.view.params[param] as Scalar)];
  if (row === undefined) return [];
  const violated = table.columns.filter((_, i) => {
    const property = module.properties[properties[i] ?? ''];
    return property && !property.holds(run.view, run.operations);
  });
  return violated.map((column) => `${row}, ${column}`);
}

/** Returns the status of each cell, and whether all reachable cells are filled. */
export function getTableProgress(
  table: OutcomeTable,
  filledCells: ReadonlySet<string>,
): {
  readonly cells: readonly { readonly outcome: string; readonly status: 'seen' | 'open' | 'impossible' }[];
  readonly isMet: boolean;
} {
  const cells = listCells(table).map((outcome) => {
    const impossible = Object.hasOwn(table.impossible, outcome);
    return {
      outcome,
      status: filledCells.has(outcome) ? 'seen' : impossible ? 'impossible' : 'open',
    } as const;
  });
  return { cells, isMet: cells.every((cell) => cell.status !== 'open') };
}
