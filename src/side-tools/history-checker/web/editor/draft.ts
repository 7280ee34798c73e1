/**
 * A history as the editor holds it: each operation has a stable ID, and a process has a lane even if it is
 * empty. Times have no unit; only their order matters.
 */

import type { History, HistoryOperation, ObjectName } from '#/engine/checkers';

export interface DraftOperation extends HistoryOperation {
  readonly id: number;
}

export interface Draft {
  readonly name: string;
  readonly object: ObjectName;
  /** In a history with keys, an object gives each key its own initial value. */
  readonly initial: History['initial'];
  /** Lanes, top to bottom. */
  readonly processes: readonly string[];
  readonly operations: readonly DraftOperation[];
  /** Passed through unchanged; the editor doesn't show it. */
  readonly replicas?: History['replicas'];
  /** The parser's warnings about the file that the draft came from. Shown beside the verdict. */
  readonly warnings?: readonly string[];
}

/** Returns the processes in order of first appearance, or in numeric order if all are numbers. */
function listProcesses({ operations }: History): readonly string[] {
  const processes = [...new Set(operations.map((op) => op.process))];
  return processes.every((name) => /^\d+$/.test(name))
    ? processes.sort((a, b) => Number(a) - Number(b))
    : processes;
}

export function createDraft(history: History, object: ObjectName, warnings: readonly string[] = []): Draft {
  return {
    name: history.name,
    object,
    initial: history.initial,
    processes: listProcesses(history),
    operations: history.operations.map((op, index) => ({ ...op, id: index + 1 })),
    ...(history.replicas ? { replicas: history.replicas } : {}),
    ...(warnings.length > 0 ? { warnings } : {}),
  };
}

/** Converts a draft for the checkers. Operations keep their order, so indices match. */
export function draftToHistory({ name, initial, operations, replicas }: Draft): History {
  return {
    name,
    initial,
    operations: operations.map(({ id: _, ...op }) => op),
    ...(replicas ? { replicas } : {}),
  };
}

export const findOperation = (draft: Draft, id: number | null): DraftOperation | undefined =>
  draft.operations.find((op) => op.id === id);

/** Returns a process's operations, sorted by start time. */
export const getLane = (draft: Draft, process: string): DraftOperation[] =>
  draft.operations.filter((op) => op.process === process).sort((a, b) => a.start - b.start);

/** Returns the earliest and latest time of the operations. */
export function getTimeSpan(operations: readonly HistoryOperation[]): {
  readonly from: number;
  readonly to: number;
} {
  let [from, to] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const { start, end } of operations) {
    from = Math.min(from, start);
    to = Math.max(to, end ?? start);
  }
  return from <= to ? { from, to } : { from: 0, to: 0 };
}
