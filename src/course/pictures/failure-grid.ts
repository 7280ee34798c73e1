/** A scenario's failure table, drawn as a `grid`: nodes against the ways in which they can fail. */

import { judgeFailure } from '#/engine/analysis/failure-table';
import { prefixRepair } from '#/engine/results/format-result';
import type { Variant } from '#/engine/scenario/builders/authored';
import type { NodeFault } from '#/engine/scenario/faults';
import { variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import type { Controls, NoControls, Values } from './controls';
import { definePicture, type PictureOptions, toVerdict } from './definition';
import { type CellValues, defineCells } from './grid';

const COLUMNS: Readonly<Record<NodeFault, { readonly label: string }>> = {
  crash: { label: 'Stays down' },
  restart: { label: 'Restarts' },
  partition: { label: 'Cut off' },
  delay: { label: 'Slow links' },
};

interface FailureGridOptions<C extends Controls, Row extends string, Column = NodeFault>
  extends Omit<PictureOptions<CellValues<C, NoInfer<Row>, Column>>, 'properties'> {
  /** At most one. The cell is the other. */
  readonly controls?: C;
  /** The label of each node that fails, by its id. */
  readonly rows: Readonly<Record<Row, string>>;
  /** The cell that the picture opens at. */
  readonly start: readonly [NoInfer<Row>, NodeFault];
  /** The run to which each cell adds its fault, as the scenario's `faultDefaults` say. */
  readonly variant: (values: Values<C>) => Variant;
}

export function failureGrid<Row extends string, C extends Controls = NoControls>(
  typedOptions: FailureGridOptions<C, Row>,
) {
  const options = typedOptions as unknown as FailureGridOptions<Controls, string, string>;
  const { controls, checks, flatten, headings } = defineCells(options, COLUMNS);
  return definePicture(
    { ...options, checks },
    {
      kind: 'grid',
      controls,
      draw: ({ simulate, runner: { scenario, module } }) => ({
        shared: { ...headings, lanes: [] },
        getFrame(position) {
          const { row, column } = flatten(position);
          const variant = options.variant(position);
          const { commands, result, isRepaired } = judgeFailure(
            scenario,
            module,
            variantSchema.parse(variant),
            nodeId(row),
            column as NodeFault,
          );
          const { status, text, why } = result;
          return {
            drawing: { status, run: null },
            verdict: toVerdict(status, [prefixRepair(text, isRepaired), why ?? '']),
            runs: [simulate(variant, '', commands)],
          };
        },
      }),
    },
  );
}
