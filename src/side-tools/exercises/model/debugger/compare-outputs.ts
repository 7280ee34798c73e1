/** Aligns the nodes' outputs by key, such as Raft's applied entries by index, and links each to its step. */

import type { Exercise, OutputComparison, RunEvent, RunFacts } from '../exercise';
import type { Comparison, ComparisonEntry, ComparisonTable, DebugStep, DebugTrace } from './debug-trace';
import { explainLogConflict } from './explain-log-conflict';
import { shorten } from './format-value';

const MAX_ROWS = 40;
const MAX_ROWS_AFTER_CONFLICT = 10;
const MAX_CELL_ENTRIES = 3;
const MAX_TEXT_LENGTH = 40;

type Entry = OutputComparison['entries'][number];

/** One event can have several outputs of a node. They are in the same order as their steps. */
function findStep(exercise: Exercise, run: RunFacts, steps: readonly DebugStep[], output: RunEvent<unknown>) {
  const event = run.getEventIndex(output);
  const earlier = Object.keys(exercise.outputs)
    .flatMap((name) => run.getOutputs(name))
    .filter(
      (other) =>
        other.node === output.node && other.order < output.order && run.getEventIndex(other) === event,
    );
  const indexes = steps.flatMap((step, index) =>
    step.event === event && step.node === output.node && step.type === 'output' ? index : [],
  );
  return (
    indexes[earlier.length] ??
    Math.max(
      0,
      steps.findLastIndex((step) => step.event <= event),
    )
  );
}

/** Of a long table, it keeps the rows around the first conflict, or else the last ones. */
function tabulate(
  { keyLabel, entries }: OutputComparison,
  nodes: readonly string[],
  getStep: (output: RunEvent<unknown>) => number,
): ComparisonTable {
  const entriesByKey = new Map<number, Entry[]>();
  for (const entry of entries) {
    const row = entriesByKey.get(entry.key) ?? [];
    entriesByKey.set(entry.key, row);
    const own = row.filter(({ output }) => output.node === entry.output.node);
    // A node that restarts reports the same again.
    if (own.length < MAX_CELL_ENTRIES && own.every(({ identity }) => identity !== entry.identity))
      row.push(entry);
  }
  const isConflict = ({ key, identity }: Entry) => identity !== entriesByKey.get(key)?.[0]?.identity;
  const toCellEntry = (entry: Entry): ComparisonEntry => ({
    text: shorten(entry.text, MAX_TEXT_LENGTH),
    note: entry.note,
    step: getStep(entry.output),
    isConflict: isConflict(entry),
  });

  const keys = [...entriesByKey.keys()].sort((a, b) => a - b);
  const conflict = entries.find(isConflict);
  const end = conflict
    ? Math.max(MAX_ROWS, keys.indexOf(conflict.key) + 1 + MAX_ROWS_AFTER_CONFLICT)
    : keys.length;
  const rows = keys
    .slice(0, end)
    .slice(-MAX_ROWS)
    .map((key) => ({
      key,
      cells: nodes.map((node) =>
        (entriesByKey.get(key) ?? []).filter(({ output }) => output.node === node).map(toCellEntry),
      ),
    }));
  return { keyLabel, rows, omittedRows: keys.length - rows.length };
}

/** Returns null if the exercise declares no comparison. */
export function compareOutputs(exercise: Exercise, run: RunFacts, trace: DebugTrace): Comparison | null {
  if (!exercise.comparison) return null;
  const nodes = exercise.nodes.flatMap(({ id, service }) => (service ? [] : id));
  const stepsByOrder = new Map<number, number>();
  function getStep(output: RunEvent<unknown>): number {
    const step = stepsByOrder.get(output.order) ?? findStep(exercise, run, trace.steps, output);
    stepsByOrder.set(output.order, step);
    return step;
  }
  return {
    explanation: explainLogConflict(run, nodes, trace, getStep),
    label: exercise.comparison.label,
    columns: nodes.map(run.getName),
    tables: exercise.comparison
      .compare(run)
      .filter(({ entries }) => entries.length > 0)
      .map((outputs) => tabulate(outputs, nodes, getStep)),
  };
}
