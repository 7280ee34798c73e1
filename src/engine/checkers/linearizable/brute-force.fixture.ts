/**
 * A reference linearizability checker for tests. Tries every subset of the open operations and every order
 * that respects real time, without memoization or pruning.
 */

import type { ObjectName } from '../names';
import { getSequentialObject, type State } from '../object-specs';
import { getInitialValue, type History, type HistoryOperation, isOpen } from '../operation-history';

/** Returns true if `a` ended before `b` started. Within one process, equal times also count. */
export function precedes(
  [a, indexA]: readonly [HistoryOperation, number],
  [b, indexB]: readonly [HistoryOperation, number],
): boolean {
  if (isOpen(a) || a.end === null) return false;
  if (a.end < b.start) return true;
  const isInProgramOrder = a.start < b.start || (a.start === b.start && indexA < indexB);
  return a.process === b.process && a.end === b.start && isInProgramOrder;
}

export function bruteForceLinearizable(history: History, name: ObjectName): boolean {
  const object = getSequentialObject(name);
  const entries = history.operations.map((op, index) => [op, index] as const);

  const hasLegalOrder = (
    remaining: readonly (readonly [HistoryOperation, number])[],
    states: Map<unknown, State>,
  ) => {
    if (remaining.length === 0) return true;
    for (const next of remaining) {
      if (remaining.some((b) => b !== next && precedes(b, next))) continue;
      const key = object.isKeyed ? next[0].key : undefined;
      const nextState = object.apply(
        states.get(key) ?? object.createState(getInitialValue(history, key)),
        next[0],
      );
      if (nextState === undefined) continue;
      const rest = remaining.filter((b) => b !== next);
      if (hasLegalOrder(rest, new Map(states).set(key, nextState))) return true;
    }
    return false;
  };

  const openEntries = entries.filter(([op]) => op.outcome !== 'failed' && isOpen(op));
  for (let mask = 0; mask < 1 << openEntries.length; mask++) {
    const appliedOpenEntries = new Set(openEntries.filter((_, bit) => (mask & (1 << bit)) !== 0));
    const remaining = entries.filter(
      (entry) => appliedOpenEntries.has(entry) || (entry[0].outcome !== 'failed' && !isOpen(entry[0])),
    );
    if (hasLegalOrder(remaining, new Map())) return true;
  }
  return false;
}
