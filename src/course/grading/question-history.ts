/** Resolves the history that a question is about, and prepares it for display. */

import type { History, HistoryOperation, ObjectName } from '#/engine/checkers';
import type { ProtocolModule } from '#/engine/contracts';
import { buildHistory, getHistoryObject } from '#/engine/results/build-operation-history';
import type { FinishedRun } from '#/engine/runs/finished-run';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { SimulationError } from '#/engine/sim';
import type { Subject } from '../schema/history-subject';

export interface QuestionHistory {
  readonly object: ObjectName;
  /** The history to check. Times from a run are in milliseconds. */
  readonly history: History;
  /**
   * The operations as they are drawn. If some would be too narrow to read, their times are replaced by evenly
   * spaced ones.
   */
  readonly displayed: readonly HistoryOperation[];
  readonly isToScale: boolean;
}

/** Longer histories are hard to read and to edit by keyboard. */
const MAX_OPERATIONS = 12;

type AuthoredOperation = Extract<Subject, { object: ObjectName }>['operations'][number];

function toOperation({
  process,
  type,
  key,
  value,
  result,
  start,
  end,
  outcome,
}: AuthoredOperation): HistoryOperation {
  return {
    process,
    type,
    ...(key === undefined ? {} : { key }),
    ...(value === undefined ? {} : { value }),
    ...(result === undefined ? {} : { result }),
    start,
    end,
    outcome: outcome ?? (end === null ? 'unknown' : 'ok'),
  };
}

/**
 * Returns a hand-written history, or runs a variant to get one.
 * @throws {SimulationError} If the protocol has no history, or the run has too many operations.
 */
export function getQuestionHistory(
  subject: Subject,
  module: ProtocolModule,
  run: (variant: Variant) => FinishedRun,
): QuestionHistory {
  if ('object' in subject) {
    const { object, initial, operations } = subject;
    return layOut(object, { name: 'the question', initial, operations: operations.map(toOperation) });
  }
  const object = getHistoryObject(module);
  const { operations, nodes } = run(subject.run);
  const history = buildHistory('the question', operations, module, nodes);
  if (!object || !history) {
    throw new SimulationError(`Protocol ${module.protocol.name} has no history to check.`);
  }
  const operationCount = history.operations.length;
  if (operationCount > MAX_OPERATIONS)
    throw new SimulationError(
      `The run has ${operationCount} operations, but a question may have at most ${MAX_OPERATIONS}.`,
    );
  return layOut(object, history);
}

/** The shortest legible duration or spacing, as a fraction of the whole history. */
const MIN_LEGIBLE_FRACTION = 1 / 14;

function layOut(object: ObjectName, history: History): QuestionHistory {
  const { operations } = history;
  const times = [...new Set(operations.flatMap((op) => (op.end === null ? [op.start] : [op.start, op.end])))];
  times.sort((a, b) => a - b);
  const minSpan = ((times.at(-1) ?? 0) - (times[0] ?? 0)) * MIN_LEGIBLE_FRACTION;
  const isTooDense = operations.some(
    (op) =>
      (op.end !== null && op.end - op.start < minSpan) ||
      operations.some((o) => o.process === op.process && o.start > op.start && o.start - op.start < minSpan),
  );
  if (!isTooDense) return { object, history, displayed: operations, isToScale: true };
  const toEvenTime = (time: number) => times.indexOf(time) * 10;
  const evenlySpaced = operations.map((op) => ({
    ...op,
    start: toEvenTime(op.start),
    end: op.end === null ? null : toEvenTime(op.end),
  }));
  return { object, history, displayed: evenlySpaced, isToScale: false };
}
