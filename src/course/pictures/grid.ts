/** The `grid` kind: designs against promises. Each cell is a run that tries to break one promise of one design. */

import type { ExploreScenarioOptions } from '#/engine/analysis/explore';
import { formatCoverage, formatPath } from '#/engine/analysis/format-exploration';
import type { Status } from '#/engine/results/result';
import type { Authored, Variant } from '#/engine/scenario/builders/authored';
import { boundsOverrides, variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { formatSuggestion } from '#/engine/sim';
import type { ScenarioRunner } from '../verify/scenario-runner';
import { type Controls, createControl, type NoControls, type Values } from './controls';
import { type Computed, definePicture, type PictureOptions, toVerdict, type Wording } from './definition';
import type { PictureRun } from './picture-run';
import { describeLanes, type LaneOptions } from './timeline/lanes';
import { drawSmallTimelines, type SmallTimelineOptions } from './timeline/timeline';

type BoundsOverrides = ReturnType<typeof boundsOverrides.parse>;

export type CellValues<C extends Controls, Row, Column> = Values<C> & {
  readonly row: Row;
  readonly column: Column;
};

interface GridOptions<C extends Controls, Row extends string, Column extends string>
  extends Omit<PictureOptions<CellValues<C, NoInfer<Row>, NoInfer<Column>>>, 'properties'>,
    SmallTimelineOptions<C, CellValues<C, NoInfer<Row>, NoInfer<Column>>> {
  /** At most one. The cell is the other. */
  readonly controls?: C;
  /** The label of each design. */
  readonly rows: Readonly<Record<Row, string>>;
  /** Up to four. `label` is a promise of a few words, and `property` its name in the spec. */
  readonly columns: Readonly<Record<Column, { readonly label: string; readonly property: string }>>;
  /** The cell that the picture opens at. */
  readonly start: readonly [NoInfer<Row>, NoInfer<Column>];
  /** A cell's run: a counterexample, or else the same fault, survived. */
  readonly variant: (values: CellValues<C, NoInfer<Row>, NoInfer<Column>>) => Variant;
  /** Also explores all schedules of a design. It is an error if they and a cell's run disagree. */
  readonly explore?: (values: Values<C> & { readonly row: NoInfer<Row> }) => {
    readonly variant: Variant;
    readonly bounds?: Authored<BoundsOverrides>;
  };
  /** Draws the picked cell's run beside the table. It has room for about five labels. */
  readonly lanes?: readonly LaneOptions[];
  readonly verdict: (
    run: PictureRun,
    values: CellValues<C, NoInfer<Row>, NoInfer<Column>> & { readonly isKept: boolean },
  ) => Wording;
}

/** Adds the control that picks a cell, and lets checks select by `row` and `column`. */
export function defineCells<Column extends { readonly label: string }>(
  options: Pick<GridOptions<Controls, string, string>, 'controls' | 'rows' | 'start' | 'checks'>,
  columns: Readonly<Record<string, Column>>,
) {
  const { rows, start } = options;
  const cells = Object.entries(rows).flatMap(([row, rowLabel]) =>
    Object.entries(columns).map(([column, definition]) => ({
      ...definition,
      row,
      column,
      label: `${rowLabel}: ${definition.label}`,
    })),
  );
  type Cell = (typeof cells)[number];
  const startCell = cells.find(({ row, column }) => row === start[0] && column === start[1]) as Cell;
  const flatten = (position: Values<Controls>) => ({ ...position, ...(position.cell as Cell) });
  const checks = options.checks.map(({ at: { row, column, ...at } = {}, where, ...check }) => ({
    ...check,
    at,
    where(position: Values<Controls>) {
      const values = flatten(position);
      const isIn = (wanted: unknown, value: string) => [wanted ?? value].flat().includes(value);
      return isIn(row, values.row) && isIn(column, values.column) && (where?.(values) ?? true);
    },
  }));
  return {
    controls: {
      ...options.controls,
      cell: createControl('handle', 'Cell', cells, startCell, ({ label }) => label),
    },
    checks,
    flatten,
    headings: { rows: Object.values(rows), columns: Object.values(columns).map(({ label }) => label) },
  };
}

export function grid<Row extends string, Column extends string, C extends Controls = NoControls>(
  typedOptions: GridOptions<C, Row, Column>,
) {
  const options = typedOptions as unknown as GridOptions<Controls, string, string>;
  const { columns, lanes } = options;
  const { controls, checks, flatten, headings } = defineCells(options, columns);
  const properties = Object.values(columns).map(({ property }) => property);
  return definePicture(
    { ...options, checks },
    {
      kind: 'grid',
      controls,
      draw({ positions, simulate, runner }) {
        const sources = positions
          .map(flatten)
          .map((values) => ({ run: simulate(options.variant(values)), lanes: lanes ?? [], values }));
        const timelines = lanes
          ? drawSmallTimelines(options as SmallTimelineOptions<Controls>, sources, false)
          : [];
        return {
          shared: {
            ...headings,
            lanes: lanes && sources[0] ? describeLanes(lanes, sources[0].run) : [],
          },
          getFrame(position) {
            const index = positions.indexOf(position);
            const { run, values } = sources[index] as (typeof sources)[number];
            const { property } = values;
            const search = options.explore?.(values);
            const ownStatus = judgeProperty(run, property);
            const status = search
              ? confirmStatus(runner, ownStatus, property, {
                  bounds: boundsOverrides.parse(search.bounds ?? {}),
                  variant: variantSchema.parse(search.variant),
                  properties,
                })
              : ownStatus;
            return {
              drawing: { status, run: timelines[index] ?? null },
              verdict: toVerdict(status, options.verdict(run, { ...values, isKept: status === 'ok' })),
              runs: [run],
            };
          },
        };
      },
    },
  );
}

export type GridPicture = Computed<typeof grid>;

/** A promise is broken even if the spec tolerates that, as it does a refusal or a weak model's anomaly. */
function judgeProperty({ result }: PictureRun, name: string): Status {
  const verdict = result.properties.find(({ property }) => property === name)?.verdict;
  switch (verdict) {
    case 'ok':
      return 'ok';
    case 'violated':
    case 'allowed':
      return 'violated';
    case 'unchecked':
      return 'untested';
    case undefined: {
      const known = result.properties.map(({ property }) => property);
      throw new Error(`There is no property "${name}".${formatSuggestion(name, known)}`);
    }
  }
}

/** Returns the status in all schedules. @throws If it differs from that of the cell's run, or is undecided. */
function confirmStatus(
  runner: ScenarioRunner,
  status: Status,
  property: string,
  search: ExploreScenarioOptions,
): Status {
  const exploration = runner.explore(search);
  const violation = exploration.violations[property];
  if (violation && status !== 'violated')
    throw new Error(`The run keeps "${property}", but this schedule doesn't: ${formatPath(violation.path)}.`);
  if (violation) return 'violated';
  if (status === 'violated') throw new Error(`The run breaks "${property}", but no explored schedule does.`);
  if (!exploration.complete || exploration.terminalStates === 0)
    throw new Error(`"${property}" is undecided after ${formatCoverage(exploration)}.`);
  return 'ok';
}
