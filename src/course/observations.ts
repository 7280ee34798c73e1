/** What a single node can observe of a run. */

import { canonicalJson, type Entry, type EntryType } from '#/engine/sim';

/**
 * The trace entries that a node can observe. It cannot observe dropped messages, pauses, or crashes of other
 * nodes.
 */
const OBSERVABLE_TYPES: ReadonlySet<EntryType> = new Set<EntryType>([
  'started',
  'restarted',
  'invoked',
  'completed',
  'late',
  'sent',
  'delivered',
  'timer set',
  'timer fired',
  'timer cancelled',
  'persisted',
  'chose',
]);

/** Entry fields that the node doesn't observe, or already knew. */
interface HiddenFields {
  readonly request: unknown;
  readonly call: string;
  readonly copy: number;
  readonly nth: number;
}

export interface ObservedEntry {
  readonly entry: Entry;
  readonly text: string;
}

/**
 * Returns the entries that a node observes, each serialized without ids, causes, global time or network
 * counters.
 */
export function getObservations(trace: readonly Entry[], node: string): readonly ObservedEntry[] {
  return trace.flatMap((entry) => {
    if (entry.node !== node || !OBSERVABLE_TYPES.has(entry.type)) return [];
    const { id, event, at, cause, ...localFields } = entry;
    const { request, call, copy, nth, ...observedFields } = localFields as typeof localFields &
      Partial<HiddenFields>;
    return [{ entry, text: canonicalJson(observedFields) }];
  });
}

/** Returns the first entries by which a node can distinguish two runs, or null. */
export function findLocalDivergence(
  left: readonly Entry[],
  right: readonly Entry[],
  node: string,
): { readonly left: Entry | null; readonly right: Entry | null } | null {
  const [a, b] = [getObservations(left, node), getObservations(right, node)];
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    if (a[i]?.text !== b[i]?.text) return { left: a[i]?.entry ?? null, right: b[i]?.entry ?? null };
  }
  return null;
}
