/** The `logs` kind: one row of entries for each node, aligned by index, at one moment of a run or at several. */

import type { Variant } from '#/engine/scenario/builders/authored';
import type { Pattern, View } from '#/engine/sim';
import { type Controls, createStepControl, type NoControls, type Values } from './controls';
import {
  type Computed,
  type Dynamic,
  definePicture,
  type PictureOptions,
  resolve,
  toVerdict,
  type Wording,
} from './definition';
import {
  cropRow,
  fitColumns,
  getLogLegend,
  type LogColumns,
  type LogLegend,
  type LogRow,
  MAX_COLUMNS,
  readLogRows,
} from './log-rows';
import type { PictureRun } from './picture-run';

interface LogsOptions<C extends Controls> extends PictureOptions<Values<C>> {
  readonly controls?: C;
  readonly variant: Dynamic<Variant, [Values<C>]>;
  /** The moment that the verdict is shown with: an event, or a time in microseconds. Defaults to the end. */
  readonly at?: Pattern | number;
  /** Earlier moments, which take one of the two controls. The verdict follows as the last step. */
  readonly steps?: readonly {
    readonly at: Pattern | number;
    readonly title: string;
    readonly text: string;
  }[];
  /** Reads the rows at a moment. Defaults to the logs that the nodes describe, as Raft's do, with their legend. */
  readonly rows?: (view: View, run: PictureRun, values: Values<C>) => readonly LogRow[];
  readonly legend?: LogLegend;
  /** At most 14. Defaults to those that any frame needs. */
  readonly columns?: LogColumns;
  /** Names the row of indices above the logs, such as "offset". Without it, there is no such row. */
  readonly indexLabel?: string;
  readonly verdict: (run: PictureRun, values: Values<C>) => Wording;
}

export function logs<C extends Controls = NoControls>(typedOptions: LogsOptions<C>) {
  const options = typedOptions as unknown as LogsOptions<Controls>;
  const { controls = {}, steps, indexLabel = '' } = options;
  return definePicture(options, {
    kind: 'logs',
    controls: (steps ? { ...controls, step: createStepControl(steps.length + 1) } : controls) as Controls,
    draw({ positions, simulate }) {
      const read = (values: Values<Controls>) => {
        const run = simulate(resolve(options.variant, values));
        const step = steps?.[Number(values.step)];
        const at = step?.at ?? options.at;
        const view = at === undefined ? run.finished.view : run.viewAt(at);
        const getName = (id: string) => run.finished.nodes.find((node) => node.id === id)?.label ?? id;
        return { run, step, rows: options.rows?.(view, run, values) ?? readLogRows(view.nodes, getName) };
      };
      const frames = new Map(positions.map((values) => [values, read(values)]));
      const allRows = [...frames.values()].map(({ rows }) => rows);
      if (allRows.some(({ length }) => length === 0 || length !== allRows[0]?.length))
        throw new Error('Every frame needs the same number of logs, and at least one.');
      const columns = options.columns ?? fitColumns(allRows.flat());
      if (columns[1] - columns[0] >= MAX_COLUMNS) throw new Error(`At most ${MAX_COLUMNS} columns fit.`);
      const legend = options.legend ?? (options.rows ? [] : getLogLegend(allRows.flat()));
      return {
        shared: { columns, legend, indexLabel },
        getFrame(values) {
          const { run, step, rows } = frames.get(values) ?? read(values);
          if (
            run.status !== 'violated' &&
            rows.some((row) => row.entries.some((one) => one?.tone === 'harm'))
          )
            throw new Error(`An entry shows harm, but the run is ${run.status}.`);
          return {
            drawing: rows.map((row, i) =>
              cropRow(allRows.some((other) => other[i]?.span) ? { span: null, ...row } : row, columns),
            ),
            verdict: step
              ? toVerdict('running', [step.title, step.text])
              : toVerdict(run.status, options.verdict(run, values)),
            runs: [run],
          };
        },
      };
    },
  });
}

interface FormulaOptions<C extends Controls> extends PictureOptions<Values<C>> {
  readonly controls: C;
  readonly indexLabel: string;
  /** The checks test `numbers`. */
  readonly formula: (values: Values<C>) => {
    readonly rows: readonly LogRow[];
    readonly status: 'ok' | 'degraded' | 'violated';
    readonly wording: Wording;
    readonly numbers: Readonly<Record<string, number>>;
  };
}

/** Draws rows that are calculated without a run. */
export function logsByFormula<C extends Controls>(typedOptions: FormulaOptions<C>): ReturnType<typeof logs> {
  const options = typedOptions as unknown as FormulaOptions<Controls>;
  const { controls, indexLabel, formula } = options;
  return definePicture(options, {
    kind: 'logs',
    controls,
    isFormula: true,
    draw({ positions }) {
      const columns = fitColumns(positions.flatMap((values) => formula(values).rows));
      return {
        shared: { columns, legend: [] as LogLegend, indexLabel },
        getFrame(values) {
          const { rows, status, wording, numbers } = formula(values);
          return {
            drawing: rows.map((row) => cropRow(row, columns)),
            verdict: toVerdict(status, wording),
            numbers,
          };
        },
      };
    },
  });
}

export type LogsPicture = Computed<typeof logs>;
