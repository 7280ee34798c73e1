/** The interface of a consistency model that is defined over reads and writes. */

import type { CheckResult } from '../check-result';
import type { ModelName } from '../names';
import { at, type Execution, UNDECIDED } from './execution';
import type { Conflict } from './partial-order';

export type Witness = NonNullable<CheckResult['witness']>;

/** A part of an execution, with the source write of each read. */
export interface Assignment {
  readonly part: Execution;
  readonly readsFrom: Int32Array;
}

export interface ModelDefinition {
  readonly model: ModelName;
  /** The explanation for an `ok` verdict. */
  readonly okReason: string;
  /** Returns the opening clause of the explanation for a violation. */
  readonly formatViolation: (part: Execution) => string;
  /** Splits the execution into independently checkable parts, each with all candidate sources of its reads. */
  split(execution: Execution): readonly Execution[];
  /** Returns a conflict if the sources assigned so far violate the model. Ignores undecided reads. */
  check(part: Execution, readsFrom: Int32Array): Conflict | null;
  buildWitness(execution: Execution, assignments: readonly Assignment[]): Witness;
}

export const asSinglePart = (execution: Execution): readonly Execution[] => [execution];

/** Returns a predicate for operations that took effect: completed ones, and open writes that were read. */
function createEffectFilter({ part, readsFrom }: Assignment): (op: number) => boolean {
  const sources = new Set(readsFrom);
  return (op) => !at(part.ops, op).isOpen || sources.has(op);
}

/** Returns the ids of the operations that took effect. */
export function getEffectiveOps(assignment: Assignment, filter: 'all' | 'writes'): number[] {
  const hasTakenEffect = createEffectFilter(assignment);
  return assignment.part.ops.flatMap((op, id) =>
    hasTakenEffect(id) && (filter === 'all' || !op.isRead) ? [id] : [],
  );
}

export const getDecidedReads = (part: Execution, readsFrom: Int32Array): number[] =>
  part.reads.filter((read) => at(readsFrom, read) !== UNDECIDED);

export const toHistoryIndices = (part: Execution, ops: readonly number[]): number[] =>
  ops.map((op) => at(part.ops, op).index);
