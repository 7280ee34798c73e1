/**
 * The happens-before relation over trace entries. An entry follows its cause, the previous entry at its node,
 * and the previous entry about the same message.
 */

import type { Entry } from './entry';

/** Returns a key for one copy of a message, or null if the entry is not about a message. */
const getMessageKey = (entry: Entry, copy: number): string | null =>
  'kind' in entry ? `${entry.from}>${entry.to}>${entry.kind}>${entry.nth}>${copy}` : null;

/** Returns the ids of each entry's direct predecessors, indexed like `trace`. */
export function findPredecessors(trace: readonly Entry[]): readonly (readonly number[])[] {
  const lastByNode = new Map<string, number>();
  const lastByMessage = new Map<string, number>();
  return trace.map((entry) => {
    const predecessors = new Set<number>();
    if (entry.cause >= 0) predecessors.add(entry.cause);
    if (entry.node !== null) {
      const previous = lastByNode.get(entry.node);
      if (previous !== undefined) predecessors.add(previous);
      lastByNode.set(entry.node, entry.id);
    }
    if ('copy' in entry) {
      const previous = lastByMessage.get(
        getMessageKey(entry, entry.type === 'duplicated' ? entry.sourceCopy : entry.copy) ?? '',
      );
      if (previous !== undefined) predecessors.add(previous);
      lastByMessage.set(getMessageKey(entry, entry.copy) ?? '', entry.id);
    }
    return [...predecessors];
  });
}
